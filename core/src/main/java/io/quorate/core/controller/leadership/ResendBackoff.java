package io.quorate.core.controller.leadership;

import io.quorate.core.cluster.Now;

/** When something that may have been lost is said again: sooner at first, later and later then. */
public final class ResendBackoff {
    /** Orders that have no effect are repeated after this time, twice it, four times it … */
    private static final long INITIAL_DELAY_MILLIS = 200;

    /** … and at last every time after this. */
    private static final long MAX_DELAY_MILLIS = 2_000;

    private long nextNanos = Long.MIN_VALUE;
    private long delayMillis = INITIAL_DELAY_MILLIS;

    /** Lets it be said at once, as something is different from before. */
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
