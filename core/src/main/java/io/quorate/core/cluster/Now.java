package io.quorate.core.cluster;

/**
 * The time at which an input is handled. The caller reads the clocks once for each input.
 *
 * @param monotonicNanos the process's monotonic clock, for time-outs and leases
 * @param wallMillis the wall clock, milliseconds since 1970, for log time
 */
public record Now(long monotonicNanos, long wallMillis) {
    /** Nanoseconds in a millisecond. */
    public static final long NANOS_PER_MILLI = 1_000_000;

    /**
     * How far the wall clock is ahead of the monotonic one. It changes when a clock is set or the machine was
     * suspended.
     */
    public long wallOffsetMillis() {
        return wallMillis - monotonicNanos / NANOS_PER_MILLI;
    }

    /** Whether that many milliseconds have passed since then. */
    public boolean hasElapsed(long thenNanos, long millis) {
        return monotonicNanos - thenNanos >= millis * NANOS_PER_MILLI;
    }

    /** Whole milliseconds since then. */
    public long millisSince(long thenNanos) {
        return (monotonicNanos - thenNanos) / NANOS_PER_MILLI;
    }
}
