package io.quorate.cli.command.backup;

import io.quorate.server.backup.Archive;
import io.quorate.server.backup.BackupSecrets;
import io.quorate.server.backup.Catalog;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The files with which a verb opens a backup by itself. */
final class BackupSecretOptions {
    static final String TARGET = "A folder, or s3://bucket/path.";

    @Option(
            names = "--backup-key-file",
            paramLabel = "FILE",
            defaultValue = "${env:BACKUP_KEY_FILE}",
            description = "Has the key of an encrypted backup. Variable: BACKUP_KEY_FILE.")
    private @Nullable String key;

    @Option(
            names = "--backup-s3-file",
            paramLabel = "FILE",
            defaultValue = "${env:BACKUP_S3_FILE}",
            description = "Has the credentials for a bucket. Variable: BACKUP_S3_FILE.")
    private @Nullable String s3;

    /** A target as every process understands it, whatever its working directory is. */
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
