package io.quorate.core.controller.liveness;

import io.quorate.core.cluster.Now;

/**
 * Rate-limits failovers away from a suspected worker to one batch per interval, to prevent flapping.
 *
 * <p>The limit applies to missed heartbeats, which may be transient. A refused connection is conclusive and resets it.
 */
public final class FailoverLimiter {
    private static final long MIN_INTERVAL_MILLIS = 10_000;

    /** Failovers within this time of the first belong to the same batch. */
    private static final long BATCH_MILLIS = 2_000;

    private boolean batchStarted;
    private long batchStartNanos;

    public boolean allows(Now now) {
        return !batchStarted
                || !now.hasElapsed(batchStartNanos, BATCH_MILLIS)
                || now.hasElapsed(batchStartNanos, MIN_INTERVAL_MILLIS);
    }

    public void recordFailover(Now now) {
        if (!batchStarted || now.hasElapsed(batchStartNanos, MIN_INTERVAL_MILLIS)) {
            batchStarted = true;
            batchStartNanos = now.monotonicNanos();
        }
    }

    void reset() {
        batchStarted = false;
    }
}
