package io.quorate.core.replica.rules;

import io.quorate.core.cluster.Now;

/**
 * Detects divergence of the wall clock from the monotonic clock: the wall clock was set, or the machine was suspended.
 */
public final class ClockSteps {
    private static final long MAX_STEP_MILLIS = 50;

    private long wallOffsetMillis;
    private long lastNanos = Rules.NEVER;

    public ClockSteps(Now now) {
        this.wallOffsetMillis = now.wallOffsetMillis();
    }

    /** Whether the clocks diverged since the last call. */
    public boolean stepped(Now now) {
        long offset = now.wallOffsetMillis();
        boolean stepped = Math.abs(offset - wallOffsetMillis) > MAX_STEP_MILLIS;
        if (stepped) {
            lastNanos = now.monotonicNanos();
        }
        wallOffsetMillis = offset;
        return stepped;
    }

    /** Returns the monotonic time of the last detected step, or {@link Rules#NEVER}. */
    public long lastNanos() {
        return lastNanos;
    }
}
