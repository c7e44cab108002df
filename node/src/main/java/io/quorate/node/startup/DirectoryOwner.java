package io.quorate.node.startup;

import io.quorate.node.config.Role;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.LegacyLayout;
import io.quorate.node.directory.NodeState;
import io.quorate.node.directory.Occupant;
import io.quorate.node.snapshot.SnapshotFile;
import io.quorate.node.wiring.worker.WorkerDisk;
import io.quorate.platform.failure.StartupException;
import io.quorate.transfer.load.FoundFiles;
import io.quorate.transfer.load.RedisFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps {@code serve} and {@code redis-server} from overlooking a node that the other has left in the same place. That node
 * has the newer data, and only its own command has its users and limits.
 */
final class DirectoryOwner {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryOwner.class);

    private DirectoryOwner() {}

    /** Changes nothing. */
    static void check(NodeHome home) throws IOException, StartupException {
        if (home.files().isServe()) {
            checkServe(home);
        } else if (home.directory().equals(home.usual()) && !home.isChosen()) {
            Occupant.check(home.files().directory(), Role.NODE);
            checkRedisServer(home.files(), home.directory());
        }
    }

    private static void checkServe(NodeHome home) throws IOException, StartupException {
        Path directory = home.directory();
        Optional<Path> nested = Occupant.nestedNodes(directory).stream()
                .filter(DirectoryOwner::hasServed)
                .filter(node -> !hasServed(directory) || node.endsWith("quorate"))
                .findFirst();
        if (nested.isPresent()) {
            throw conflict(directory, nested.get(), "Start it with 'quorate redis-server' and the same configuration");
        }
        if (hasServed(directory) && belongsToRedisServer(directory) && Files.notExists(home.serveSignal())) {
            throw new StartupException(Advice.ofRedisServer(home));
        }
    }

    private static boolean belongsToRedisServer(Path directory) throws IOException, StartupException {
        Optional<String> owner = owner(directory);
        if (owner.isPresent()) {
            return !owner.get().equals(RedisFiles.SERVE);
        }
        // Release 0.6.0 did not record the command, but left Redis's files in the parent.
        Path parent = directory.resolve("..").normalize();
        return Occupant.nestedNodes(parent).contains(directory)
                && FoundFiles.find(RedisFiles.in(directory), true).isEmpty()
                && !FoundFiles.find(RedisFiles.in(parent), true).isEmpty();
    }

    private static Optional<String> owner(Path directory) throws IOException, StartupException {
        return SnapshotFile.owner(NodeState.read(DataDirectory.ofNode(directory)));
    }

    private static void checkRedisServer(RedisFiles files, Path directory) throws IOException, StartupException {
        Path home = files.directory();
        if (hasServed(home) && (!hasServed(directory) || directory.endsWith("quorate"))) {
            throw conflict(home, home, "Start it with 'quorate serve' as before");
        }
        if (Files.isSymbolicLink(directory) && Files.notExists(directory)) {
            throw new StartupException(directory + " links to the data directory " + Files.readSymbolicLink(directory)
                    + ", which is missing. Put that back, or to start without its data, remove the link.");
        }
        if (files.appendOnly().orElse(false) && !hasServed(directory)) {
            for (Path other : Occupant.nestedNodes(home)) {
                if (hasServed(other) && owner(other).equals(Optional.of(files.owner()))) {
                    throw conflict(home, other, "Set dbfilename as before, or for another instance, appendfilename");
                }
            }
        }
    }

    private static StartupException conflict(Path home, Path node, String remedy) {
        return new StartupException(
                hasServed(home) && hasServed(home.resolve("quorate"))
                        ? "There are two nodes for " + home + ": 'quorate serve' has written to "
                                + Advice.entries(home) + ", and 'quorate redis-server' to 'quorate'. Nothing was"
                                + " changed. Move one of them away."
                        : "The data of " + home + " is with the node in " + node + ", which this command would not use."
                                + " Nothing was changed. " + remedy + ".");
    }

    /**
     * Links the usual data directory of {@code redis-server} to a chosen one, so that a start without that choice finds the
     * node. If another node has the usual one, Redis's files are that node's, and this one keeps its own with its data.
     */
    static NodeHome claim(NodeHome home) throws IOException {
        RedisFiles files = home.files();
        Path directory = home.directory();
        Path usual = home.usual();
        if (Files.isSameFile(files.directory(), directory)
                || (Files.exists(usual) && Files.isSameFile(usual, directory))) {
            return home;
        }
        if (Files.isSymbolicLink(usual) && Files.notExists(usual)) {
            var _ = usual.toFile().delete();
        }
        try {
            Files.createSymbolicLink(usual, directory);
        } catch (FileSystemException takenOrReadOnly) {
            LOG.debug("Cannot create {}", usual, takenOrReadOnly);
        }
        boolean isTaken = hasServed(files.directory())
                || hasServed(usual)
                || (Files.isSymbolicLink(usual) && Files.exists(usual));
        if (!isTaken || (Files.exists(usual, LinkOption.NOFOLLOW_LINKS) && Files.isSameFile(usual, directory))) {
            return home;
        }
        LOG.info("{} belongs to another node, so this one has its snapshot in {}", files.directory(), directory);
        return new NodeHome(directory, files.movedTo(directory), home.isChosen());
    }

    /** Whether the directory has a node that has come further than a failed first start. */
    static boolean hasServed(Path root) {
        DataDirectory directory = DataDirectory.ofNode(root);
        try {
            return Occupant.NODE.isIn(root)
                    && (Files.exists(root.resolve(DataDirectory.REPLACING))
                            || LegacyLayout.isMigrating(root)
                            || (WorkerDisk.hasBeenUsed(directory)
                                    && !LoadRecord.isUnfinished(NodeState.read(directory))));
        } catch (IOException | StartupException unreadable) {
            return true;
        }
    }
}
