package io.quorate.node.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The contents of {@code control.json}, which locates the running {@code up}. Only its owner can read the file.
 *
 * @param port the {@link ControlPort} on the loopback interface
 * @param token proves that a caller could read this file
 * @param processes whether each node has its own process
 * @param process the process of {@code up}
 */
record ControlFile(int format, int port, String token, boolean processes, NodeProcess process) {
    static final int FORMAT = 1;

    void write(Path file) throws IOException {
        ClusterDirectory.writeSecret(file, JsonMapper.shared().writeValueAsString(this) + "\n");
    }

    /** Reads the file; empty unless its {@code up} is still alive. */
    static Optional<ControlFile> ofRunning(Path file) {
        try {
            return Optional.of(JsonMapper.shared().readValue(Files.readString(file), ControlFile.class))
                    .filter(control -> control.format() == FORMAT)
                    .filter(control -> control.process().isAlive());
        } catch (IOException | JacksonException missingOrUnreadable) {
            return Optional.empty();
        }
    }
}
