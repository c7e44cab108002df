package io.quorate.node.directory;

import io.quorate.node.config.Role;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** Data directories without a running node. */
public final class TestDirectories {
    private TestDirectories() {}

    /** Creates the directory of a node with both roles, if necessary. */
    public static DataDirectory node(Path root) throws IOException {
        DataDirectory directory = DataDirectory.of(root, Role.NODE);
        Files.createDirectories(directory.worker());
        return directory;
    }

    public static NodeState state(Path root) throws IOException, StartupException {
        return NodeState.read(node(root));
    }

    /** Writes the identity of a worker that a cluster has accepted. Version 5 is that of 0.6.0, and 6 that of level 8. */
    public static void register(DataDirectory directory, int version) throws IOException {
        UUID id = UUID.randomUUID();
        Files.createDirectories(directory.worker());
        new StateFile(directory.identity(), version, "")
                .write(version, List.of("worker=w", "disk=" + id, "incarnation=1", "cluster=" + id, "storage=rocksdb"));
    }

    /** Writes each file with its own name as the content. */
    public static void files(Path root, String names) throws IOException {
        for (String name : names.strip().split("\\s+", -1)) {
            Path file = root.resolve(name);
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, name);
        }
    }
}
