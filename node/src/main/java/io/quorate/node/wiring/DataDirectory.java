package io.quorate.node.wiring;

import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.platform.files.LockFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node's data directory, locked by one process at a time.
 *
 * <p>Everything except the JSON store's key files is under {@code .quorate}, so a listing shows only keys.
 */
public final class DataDirectory implements AutoCloseable {
    /** A marker file that exists while the cluster requires TLS. It is not quarantined with a worker's data. */
    public static final String TLS_REQUIRED = "tls-required";

    /** The audit log; rotated files have a numeric suffix. */
    public static final String AUDIT = "audit.log";

    /** A controller's metadata log. */
    public static final String METADATA = "metadata";

    /** Contains the data directories of a worker's further loops, by number. Each is quarantined separately. */
    public static final String LOOPS = "loops";

    private final Path root;
    private final LockFile lockFile;

    private DataDirectory(Path root, LockFile lockFile) {
        this.root = root;
        this.lockFile = lockFile;
    }

    /** Creates the directory if necessary and locks it. Fails if this or another process holds the lock. */
    public static DataDirectory open(Path root) throws StartupException {
        Path internal = root.resolve(".quorate");
        try {
            Optional<String> taken = nodeProblem(root);
            if (taken.isPresent()) {
                throw new StartupException(taken.get());
            }
            Directories.createPrivate(root);
            Directories.ensurePrivate(internal);
            return new DataDirectory(
                    root, LockFile.tryLock(internal.resolve("LOCK")).orElseThrow(() -> inUse(root)));
        } catch (IOException e) {
            throw new StartupException(
                    "Cannot use the data directory " + root + " (" + e
                            + "). Choose another with --data-dir or DATA_DIR.",
                    e);
        }
    }

    /** Returns why a directory is not for {@code up}, a controller or a worker, if a node or Redis has its data there. */
    public static Optional<String> nodeProblem(Path root) throws IOException {
        if (Files.exists(root.resolve(".quorate")) || Files.exists(root.resolve("cluster.json"))) {
            return Optional.empty();
        }
        return hasNode(root) || !nestedNodes(root).isEmpty()
                ? Optional.of("The directory " + root + " has the data of 'quorate "
                        + (hasNode(root) ? "serve" : "redis-server")
                        + "', which this command would not use. Start that command, or choose another directory.")
                : Stream.of("dump.rdb", "appendonlydir", "appendonly.aof")
                        .filter(name -> Files.exists(root.resolve(name)))
                        .findFirst()
                        .map(name -> "The directory " + root + " has Redis's " + name + ", which this command would"
                                + " not load. Load it with 'quorate serve' or 'quorate redis-server', or choose another"
                                + " directory and use 'quorate import'.");
    }

    /** Returns the data directories of {@code redis-server} in Redis's directory. */
    public static List<Path> nestedNodes(Path directory) throws IOException {
        return !Files.isDirectory(directory) || !Files.isReadable(directory)
                ? List.of()
                : DurableFiles.list(directory).stream()
                        .filter(each -> String.valueOf(each.getFileName()).matches("quorate(-.*)?") && hasNode(each))
                        .toList();
    }

    private static boolean hasNode(Path directory) {
        return Files.isRegularFile(directory.resolve("node")) && Files.isDirectory(directory.resolve("worker"));
    }

    private static StartupException inUse(Path root) {
        return new StartupException("The data directory " + root
                + " is in use by another process. Stop that process, or choose another directory with --data-dir"
                + " or DATA_DIR.");
    }

    /** The top-level directory, where the JSON store writes its key files. */
    public Path root() {
        return root;
    }

    /** Resolves a name under {@code .quorate}. */
    public Path internal(String name) {
        return internal(root, name);
    }

    public static Path internal(Path root, String name) {
        return root.resolve(".quorate").resolve(name);
    }

    /** Returns the data directory of a worker's loop. The first loop has the worker's own. */
    public static Path ofLoop(Path root, int number) {
        return number == 1 ? root : internal(root, LOOPS).resolve(Integer.toString(number));
    }

    @Override
    public void close() throws IOException {
        lockFile.close();
    }
}
