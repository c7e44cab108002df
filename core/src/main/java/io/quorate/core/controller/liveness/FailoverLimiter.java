package io.quorate.core.controller.liveness;

import io.quorate.core.cluster.Now;

/**
 * Lets leaderships be moved away from one worker on suspicion once in a while, all of them in one go.
 *
 * <p>That is for silence, which may come and go. A worker that refuses connections is gone, whatever it was suspected of
 * a moment before: its budget is as new.
 */
public final class FailoverLimiter {
    /** Leaderships are moved away from a worker on suspicion at most once in this time. */
    private static final long MIN_INTERVAL_MILLIS = 10_000;

    /** What is moved away within this time after the first counts as the same once. */
    private static final long BATCH_MILLIS = 2_000;

    private boolean spent;
    private long spentNanos;

    public boolean allows(Now now) {
        return !spent || !now.hasElapsed(spentNanos, BATCH_MILLIS) || now.hasElapsed(spentNanos, MIN_INTERVAL_MILLIS);
    }

    public void spend(Now now) {
        if (!spent || now.hasElapsed(spentNanos, MIN_INTERVAL_MILLIS)) {
            spent = true;
            spentNanos = now.monotonicNanos();
        }
    }

    void reset() {
        spent = false;
    }
}
