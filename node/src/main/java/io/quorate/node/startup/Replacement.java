package io.quorate.node.startup;

import io.quorate.api.Bytes;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.node.config.Role;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.directory.NodeState;
import io.quorate.node.directory.NodeState.Section;
import io.quorate.node.directory.SecretFile;
import io.quorate.node.wiring.controller.Predecessor;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.transfer.load.FoundFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the data of a node that is alone by a new cluster with the same users and settings, into which Redis's files are
 * loaded. The former node waits in {@link DataDirectory#REPLACING}, and the next start puts it back unless the load has
 * completed. Its state file leaves last and returns first, so that its place tells whose the other files are.
 */
final class Replacement {
    private static final Logger LOG = LoggerFactory.getLogger(Replacement.class);

    private Replacement() {}

    /** Returns the new node, which continues with the same state. */
    static NodeIdentity begin(DataDirectory directory, NodeState state, NodeIdentity former) throws IOException {
        // A controller that has lost its log creates a cluster without the settings, which no worker joins.
        Optional<ClusterState> cluster =
                Predecessor.stateOf(directory).filter(found -> !found.workers().isEmpty());
        Path pending = Directories.createPrivate(directory.root().resolve(DataDirectory.REPLACING));
        Path aside = Directories.createPrivate(pending.resolve(DataDirectory.INTERNAL));
        if (Files.exists(SecretFile.in(directory.root()))) {
            DurableFiles.append(Files.copy(SecretFile.in(directory.root()), SecretFile.in(pending)), Bytes.EMPTY);
            Directories.sync(pending);
        }
        for (String name : entries(directory.worker())) {
            DurableFiles.moveDurably(directory.worker().resolve(name), aside.resolve(name));
        }
        NodeIdentity identity = NodeIdentity.create(Optional.of(former.id()), true);
        identity.store(state);
        if (cluster.isEmpty()) {
            LOG.warn("The node's metadata is unreadable, so only the users and settings of its configuration apply.");
            state.remove(Section.USERS);
            state.remove(Section.PARAMETERS);
        } else {
            Predecessor.write(cluster.get(), directory);
        }
        if (state.get(Section.PARAMETERS).isPresent()) {
            // A cluster stores this one with its data, so it has to be applied again.
            state.put(Section.PARAMETERS, Map.of("notify-keyspace-events", ""));
        }
        return identity;
    }

    /** Makes a replacement final, if there is one. */
    static void commit(Path root) throws IOException {
        if (Files.exists(root.resolve(DataDirectory.REPLACING))) {
            Path aside = root.resolve(FoundFiles.timestamped("replaced-"));
            DurableFiles.moveDurably(root.resolve(DataDirectory.REPLACING), aside);
            // So that 'serve' starts on it, whichever command has started it before.
            DurableFiles.replaceDurably(aside.resolve(NodeHome.SERVE_SIGNAL), Bytes.EMPTY);
            LOG.warn(
                    "Redis's files have replaced the node's data, which is now in {}. Delete that directory when you no"
                            + " longer need it. If the node had a backup, start that again.",
                    aside);
        }
    }

    /** Puts the former node back if a replacement was not committed. After a crash, it may be repeated. */
    static void undo(Path root) throws IOException {
        DataDirectory directory = DataDirectory.of(root, Role.NODE);
        Path pending = root.resolve(DataDirectory.REPLACING);
        Path aside = pending.resolve(DataDirectory.INTERNAL);
        if (Files.exists(aside.resolve(DataDirectory.STATE))) {
            discard(directory);
        }
        if (Files.exists(aside)) {
            for (String name : entries(aside).reversed()) {
                DurableFiles.moveDurably(aside.resolve(name), directory.worker().resolve(name));
            }
        }
        if (Files.exists(pending)) {
            DurableFiles.deleteTree(pending);
            Directories.sync(root);
        }
    }

    /** Removes a node that has served nobody. Until its state file is gone, the next start does the same. */
    static void discard(DataDirectory directory) throws IOException {
        for (String name : entries(directory.worker())) {
            DurableFiles.deleteTree(directory.worker().resolve(name));
            Directories.sync(directory.worker());
        }
    }

    /** Returns the files of a node, with the state file last. The lock and the generation belong to the directory. */
    private static List<String> entries(Path directory) throws IOException {
        return DurableFiles.names(directory).stream()
                .filter(name -> !name.equals(DataDirectory.LOCK) && !name.startsWith(DataDirectory.GENERATION))
                .sorted(Comparator.comparing(DataDirectory.STATE::equals))
                .toList();
    }
}
