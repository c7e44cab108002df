package io.quorate.transfer.format;

import io.quorate.api.Bytes;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** A JSON file that stores the progress of an import or export, so that it can be resumed. */
public record ProgressFile<T>(Path path, Class<T> type) {
    /** Replaces the file atomically and durably. */
    public void save(T progress) throws IOException {
        DurableFiles.replaceDurably(path, Bytes.utf8(JsonMapper.shared().writeValueAsString(progress) + "\n"));
    }

    /** Returns the saved progress, or {@code start} if there is none. */
    public T load(T start) throws IOException, CommandFailedException {
        try {
            return Files.exists(path) ? JsonMapper.shared().readValue(Files.readString(path), type) : start;
        } catch (JacksonException malformed) {
            throw CommandFailedException.usage(
                    path + " is not a valid progress file. Delete it, or run the command without --resume.");
        }
    }

    /** @param problem is followed by the advice to start again */
    public static void require(boolean canResume, String problem) throws CommandFailedException {
        if (!canResume) {
            throw CommandFailedException.usage(
                    problem + (problem.endsWith(".") ? " Run" : ", or run") + " the command without --resume.");
        }
    }

    /** Prevents resuming with another cluster. An empty or absent ID is unknown, and matches any cluster. */
    public static void requireCluster(@Nullable String saved, @Nullable String current) throws CommandFailedException {
        require(
                saved == null || current == null || saved.isEmpty() || current.isEmpty() || saved.equals(current),
                "The interrupted transfer used cluster " + saved + ", but this is cluster " + current
                        + ". Specify the same cluster");
    }
}
