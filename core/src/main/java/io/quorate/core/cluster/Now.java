package io.quorate.core.cluster;

/**
 * The time at which an input is handled. The caller reads the clocks once per input.
 *
 * @param monotonicNanos the monotonic clock, for timeouts and leases
 * @param wallMillis the wall clock in milliseconds since the Unix epoch, for log time
 */
public record Now(long monotonicNanos, long wallMillis) {
    public static final long NANOS_PER_MILLI = 1_000_000;

    /** Returns the wall clock minus the monotonic clock, which changes after a clock step or a suspend. */
    public long wallOffsetMillis() {
        return wallMillis - monotonicNanos / NANOS_PER_MILLI;
    }

    public boolean hasElapsed(long thenNanos, long millis) {
        return monotonicNanos - thenNanos >= millis * NANOS_PER_MILLI;
    }

    public long millisSince(long thenNanos) {
        return (monotonicNanos - thenNanos) / NANOS_PER_MILLI;
    }
}
