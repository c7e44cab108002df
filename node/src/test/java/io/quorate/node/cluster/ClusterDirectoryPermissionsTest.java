package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterDirectoryPermissionsTest {
    @Test
    void clusterAndNodeDirectoriesArePrivate(@TempDir Path parent) throws Exception {
        ClusterDirectory directory = new ClusterDirectory(parent.resolve("quorate-data"));
        directory.lock().close();
        Path node = Files.createDirectory(directory.root().resolve("w1"));
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwxr-xr-x"));

        directory.node("w1").create();

        assertThat(Files.getPosixFilePermissions(directory.root()))
                .isEqualTo(Files.getPosixFilePermissions(node))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
}
