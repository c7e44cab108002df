package io.quorate.node.snapshot;

import io.quorate.api.Problem;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** What one save may take of the disk and of the time. It ends the save by an exception. Thread-safe. */
final class SaveLimits {
    private static final long POLL_MILLIS = 50;

    /** A worker that has stopped never replies. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(60);

    private static final Duration BURST = Duration.ofMillis(50);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

    /** A paced save works during a quarter of the time. */
    private static final int PAUSE_FACTOR = 3;

    private final Supplier<Optional<String>> cancellation;
    private final LongSupplier spareBytes;
    private final boolean isPaced;
    private long burstStartNanos = System.nanoTime();

    /**
     * @param cancellation returns why the save must end now
     * @param spareBytes returns the free space that the node does not need itself
     */
    SaveLimits(Supplier<Optional<String>> cancellation, LongSupplier spareBytes, boolean isPaced) {
        this.cancellation = cancellation;
        this.spareBytes = spareBytes;
        this.isPaced = isPaced;
    }

    /** @param unwrittenBytes what has been read, and has yet to be written */
    synchronized void beforeRead(long unwrittenBytes) throws RequestFailedException {
        long workedNanos = System.nanoTime() - burstStartNanos;
        if (isPaced && workedNanos > BURST.toNanos()) {
            long endNanos = System.nanoTime() + Math.min(PAUSE_FACTOR * workedNanos, MAX_PAUSE.toNanos());
            while (System.nanoTime() - endNanos < 0 && Pause.millis(POLL_MILLIS)) {
                checkCancellation();
            }
            burstStartNanos = System.nanoTime();
        }
        checkCancellation();
        if (spareBytes.getAsLong() <= unwrittenBytes) {
            throw RequestFailedException.notApplied(
                    Problem.DISK_FULL,
                    "the file would leave too little disk space for writes (DISK_RESERVE). Free some space");
        }
    }

    void checkCancellation() throws RequestFailedException {
        Optional<String> reason = cancellation.get();
        if (reason.isPresent()) {
            throw RequestFailedException.notApplied(Problem.DEADLINE, reason.get());
        }
    }

    <T> T await(CompletableFuture<T> reply) throws RequestFailedException {
        for (long polls = 0; polls < MAX_WAIT.toMillis() / POLL_MILLIS; polls++) {
            try {
                return reply.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException pending) {
                checkCancellation();
            } catch (InterruptedException | ExecutionException ended) {
                break;
            }
        }
        throw RequestFailedException.notApplied(Problem.NOT_READY, "the node's worker does not respond");
    }
}
