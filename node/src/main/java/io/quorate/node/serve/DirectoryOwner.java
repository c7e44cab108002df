package io.quorate.node.serve;

import io.quorate.node.config.Setting;
import io.quorate.node.wiring.DataDirectory;
import io.quorate.node.wiring.worker.WorkerDisk;
import io.quorate.platform.failure.StartupException;
import io.quorate.transfer.load.FoundFiles;
import io.quorate.transfer.load.Load;
import io.quorate.transfer.load.RedisFiles;
import io.quorate.transfer.load.SnapshotFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a start from overlooking a node that another command has left in the same place. That node has the newer data, and
 * only its own command has its users and limits.
 */
final class DirectoryOwner {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryOwner.class);

    private DirectoryOwner() {}

    /** Changes nothing. */
    static void check(ServePlan plan) throws IOException, StartupException {
        Path directory = plan.directory();
        RedisFiles files = plan.redisFiles();
        boolean isDefault = directory.equals(usual(files)) && !plan.settings().isGiven(Setting.DATA_DIR);
        if (hasOtherRole(directory) || (isDefault && hasOtherRole(files.directory()))) {
            throw new StartupException("The directory " + (hasOtherRole(directory) ? directory : files.directory())
                    + " has the data of 'quorate up', 'controller' or 'worker'. Start that command, or choose another"
                    + " directory.");
        }
        if (files.appendOnly().isEmpty()) {
            checkServe(directory);
        } else if (isDefault) {
            checkRedisServer(files, directory);
        }
    }

    private static void checkServe(Path directory) throws IOException, StartupException {
        Optional<Path> nested = DataDirectory.nestedNodes(directory).stream()
                .filter(DirectoryOwner::hasServed)
                .filter(node -> !hasServed(directory) || node.endsWith("quorate"))
                .findFirst();
        if (nested.isPresent()) {
            throw conflict(directory, nested.get(), "Start it with 'quorate redis-server' and the same configuration");
        }
        if (hasServed(directory) && belongsToRedisServer(directory)) {
            throw new StartupException("The node in " + directory + " was started with 'quorate redis-server', whose"
                    + " users and limits 'serve' would remove. Nothing was changed. Start it with that command and the"
                    + " same configuration. To use 'serve' from now on, move the directory elsewhere, and remove"
                    + " 'snapshot-state', 'users' and 'parameters' from it.");
        }
    }

    private static boolean belongsToRedisServer(Path directory) throws IOException {
        Optional<String> owner = SnapshotFile.owner(directory);
        if (owner.isPresent()) {
            return !owner.get().equals("serve");
        }
        // Release 0.6.0 did not record the command, but left Redis's files in the parent.
        Path parent = directory.resolve("..").normalize();
        return DataDirectory.nestedNodes(parent).contains(directory)
                && FoundFiles.find(RedisFiles.in(directory), true).isEmpty()
                && !FoundFiles.find(RedisFiles.in(parent), true).isEmpty();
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
        String owner = files.owner();
        if (files.appendOnly().orElse(false) && !hasServed(directory)) {
            for (Path other : DataDirectory.nestedNodes(home)) {
                if (hasServed(other) && SnapshotFile.owner(other).equals(Optional.of(owner))) {
                    throw conflict(home, other, "Set dbfilename as before, or for another instance, appendfilename");
                }
            }
        }
    }

    private static StartupException conflict(Path home, Path node, String remedy) {
        Path usual = home.resolve("quorate");
        return new StartupException(
                hasServed(home) && hasServed(usual)
                        ? "There are two nodes for " + home + ": 'quorate serve' has written to its subdirectory"
                                + " 'worker', and 'quorate redis-server' to 'quorate'. Nothing was changed. Move one of"
                                + " them away: 'quorate', or 'node', 'controller' and 'worker'."
                        : "The data of " + home + " is with the node in " + node + ", which this command would not use."
                                + " Nothing was changed. " + remedy + ".");
    }

    /**
     * Links the usual data directory of {@code redis-server} to a chosen one, so that a start without that choice finds the
     * node. If another node has the usual one, Redis's files are that node's, and this one keeps its own with its data.
     */
    static ServePlan claim(ServePlan plan) throws IOException {
        RedisFiles files = plan.redisFiles();
        Path directory = plan.directory();
        Path usual = usual(files);
        if (Files.isSameFile(files.directory(), directory)
                || (Files.exists(usual) && Files.isSameFile(usual, directory))) {
            return plan;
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
            return plan;
        }
        LOG.info("{} belongs to another node, so this one has its snapshot in {}", files.directory(), directory);
        return plan.with(files.movedTo(directory));
    }

    private static Path usual(RedisFiles files) {
        return files.dataDirectory().toAbsolutePath().normalize();
    }

    private static boolean hasOtherRole(Path directory) {
        return Files.exists(directory.resolve("cluster.json")) || Files.exists(directory.resolve(".quorate"));
    }

    /** Whether the directory has a node that has come further than a failed first start. */
    static boolean hasServed(Path directory) {
        try {
            return Files.isRegularFile(directory.resolve("node"))
                    && (Files.exists(directory.resolve(Replacement.PENDING))
                            || (WorkerDisk.hasBeenUsed(directory.resolve("worker")) && !Load.isUnfinished(directory)));
        } catch (IOException | StartupException unreadable) {
            return true;
        }
    }
}
