package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.platform.files.FsyncRecorder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryStorageDurabilityTest {
    @Test
    void thePathToANewTargetIsDurableAndOtherAccountsCannotEnterIt(@TempDir Path parent) throws Throwable {
        Path root = parent.resolve("backup");

        assertThat(FsyncRecorder.during(() -> new DirectoryStorage(root, true).create(List.of("copies"))))
                .contains(parent, root);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root)))
                .endsWith("---");
    }
}
