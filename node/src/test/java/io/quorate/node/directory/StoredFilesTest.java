package io.quorate.node.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.node.config.Role;
import io.quorate.platform.files.DurableFiles;
import io.quorate.platform.files.FsyncRecorder;
import io.quorate.platform.tls.CertificateAuthority;
import io.quorate.platform.tls.NodeTls;
import io.quorate.platform.tls.PemDirectory;
import io.quorate.platform.tls.Subject;
import io.quorate.platform.tls.TestCertificates;
import io.quorate.storage.store.json.JsonStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node's files are durable, and other users cannot read them. */
class StoredFilesTest {
    @TempDir
    Path directory;

    @Test
    void aNewDataDirectoryIsPrivateAndItsPathIsDurable() throws Throwable {
        Path root = directory.resolve("nodes/w1");

        assertThat(FsyncRecorder.during(() ->
                        DataDirectory.of(root, Role.WORKER).lockForOneRole().close()))
                .contains(directory, directory.resolve("nodes"), root);
        assertThat(permissions(root)).isEqualTo("rwx------");
        assertThat(permissions(root.resolve(".quorate"))).isEqualTo("rwx------");
    }

    @Test
    void existingDataBecomesPrivateButItsParentDirectoryDoesNot() throws Exception {
        Path root = existing(directory.resolve("w1"), "rwxr-xr-x");
        Path own = existing(root.resolve(".quorate"), "rwxr-xr-x");

        DataDirectory.of(root, Role.WORKER).lockForOneRole().close();

        assertThat(permissions(own)).isEqualTo("rwx------");
        assertThat(permissions(root)).isEqualTo("rwxr-xr-x");
    }

    @Test
    void groupOnlyAccessIsPreserved() throws Exception {
        Path own = existing(directory.resolve(".quorate"), "rwxr-x---");

        DataDirectory.of(directory, Role.WORKER).lockForOneRole().close();

        assertThat(permissions(own)).isEqualTo("rwxr-x---");
    }

    @Test
    void aJsonStoreDirectoryBecomesPrivate() throws Exception {
        Path root = existing(directory.resolve("w1"), "rwxr-xr-x");

        JsonStore.open(root).close();

        assertThat(permissions(root)).isEqualTo("rwx------");
    }

    @Test
    void aSharedStickyDirectoryKeepsItsPermissions() throws Exception {
        Files.setAttribute(directory, "unix:mode", Integer.parseInt("1777", 8));

        JsonStore.open(directory).close();
        DurableFiles.replace(directory.resolve("key"), Bytes.utf8("value"));

        assertThat(permissions(directory)).isEqualTo("rwxrwxrwx");
        assertThat(permissions(directory.resolve("key"))).endsWith("---");
    }

    @Test
    void theKeyOfANewCaIsDurable() throws Throwable {
        CertificateAuthority ca = CertificateAuthority.create("Test", Duration.ofDays(1));

        assertThat(FsyncRecorder.during(() -> new PemDirectory(directory).write(ca)))
                .contains(directory)
                .anyMatch(file -> file.toString().contains("ca.key"));
    }

    @Test
    void theTlsRequirementIsDurable() throws Throwable {
        Subject self = new Subject(Subject.Kind.WORKER, "w1");
        NodeTls tls = new TestCertificates(directory).encryption(self);
        tls.join(self, directory.resolve("tls-required"), false);

        assertThat(FsyncRecorder.during(() -> tls.require(true))).contains(directory);
    }

    private static Path existing(Path path, String permissions) throws IOException {
        return Files.setPosixFilePermissions(Files.createDirectory(path), PosixFilePermissions.fromString(permissions));
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
