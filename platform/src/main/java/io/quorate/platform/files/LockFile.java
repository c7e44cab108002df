package io.quorate.platform.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An exclusive lock on a file, against this and other processes. Closing it, or exiting, releases the lock.
 *
 * <p>A process loses its POSIX locks on a file when it closes any descriptor of that file. A file that this process has
 * locked is therefore never opened again.
 */
public final class LockFile implements Closeable {
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path realPath;
    private final FileChannel channel;

    private LockFile(Path realPath, FileChannel channel) {
        this.realPath = realPath;
        this.channel = channel;
    }

    /**
     * Creates the file if necessary and locks it. Its directory must exist.
     *
     * @return empty if this or another process holds the lock
     */
    public static Optional<LockFile> tryLock(Path file) throws IOException {
        Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
        Path realPath = directory.toRealPath().resolve(file.getFileName());
        if (!HELD.add(realPath)) {
            return Optional.empty();
        }
        boolean isLocked = false;
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                isLocked = channel.tryLock() != null;
            } finally {
                if (!isLocked) {
                    channel.close();
                }
            }
            return isLocked ? Optional.of(new LockFile(realPath, channel)) : Optional.empty();
        } finally {
            if (!isLocked) {
                HELD.remove(realPath);
            }
        }
    }

    /** Releases the lock. Further calls have no effect. */
    @Override
    public synchronized void close() throws IOException {
        if (channel.isOpen()) {
            try {
                channel.close();
            } finally {
                HELD.remove(realPath);
            }
        }
    }
}
