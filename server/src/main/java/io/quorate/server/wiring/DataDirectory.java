package io.quorate.server.wiring;

import io.quorate.server.files.Directories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A process's data folder, held by one process at a time.
 *
 * <p>Everything but the keys' own files is under {@code .quorate}, so that a person who lists the folder sees only keys.
 */
public final class DataDirectory implements AutoCloseable {
    /** The file that is there while the cluster requires TLS. It outlives the disk that the folder is to a worker. */
    public static final String TLS_REQUIRED = "tls-required";

    /** Who did what; older files have a number behind it. */
    public static final String AUDIT = "audit.log";

    /** A controller's part of the metadata log. */
    public static final String METADATA = "metadata";

    private final Path root;
    private final FileChannel lockFile;
    private final FileLock lock;

    private DataDirectory(Path root, FileChannel lockFile, FileLock lock) {
        this.root = root;
        this.lockFile = lockFile;
        this.lock = lock;
    }

    /** Makes the folder if need be and takes it; refused when another process, or this one, holds it already. */
    public static DataDirectory open(Path root) throws StartupException {
        Path internal = root.resolve(".quorate");
        try {
            Directories.createPrivate(root);
            Directories.ensurePrivate(internal);
            FileChannel channel =
                    FileChannel.open(internal.resolve("LOCK"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock lock = lockOf(channel);
            if (lock == null) {
                channel.close();
                throw inUse(root);
            }
            return new DataDirectory(root, channel, lock);
        } catch (IOException e) {
            throw new StartupException(
                    "Cannot use the data folder " + root + " (" + e + "): choose another with --data-dir or DATA_DIR.",
                    e);
        }
    }

    private static @org.jspecify.annotations.Nullable FileLock lockOf(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException heldByThisProcess) {
            return null;
        }
    }

    private static StartupException inUse(Path root) {
        return new StartupException("The data folder " + root
                + " is in use by another process: stop that one, or choose another folder with --data-dir or"
                + " DATA_DIR.");
    }

    /** The folder in which keys have files of their own, if they have any. */
    public Path root() {
        return root;
    }

    /** A file or folder that belongs to the process itself. */
    public Path internal(String name) {
        return root.resolve(".quorate").resolve(name);
    }

    @Override
    public void close() throws IOException {
        lock.release();
        lockFile.close();
    }
}
