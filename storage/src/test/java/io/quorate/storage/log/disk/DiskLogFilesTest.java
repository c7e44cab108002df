package io.quorate.storage.log.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.platform.files.FsyncRecorder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskLogFilesTest {
    @ParameterizedTest
    @CsvSource({"Linux, true", "Mac OS X, false", "FreeBSD, false"})
    void aBlockIsForcedUnlessASynchronousWriteFlushesTheDrive(String system, boolean flushes, @TempDir Path directory)
            throws Throwable {
        DiskLogFiles files = DiskLogFiles.in(directory, DirectWrites.WHEN_POSSIBLE, system);
        files.create("segment").close();

        try (SegmentFile file = files.open("segment")) {
            List<Path> forced = FsyncRecorder.during(() -> {
                file.write(SegmentFile.buffer(SegmentFile.ALIGNMENT_BYTES), 0);
                file.sync();
            });

            assertThat(forced.contains(directory.resolve("segment"))).isEqualTo(!(flushes && files.isDirect()));
        }
    }
}
