package io.quorate.core.cluster;

/**
 * Aligns periodic timers to multiples of their period on the monotonic clock, which all processes of a machine share.
 *
 * <p>The CPU cost of an idle process depends on how often it wakes up. With aligned timers, all periodic work needs a
 * single wake-up, and messages between processes arrive while the receiver is awake.
 */
public final class AlignedTicks {
    private AlignedTicks() {}

    /**
     * Returns the time until the next tick, from 1 to {@code periodMillis}, rounded up so that no timer fires early.
     */
    public static long untilNextMillis(long monotonicNanos, long periodMillis) {
        long period = periodMillis * Now.NANOS_PER_MILLI;
        long left = period - Math.floorMod(monotonicNanos, period);
        return (left + Now.NANOS_PER_MILLI - 1) / Now.NANOS_PER_MILLI;
    }
}
