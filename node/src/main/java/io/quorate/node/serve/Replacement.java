package io.quorate.node.serve;

import io.quorate.api.Bytes;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.node.wiring.controller.Predecessor;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.transfer.load.FoundFiles;
import io.quorate.transfer.load.Load;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the data of a node that is alone by a new cluster with the same users and settings, into which Redis's files are
 * loaded. The former node waits in {@link #PENDING}, and the next start puts it back unless the load has completed.
 */
final class Replacement {
    /** The file by which an operator asks for one restore. */
    static final String SIGNAL = "restore.signal";

    static final String PENDING = "replacing";

    private static final Logger LOG = LoggerFactory.getLogger(Replacement.class);
    private static final List<String> MOVED = List.of("controller", "worker");

    /** The new node continues with these files, and may change them. */
    private static final List<String> COPIED = List.of("node", "users", "secret", ClusterParameters.FILE);

    private Replacement() {}

    static void begin(ServePlan plan) throws IOException, StartupException {
        Path directory = plan.directory();
        // A controller that has lost its log creates a cluster without the settings, which no worker joins.
        Optional<ClusterState> state = Predecessor.stateOf(plan.controllerDirectory())
                .filter(found -> !found.workers().isEmpty());
        Path prepared = directory.resolve(PENDING + DurableFiles.TEMPORARY_SUFFIX);
        delete(prepared);
        Directories.createPrivate(prepared);
        for (String name : COPIED) {
            if (Files.exists(directory.resolve(name))) {
                DurableFiles.append(Files.copy(directory.resolve(name), prepared.resolve(name)), Bytes.EMPTY);
            }
        }
        Directories.sync(prepared);
        Path pending = directory.resolve(PENDING);
        move(prepared, pending);
        for (String name : MOVED) {
            move(Directories.createPrivate(directory.resolve(name)), pending.resolve(name));
        }
        NodeFile.create(NodeFile.read(directory).map(NodeFile::id), true).write(directory);
        if (state.isPresent()) {
            Predecessor.write(state.get(), plan.controllerDirectory());
            ClusterParameters.forgetEvents(directory);
        } else {
            LOG.warn("The node's metadata is unreadable, so only the users and settings of its configuration apply.");
            Files.deleteIfExists(directory.resolve("users"));
            Files.deleteIfExists(directory.resolve(ClusterParameters.FILE));
        }
    }

    /** Makes a replacement final, if there is one. A request for a restore is fulfilled by any load. */
    static void commit(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(SIGNAL));
        if (Files.exists(directory.resolve(PENDING))) {
            Path aside = directory.resolve(FoundFiles.timestamped("replaced-"));
            move(directory.resolve(PENDING), aside);
            LOG.warn(
                    "Redis's files have replaced the node's data, which is now in {}. Delete that directory when you no"
                            + " longer need it. If the node had a backup, start that again.",
                    aside);
        }
    }

    /** Puts the former node back if a replacement was not committed. After a crash, it may be repeated. */
    static void undo(Path directory) throws IOException {
        Path pending = directory.resolve(PENDING);
        if (Files.exists(pending)) {
            Load.forget(directory);
            for (Path former : DurableFiles.list(pending)) {
                Path place = directory.resolve(former.getFileName());
                if (Files.isDirectory(place)) {
                    delete(place);
                }
                move(former, place);
            }
            Files.delete(pending);
            Directories.sync(directory);
        }
    }

    /** Removes what a first start has created. Until the file {@code node} is gone, the next start does the same. */
    static void discard(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(ClusterParameters.FILE));
        for (String name : MOVED) {
            delete(directory.resolve(name));
        }
        Directories.sync(directory);
        Files.deleteIfExists(directory.resolve("node"));
    }

    private static void move(Path from, Path to) throws IOException {
        DurableFiles.move(from, to);
        Directories.sync(to.resolveSibling("."));
        Directories.sync(from.resolveSibling("."));
    }

    private static void delete(Path tree) throws IOException {
        if (Files.exists(tree, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> paths = Files.walk(tree)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
