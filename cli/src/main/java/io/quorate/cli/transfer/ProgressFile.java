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
 * A JSON file that stores the progress of an import or export, so that it can be resumed.
 *
 * @param type a record with a {@code format} component
 */
public record ProgressFile<T>(Path path, Class<T> type) {
    private static final JsonMapper MAPPER = new JsonMapper();

    /** Replaces the file atomically and durably. */
    public void save(T progress) throws IOException {
        DurableFiles.replace(path, Bytes.utf8(MAPPER.writeValueAsString(progress) + "\n"));
        DurableFiles.syncDirectory(directoryOf(path));
    }

    /** Returns the saved progress, or empty if the file does not exist. */
    public Optional<T> load() throws IOException, InvalidTransferException {
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        try {
            return Optional.of(MAPPER.readValue(Files.readString(path), type));
        } catch (JacksonException malformed) {
            throw new InvalidTransferException(
                    path + " is not a valid progress file. Delete it, or run the command without --resume.");
        }
    }

    /** Prevents resuming with another cluster. An empty or absent ID is unknown, and matches any cluster. */
    public static void requireCluster(@Nullable String saved, @Nullable String current)
            throws InvalidTransferException {
        if (saved != null && current != null && !saved.isEmpty() && !current.isEmpty() && !saved.equals(current)) {
            throw new InvalidTransferException(
                    "The interrupted transfer used cluster " + saved + ", but this is cluster " + current
                            + ". Specify the same cluster, or run the command without --resume.");
        }
    }

    public void delete() throws IOException {
        Files.deleteIfExists(path);
    }

    public static Path directoryOf(Path file) {
        Path parent = file.toAbsolutePath().getParent();
        return parent == null ? file.toAbsolutePath() : parent;
    }
}
