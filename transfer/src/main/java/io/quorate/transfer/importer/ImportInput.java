package io.quorate.transfer.importer;

import io.quorate.platform.failure.CommandFailedException;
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
        KeySource open(Warnings warnings) throws IOException, CommandFailedException;
    }

    public static ImportInput stream(InputStream in, FileFormats formats) {
        return new ImportInput(Optional.empty(), warnings -> formats.open(in, "", formats.laterWrites(), warnings));
    }

    /** A file, or an append-only directory of Redis. A pipe can be read only once. */
    public static ImportInput file(Path file, FileFormats formats) {
        return new ImportInput(
                Optional.of(file).filter(path -> Files.isRegularFile(path) || Files.isDirectory(path)),
                warnings -> formats.open(file, warnings));
    }

    /** A directory with one JSON file per key. */
    public static ImportInput directory(Path directory, FileFormats formats) {
        return new ImportInput(Optional.of(directory), _ -> formats.text().open(directory));
    }

    /** @param asJson whether collections are imported as JSON */
    public static ImportInput server(RedisSockets server, boolean asJson, DatabaseMapping databases) {
        return new ImportInput(Optional.empty(), warnings -> new RedisScan(server, asJson, databases, warnings));
    }
}
