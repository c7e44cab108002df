package io.quorate.node.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryLockTest {

    /** Writes into its second argument whether the first is locked. */
    static final class OtherProcess {
        private OtherProcess() {}

        public static void main(String[] arguments) throws IOException {
            try (FileChannel channel = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.WRITE)) {
                Files.writeString(Path.of(arguments[1]), channel.tryLock() == null ? "locked" : "free");
            }
        }
    }

    @Test
    @Timeout(120)
    void aRejectedSecondOpenLeavesTheDirectoryLockedAgainstOtherProcesses(@TempDir Path temporary) throws Exception {
        Path root = temporary.resolve("data");
        Path lock;
        try (DataDirectory first = DataDirectory.open(root)) {
            lock = first.internal("LOCK");
            Path alias = Files.createSymbolicLink(temporary.resolve("alias"), root);
            assertThatThrownBy(() -> DataDirectory.open(root)).hasMessageContaining("is in use");
            assertThatThrownBy(() -> DataDirectory.open(alias)).hasMessageContaining("is in use");
            assertThat(seenByAnotherProcess(lock)).isEqualTo("locked");
        }
        assertThat(seenByAnotherProcess(lock)).isEqualTo("free");
        DataDirectory.open(root).close();
    }

    private static String seenByAnotherProcess(Path lock) throws IOException, InterruptedException {
        Path result = lock.resolveSibling("result");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherProcess.class.getName(),
                        lock.toString(),
                        result.toString())
                .start();
        assertThat(process.waitFor()).isZero();
        return Files.readString(result);
    }
}
