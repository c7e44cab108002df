package io.quorate.storage.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.storage.store.CorruptStoreException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class RocksFailureTest {
    @ParameterizedTest
    @CsvSource({
        "IOError, While appending to file: 000012.sst: Disk quota exceeded, false",
        "IOError, While open a file for appending: 000012.sst: Read-only file system, false",
        "IOError, While appending to file: 000012.blob: File too large, false",
        "IOError, While open a file for random read: 000012.sst: Permission denied, false",
        "IOError, While open a file for random read: 000012.sst: Too many open files, false",
        "IOError, While pread offset 0 len 53: 000012.sst: Cannot allocate memory, false",
        "Corruption, Cannot access 000012.sst: IO error: while stat a file for size: Stale file handle, false",
        "IOError, While pread offset 0 len 53: 000012.sst: Input/output error, true",
        "IOError, While open a file for random read: 000012.sst: No such file or directory, true",
        "Corruption, block checksum mismatch in 000012.sst, true"
    })
    void onlyDamagedFilesAreCorruption(Status.Code code, String message, boolean isCorruption) {
        Status status = new Status(code, Status.SubCode.None, message);
        RocksDBException failure = new RocksDBException(message, status);
        boolean isReportedAsCorrupt = isCorruption && code == Status.Code.Corruption;

        assertThat(RocksFailure.isCorruption(status)).isEqualTo(isCorruption);
        assertThat(RocksFailure.openFailure(Path.of("store"), failure) instanceof CorruptStoreException)
                .isEqualTo(isReportedAsCorrupt);
    }
}
