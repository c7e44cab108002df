package io.quorate.cli.node;

import io.quorate.server.wiring.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a part again that ended because its disk was full, as soon as there is room. Thread-safe. */
final class DiskFullRestart {
    private static final Logger LOG = LoggerFactory.getLogger(DiskFullRestart.class);

    /** What is written at a start fits into it. */
    private static final long MIN_FREE_BYTES = 32L << 20;

    private static final long POLL_MILLIS = 500;
    private static final String NO_SPACE = "No space left on device";

    /** Starts the part, unless that is not wanted any more. */
    interface Start {
        void run() throws StartupException;
    }

    private final LongSupplier freeBytes;
    private volatile boolean isPending;

    /** @param freeBytes of the part's disk */
    DiskFullRestart(LongSupplier freeBytes) {
        this.freeBytes = freeBytes;
    }

    /** For a part with that data folder. */
    static DiskFullRestart on(Path dataDir) {
        return new DiskFullRestart(() -> {
            try {
                return Files.getFileStore(dataDir).getUsableSpace();
            } catch (IOException unknown) {
                return 0;
            }
        });
    }

    /** Whether a part that ended with this line did so because its disk was full. */
    boolean isDiskFull(String line) {
        return line.contains(NO_SPACE) || freeBytes.getAsLong() < MIN_FREE_BYTES;
    }

    /** Waits for room, and starts the part as often as it is still wanted and does not start. */
    void schedule(String id, Start start) {
        isPending = true;
        // Room may have been made since the part ended.
        long requiredBytes = Math.min(freeBytes.getAsLong(), MIN_FREE_BYTES) + MIN_FREE_BYTES;
        LOG.error("The disk of {} is full: {} starts again by itself when there is room", id, id);
        Thread.ofVirtual().name("comeback-of-" + id).start(() -> {
            while (isPending) {
                if (freeBytes.getAsLong() >= requiredBytes) {
                    attempt(id, start);
                }
                pause();
            }
        });
    }

    private static void attempt(String id, Start start) {
        try {
            start.run();
        } catch (StartupException e) {
            LOG.warn("{} does not start again yet: {}", id, e.getMessage());
        }
    }

    private void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            isPending = false;
        }
    }

    boolean isPending() {
        return isPending;
    }

    /** The part runs, or is not to. */
    void cancel() {
        isPending = false;
    }
}
