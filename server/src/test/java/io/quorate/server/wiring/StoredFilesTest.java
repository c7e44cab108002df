package io.quorate.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.server.files.Forces;
import io.quorate.server.store.DurableFiles;
import io.quorate.server.store.json.JsonStore;
import io.quorate.server.tls.Certified;
import io.quorate.server.tls.Encryption;
import io.quorate.server.tls.Issuer;
import io.quorate.server.tls.PemFolder;
import io.quorate.server.tls.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a node are durable, and other accounts cannot read them. */
class StoredFilesTest {
    @TempDir
    Path folder;

    @Test
    void aNewDataFolderIsPrivateAndThePathToItIsDurable() throws Throwable {
        Path root = folder.resolve("nodes/w1");

        assertThat(Forces.during(() -> DataFolder.open(root).close())).contains(folder, folder.resolve("nodes"), root);
        assertThat(permissions(root)).isEqualTo("rwx------");
        assertThat(permissions(root.resolve(".quorate"))).isEqualTo("rwx------");
    }

    @Test
    void theDataOfAnEarlierReleaseBecomesPrivateButNotTheFolderAroundIt() throws Exception {
        Path root = existing(folder.resolve("w1"), "rwxr-xr-x");
        Path own = existing(root.resolve(".quorate"), "rwxr-xr-x");

        DataFolder.open(root).close();

        assertThat(permissions(own)).isEqualTo("rwx------");
        assertThat(permissions(root)).isEqualTo("rwxr-xr-x");
    }

    @Test
    void accessForTheGroupAloneIsKept() throws Exception {
        Path own = existing(folder.resolve(".quorate"), "rwxr-x---");

        DataFolder.open(folder).close();

        assertThat(permissions(own)).isEqualTo("rwxr-x---");
    }

    @Test
    void aFolderWithAFileForEachKeyBecomesPrivate() throws Exception {
        Path root = existing(folder.resolve("w1"), "rwxr-xr-x");

        JsonStore.open(root).close();

        assertThat(permissions(root)).isEqualTo("rwx------");
    }

    @Test
    void aFolderThatAllAccountsShareIsNotTakenFromThem() throws Exception {
        Files.setAttribute(folder, "unix:mode", Integer.parseInt("1777", 8));

        JsonStore.open(folder).close();
        DurableFiles.replace(folder.resolve("key"), Bytes.utf8("value"));

        assertThat(permissions(folder)).isEqualTo("rwxrwxrwx");
        assertThat(permissions(folder.resolve("key"))).endsWith("---");
    }

    @Test
    void theKeyOfANewCaIsDurable() throws Throwable {
        Issuer ca = Issuer.create("Test", Duration.ofDays(1));

        assertThat(Forces.during(() -> new PemFolder(folder).write(ca)))
                .contains(folder)
                .anyMatch(file -> file.toString().contains("ca.key"));
    }

    @Test
    void theRequirementOfTlsIsDurable() throws Throwable {
        Subject self = new Subject(Subject.Kind.WORKER, "w1");
        Encryption tls = new Certified(folder).encryption(self);
        tls.join(self, folder.resolve(DataFolder.TLS_REQUIRED), false);

        assertThat(Forces.during(() -> tls.require(true))).contains(folder);
    }

    private static Path existing(Path path, String permissions) throws IOException {
        return Files.setPosixFilePermissions(Files.createDirectory(path), PosixFilePermissions.fromString(permissions));
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
