package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterFolderPermissionsTest {
    @Test
    void aNewClusterFolderAndTheFolderOfAnExistingNodeArePrivate(@TempDir Path parent) throws Exception {
        ClusterFolder folder = new ClusterFolder(parent.resolve("quorate-data"));
        folder.hold().close();
        Path node = Files.createDirectory(folder.root().resolve("w1"));
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwxr-xr-x"));

        folder.part("w1").create();

        assertThat(Files.getPosixFilePermissions(folder.root()))
                .isEqualTo(Files.getPosixFilePermissions(node))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
}
