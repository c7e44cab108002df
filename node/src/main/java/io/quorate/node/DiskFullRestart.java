package io.quorate.node;

import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.IoErrors;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restarts a node that stopped on a full disk, as soon as space is available. Thread-safe. */
final class DiskFullRestart {
    private static final Logger LOG = LoggerFactory.getLogger(DiskFullRestart.class);

    /** Enough for everything that a node writes during startup. */
    private static final long MIN_FREE_BYTES = 32L << 20;

    private static final long POLL_MILLIS = 500;

    /** Starts the node, unless the restart was cancelled. */
    interface Start {
        void run() throws StartupException;
    }

    private final LongSupplier freeBytes;
    private volatile boolean isPending;

    DiskFullRestart(LongSupplier freeBytes) {
        this.freeBytes = freeBytes;
    }

    /** Monitors the file system of the data directory. */
    static DiskFullRestart on(Path dataDir) {
        return new DiskFullRestart(() -> {
            try {
                return Files.getFileStore(dataDir).getUsableSpace();
            } catch (IOException unknown) {
                return 0;
            }
        });
    }

    /** Whether a full disk caused the failure with this message. */
    boolean isDiskFull(String line) {
        return IoErrors.isDiskFull(line) || freeBytes.getAsLong() < MIN_FREE_BYTES;
    }

    /** Waits for free space in the background, and retries the start until {@link #cancel} is called. */
    void schedule(String id, Start start) {
        isPending = true;
        // Space may have been freed since the node stopped.
        long requiredBytes = Math.min(freeBytes.getAsLong(), MIN_FREE_BYTES) + MIN_FREE_BYTES;
        LOG.error("The disk of {} is full. {} will restart automatically when space is available", id, id);
        Thread.ofVirtual().name("restart-" + id).start(() -> {
            while (isPending) {
                if (freeBytes.getAsLong() >= requiredBytes) {
                    attempt(id, start);
                }
                if (!Pause.millis(POLL_MILLIS)) {
                    cancel();
                }
            }
        });
    }

    private static void attempt(String id, Start start) {
        try {
            start.run();
        } catch (StartupException e) {
            LOG.warn("Could not restart {} yet: {}", id, e.getMessage());
        }
    }

    boolean isPending() {
        return isPending;
    }

    /** Called when the node has started or was stopped on request. */
    void cancel() {
        isPending = false;
    }
}
