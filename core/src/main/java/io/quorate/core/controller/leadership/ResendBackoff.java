package io.quorate.core.controller.leadership;

import io.quorate.core.cluster.Now;

/** Exponential backoff for resending directives. */
public final class ResendBackoff {
    private static final long INITIAL_DELAY_MILLIS = 200;

    private static final long MAX_DELAY_MILLIS = 2_000;

    private long nextNanos = Long.MIN_VALUE;
    private long delayMillis = INITIAL_DELAY_MILLIS;

    public void reset() {
        nextNanos = Long.MIN_VALUE;
        delayMillis = INITIAL_DELAY_MILLIS;
    }

    public boolean due(Now now) {
        return nextNanos == Long.MIN_VALUE || now.monotonicNanos() - nextNanos >= 0;
    }

    public void sent(Now now) {
        nextNanos = now.monotonicNanos() + delayMillis * Now.NANOS_PER_MILLI;
        delayMillis = Math.min(2 * delayMillis, MAX_DELAY_MILLIS);
    }
}
