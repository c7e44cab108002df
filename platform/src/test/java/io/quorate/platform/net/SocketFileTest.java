package io.quorate.platform.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SocketFileTest {
    @TempDir
    Path directory;

    private static ServerSocketChannel bind(Path path) throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(path));
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void aStaleSocketIsReplacedByOneThatNobodyCouldReachBeforeItHadItsPermissions() throws IOException {
        Path path = directory.resolve("redis.sock");
        bind(path).close();

        SocketFile file = SocketFile.prepare(path);
        assertThat(permissions(file.bindPath().resolveSibling(""))).isEqualTo("rwx------");
        try (var _ = bind(file.bindPath())) {
            file.publish(Integer.parseInt("660", 8));

            assertThat(permissions(path)).isEqualTo("rw-rw----");
            assertThatIOException().isThrownBy(() -> SocketFile.prepare(path)).withMessageContaining("another process");
            file.delete();
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void otherFilesAreNeitherReplacedNorDeleted() throws IOException {
        Path path = directory.resolve("redis.sock");
        SocketFile file = SocketFile.prepare(path);
        try (var _ = bind(file.bindPath())) {
            file.publish(0);
            Files.delete(path);
            Files.writeString(path, "data");
            file.delete();
        }

        assertThatIOException().isThrownBy(() -> SocketFile.prepare(path)).withMessageContaining("not a socket");
        assertThat(path).hasContent("data");
    }

    @Test
    void anUnusablePathIsExplained() {
        assertThatIOException()
                .isThrownBy(() -> SocketFile.prepare(directory.resolve("missing/s")))
                .withMessageContaining("does not exist");
        assertThatIOException()
                .isThrownBy(() -> SocketFile.prepare(directory.resolve("s".repeat(108))))
                .withMessageContaining("too long");
    }
}
