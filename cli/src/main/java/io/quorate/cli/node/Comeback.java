package io.quorate.cli.node;

import io.quorate.server.wiring.StartRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a part again that ended because its disk was full, as soon as there is room. Thread-safe. */
final class Comeback {
    private static final Logger LOG = LoggerFactory.getLogger(Comeback.class);

    /** What is written at a start fits into it. */
    private static final long ROOM_BYTES = 32L << 20;

    private static final long LOOK_MILLIS = 500;
    private static final String NO_SPACE = "No space left on device";

    /** Starts the part, unless that is not wanted any more. */
    interface Start {
        void run() throws StartRefusedException;
    }

    private final LongSupplier freeBytes;
    private volatile boolean isAwaited;

    /** @param freeBytes of the part's disk */
    Comeback(LongSupplier freeBytes) {
        this.freeBytes = freeBytes;
    }

    /** For a part with that data folder. */
    static Comeback on(Path dataDir) {
        return new Comeback(() -> {
            try {
                return Files.getFileStore(dataDir).getUsableSpace();
            } catch (IOException unknown) {
                return 0;
            }
        });
    }

    /** Whether a part that ended with this line did so because its disk was full. */
    boolean isPossible(String line) {
        return line.contains(NO_SPACE) || freeBytes.getAsLong() < ROOM_BYTES;
    }

    /** Waits for room, and starts the part as often as it is still wanted and does not start. */
    void await(String id, Start start) {
        isAwaited = true;
        // Room may have been made since the part ended.
        long enough = Math.min(freeBytes.getAsLong(), ROOM_BYTES) + ROOM_BYTES;
        LOG.error("The disk of {} is full: {} starts again by itself when there is room", id, id);
        Thread.ofVirtual().name("comeback-of-" + id).start(() -> {
            while (isAwaited) {
                if (freeBytes.getAsLong() >= enough) {
                    attempt(id, start);
                }
                pause();
            }
        });
    }

    private static void attempt(String id, Start start) {
        try {
            start.run();
        } catch (StartRefusedException e) {
            LOG.warn("{} does not start again yet: {}", id, e.getMessage());
        }
    }

    private void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        } catch (InterruptedException e) {
            isAwaited = false;
        }
    }

    boolean isAwaited() {
        return isAwaited;
    }

    /** The part runs, or is not to. */
    void end() {
        isAwaited = false;
    }
}
