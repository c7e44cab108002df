package io.quorate.storage.log.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.platform.files.FsyncRecorder;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskLogFilesTest {
    @ParameterizedTest
    @CsvSource({"Linux, true", "Mac OS X, false", "FreeBSD, false"})
    void aBlockMustBeForcedUnlessASynchronousWriteFlushesTheDrive(
            String system, boolean flushes, @TempDir Path directory) throws Throwable {
        DiskLogFiles files = DiskLogFiles.in(directory, DirectWrites.WHEN_POSSIBLE, system);
        files.create("segment").close();

        try (SegmentFile file = files.open("segment")) {
            assertThat(file.syncsEachWrite()).isEqualTo(flushes && files.isDirect());
            assertThat(FsyncRecorder.during(file::sync)).contains(directory.resolve("segment"));
        }
    }
}
