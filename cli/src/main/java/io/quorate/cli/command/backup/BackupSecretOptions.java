package io.quorate.cli.command.backup;

import io.quorate.storage.backup.Archive;
import io.quorate.storage.backup.BackupSecrets;
import io.quorate.storage.backup.Catalog;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The secrets that a command needs to read a backup target directly. */
final class BackupSecretOptions {
    static final String TARGET = "A directory, or s3://bucket/path.";

    @Option(
            names = "--backup-key-file",
            paramLabel = "FILE",
            defaultValue = "${env:BACKUP_KEY_FILE}",
            description = "The file with the encryption key of the backup. Variable: BACKUP_KEY_FILE.")
    private @Nullable String key;

    @Option(
            names = "--backup-s3-file",
            paramLabel = "FILE",
            defaultValue = "${env:BACKUP_S3_FILE}",
            description = "The file with the S3 credentials. Variable: BACKUP_S3_FILE.")
    private @Nullable String s3;

    /** Makes a directory target absolute, because the nodes have other working directories. */
    static String absolute(String target) {
        return target.contains("://") || target.startsWith("s3:") || target.isBlank()
                ? target
                : Path.of(target).toAbsolutePath().normalize().toString();
    }

    BackupSecrets secrets() {
        return new BackupSecrets(file(key), file(s3));
    }

    private static Optional<Path> file(@Nullable String name) {
        return Optional.ofNullable(name).filter(given -> !given.isBlank()).map(Path::of);
    }

    Catalog open(String target, Catalog.Check check) {
        return new Catalog(Archive.at(absolute(target), secrets()), check);
    }
}
