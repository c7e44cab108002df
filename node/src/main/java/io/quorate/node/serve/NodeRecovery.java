package io.quorate.node.serve;

import io.quorate.node.wiring.controller.GroupRecovery;
import io.quorate.platform.failure.StartupException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Recovers the controller of a node that has survived the majority of the voters. */
public final class NodeRecovery {
    private NodeRecovery() {}

    /** Like {@link GroupRecovery#of}; returns empty if the directory is not that of a node. */
    public static Optional<GroupRecovery> of(Path directory, boolean confirmed) throws StartupException {
        try {
            Optional<NodeFile> node = NodeFile.read(directory);
            return node.isEmpty()
                    ? Optional.empty()
                    : Optional.of(GroupRecovery.ofNode(
                            directory.resolve("controller"),
                            directory.resolve("worker"),
                            node.get().controllers(),
                            confirmed));
        } catch (IOException e) {
            throw new StartupException("Cannot read " + directory + " (" + e + "). Nothing was changed.", e);
        }
    }
}
