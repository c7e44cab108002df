package io.quorate.node.directory;

import io.quorate.node.access.AuditFile;
import io.quorate.node.config.Role;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.IoErrors;
import io.quorate.platform.files.LockFile;
import io.quorate.platform.threads.Pause;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The paths of a node's data directory. The files of both roles are side by side in {@code .quorate}, so that the
 * directory itself has only what is meant for people and other programs.
 *
 * @param role {@link Role#NODE} for both roles
 * @param controller the directory with the controller's files
 * @param worker the same directory, except in the {@link LegacyLayout}
 * @param keys the directory of the JSON store
 * @param audit shared by both roles
 */
public record DataDirectory(
        Path root, Role role, Path lockFile, Path controller, Path worker, Path keys, AuditFile audit) {
    public static final String INTERNAL = ".quorate";

    /** The {@link NodeState}. */
    public static final String STATE = "node";

    /** Begins the name of an empty file that has the number of the last record of a snapshot. */
    public static final String GENERATION = "generation-";

    /** Has the former node until a restore is complete. */
    public static final String REPLACING = "replacing";

    public static final String LOCK = "LOCK";

    static final String KEYS = "keys";
    static final String AUDIT = "audit.log";

    private static final String NOT_WORKER_DATA =
            "LOCK|tls-required|loops|metadata|(node|generation-|predecessor|aside-|(controller-)?audit\\.log).*";

    private static final long LOCK_POLL_MILLIS = 5;

    /** Reads and creates nothing. */
    public static DataDirectory of(Path root, Role role) {
        Path files = root.resolve(INTERNAL);
        // A key could have the name of the secret, or of one of Redis's files.
        Path keys = role == Role.NODE ? files.resolve(KEYS) : root;
        return new DataDirectory(
                root, role, files.resolve(LOCK), files, files, keys, new AuditFile(files.resolve(AUDIT)));
    }

    /** Returns the directory of a node with both roles, in the layout that it has now. */
    public static DataDirectory ofNode(Path root) {
        return LegacyLayout.isInUse(root) ? LegacyLayout.paths(root) : of(root, Role.NODE);
    }

    public boolean isLegacy() {
        return !controller.equals(worker);
    }

    /** The controller's log. */
    public Path metadata() {
        return controller.resolve("metadata");
    }

    /** The identity of the worker's disk. */
    public Path identity() {
        return worker.resolve("identity");
    }

    /** The worker's write-ahead log. */
    public Path log() {
        return worker.resolve("log");
    }

    /** A marker that exists while the cluster requires TLS. */
    public Path tlsRequired() {
        return worker.resolve("tls-required");
    }

    /** Contains the data directories of a worker's further loops. */
    public Path loops() {
        return worker.resolve("loops");
    }

    /** Returns the data directory of a worker's loop. The first loop has the worker's own. */
    public DataDirectory loop(int number) {
        return number == 1 ? this : of(loops().resolve(Integer.toString(number)), Role.WORKER);
    }

    /** Whether an entry of {@link #worker} belongs to the first loop's disk, and is quarantined with it. */
    public static boolean isWorkerData(Path entry) {
        return !String.valueOf(entry.getFileName()).matches(NOT_WORKER_DATA);
    }

    /** Locks the directory for a controller or a worker, unless it belongs to a node with both, which has the lock. */
    public Closeable lockForOneRole() throws StartupException {
        return role == Role.NODE ? () -> {} : lock(Duration.ZERO);
    }

    /**
     * Creates the directory if necessary, and locks it. Fails without a change if it has the data of another command.
     *
     * @param patience how long to wait for another process to exit
     */
    public LockFile lock(Duration patience) throws StartupException {
        try {
            Occupant.check(root, role);
            Directories.createPrivate(root);
            if (!isLegacy()) {
                Directories.ensurePrivate(worker);
            }
            long endNanos = System.nanoTime() + patience.toNanos();
            Optional<LockFile> lock = LockFile.tryLock(lockFile);
            while (lock.isEmpty() && System.nanoTime() - endNanos < 0 && Pause.millis(LOCK_POLL_MILLIS)) {
                lock = LockFile.tryLock(lockFile);
            }
            return lock.orElseThrow(() -> new StartupException("The data directory " + root + " is in use by another"
                    + " process. Stop that process, or choose another directory with --data-dir or DATA_DIR."));
        } catch (IOException failure) {
            throw unusable(root, failure);
        }
    }

    /** Explains a failure to read or write a data directory. */
    public static StartupException unusable(Path root, IOException failure) {
        String remedy = IoErrors.isDiskFull(failure.toString())
                ? "Free some space, and start again."
                : "Choose another with --data-dir or DATA_DIR.";
        return new StartupException(
                failure instanceof AccessDeniedException denied
                        ? "User " + System.getProperty("user.name") + " may not access " + denied.getFile()
                                + ". Give it the data directory " + root + " with 'chown -R', or let it create that."
                        : "Cannot use the data directory " + root + " (" + failure + "). " + remedy,
                failure);
    }
}
