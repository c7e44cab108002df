package io.quorate.core.cluster;

/**
 * Moments that all processes of a machine share: the multiples of a period on its monotonic clock.
 *
 * <p>What an idle process costs its machine depends on how often it wakes up. Whatever has to be done every second or
 * two is therefore done on a beat: everything due then needs only one wake-up, and messages between processes find
 * their receivers awake.
 */
public final class AlignedTicks {
    private AlignedTicks() {}

    /**
     * The time until the next moment, rounded up so that a timer does not fire too early.
     *
     * @param periodMillis the time between two moments, at least 1
     * @return 1 to {@code periodMillis}
     */
    public static long untilNextMillis(long monotonicNanos, long periodMillis) {
        long period = periodMillis * Now.NANOS_PER_MILLI;
        long left = period - Math.floorMod(monotonicNanos, period);
        return (left + Now.NANOS_PER_MILLI - 1) / Now.NANOS_PER_MILLI;
    }
}
