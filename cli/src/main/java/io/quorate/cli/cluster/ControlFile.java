package io.quorate.cli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * How a running {@code up} is reached; only its owner can read the file.
 *
 * @param format 1
 * @param port on loopback
 * @param token that proves that the caller could read this file
 * @param processes whether its parts are processes of their own
 * @param process the {@code up} itself
 */
record ControlFile(int format, int port, String token, boolean processes, NodeProcess process) {
    static final int FORMAT = 1;
    private static final JsonMapper MAPPER = new JsonMapper();

    void write(Path file) throws IOException {
        ClusterDirectory.writeSecret(file, MAPPER.writeValueAsString(this) + "\n");
    }

    /** What the file says, if its {@code up} is alive. */
    static Optional<ControlFile> ofRunning(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(MAPPER.readValue(Files.readString(file), ControlFile.class))
                    .filter(control -> control.format() == FORMAT)
                    .filter(control -> control.process().isAlive());
        } catch (IOException | JacksonException unreadable) {
            return Optional.empty();
        }
    }
}
