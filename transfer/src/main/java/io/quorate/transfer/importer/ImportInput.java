package io.quorate.transfer.importer;

import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.storage.backup.Replay;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.redis.RedisSockets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The input of an import.
 *
 * @param path the file or directory next to which progress is saved; empty if the import cannot be resumed
 */
public record ImportInput(Optional<Path> path, Opener opener) {
    /** Checks what it can before the first key is written, and before it waits for the cluster. */
    public interface Opener {
        KeySource open(AdminClient.Call<Numbering> destination, Warnings warnings)
                throws IOException, CommandFailedException;
    }

    public static ImportInput stream(InputStream in, FileFormats formats) {
        return new ImportInput(
                Optional.empty(),
                (destination, warnings) -> formats.open(in, "", formats.laterWrites(), destination, warnings));
    }

    /** A file, or an append-only directory of Redis. A pipe can be read only once. */
    public static ImportInput file(Path file, FileFormats formats) {
        return new ImportInput(
                Optional.of(file).filter(path -> Files.isRegularFile(path) || Files.isDirectory(path)),
                (destination, warnings) -> formats.open(file, destination, warnings));
    }

    /** A directory with one JSON file per key. */
    public static ImportInput directory(Path directory, FileFormats formats) {
        return new ImportInput(
                Optional.of(directory),
                (destination, warnings) -> new MappedSource(
                        formats.text().open(directory), formats.databases(), destination.run(), warnings));
    }

    /**
     * @param asJson whether collections are imported as JSON
     * @param isConverted see {@link DatabaseMapping#converted}
     */
    public static ImportInput server(RedisSockets server, boolean asJson, DatabaseMapping given, boolean isConverted) {
        return new ImportInput(Optional.empty(), (destination, warnings) -> {
            Numbering numbering = destination.run();
            DatabaseMapping mapping = isConverted ? given.converted(numbering) : given;
            return new MappedSource(new RedisScan(server, asJson, mapping, warnings), mapping, numbering, warnings);
        });
    }

    /** @param into the database that receives all keys. Without it, the sharded database receives those of the sharded one */
    public static ImportInput backup(Replay replay, Optional<Integer> into) {
        return new ImportInput(Optional.empty(), (destination, warnings) -> {
            Numbering numbering = destination.run();
            return new BackupSource(replay, database -> into.orElse(numbering.number(database)), warnings);
        });
    }
}
