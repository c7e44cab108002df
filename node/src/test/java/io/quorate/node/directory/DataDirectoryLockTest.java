package io.quorate.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.config.Role;
import io.quorate.platform.failure.StartupException;
import java.io.Closeable;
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
        Path lock = root.resolve(".quorate/LOCK");
        try (var _ = lock(root)) {
            Path alias = Files.createSymbolicLink(temporary.resolve("alias"), root);
            assertThatThrownBy(() -> lock(root)).hasMessageContaining("is in use");
            assertThatThrownBy(() -> lock(alias)).hasMessageContaining("is in use");
            assertThat(seenByAnotherProcess(lock)).isEqualTo("locked");
        }
        assertThat(seenByAnotherProcess(lock)).isEqualTo("free");
        lock(root).close();
    }

    private static Closeable lock(Path root) throws StartupException {
        return DataDirectory.of(root, Role.WORKER).lockForOneRole();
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
