package io.quorate.cli.transfer;

import io.quorate.api.Bytes;
import io.quorate.server.store.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * How far a transfer is, in a file beside what it writes or reads, so that it can go on after an interruption.
 *
 * @param path where the file is
 * @param type what is kept in it: a record with a member {@code format}
 */
record ProgressFile<T>(Path path, Class<T> type) {
    private static final JsonMapper MAPPER = new JsonMapper();

    /** Replaces what was kept; it is on disk on return. */
    void save(T progress) throws IOException {
        DurableFiles.replace(path, Bytes.utf8(MAPPER.writeValueAsString(progress) + "\n"));
        DurableFiles.syncDirectory(directoryOf(path));
    }

    /** What was kept; empty when there is no file. */
    Optional<T> load() throws IOException, InvalidTransferException {
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        try {
            return Optional.of(MAPPER.readValue(Files.readString(path), type));
        } catch (JacksonException malformed) {
            throw new InvalidTransferException(
                    path + " is not what keeps the progress of a transfer: move it away, or begin without --resume.");
        }
    }

    /** Refuses to resume with another cluster. An ID that is empty or absent is unknown, and matches any. */
    static void requireCluster(@Nullable String saved, @Nullable String current) throws InvalidTransferException {
        if (saved != null && current != null && !saved.isEmpty() && !current.isEmpty() && !saved.equals(current)) {
            throw new InvalidTransferException(
                    "The interrupted transfer used cluster " + saved + ", but this is cluster " + current
                            + ": name the same cluster as before, or begin without --resume.");
        }
    }

    /** Removes the file. */
    void delete() throws IOException {
        Files.deleteIfExists(path);
    }

    static Path directoryOf(Path file) {
        Path parent = file.toAbsolutePath().getParent();
        return parent == null ? file.toAbsolutePath() : parent;
    }
}
