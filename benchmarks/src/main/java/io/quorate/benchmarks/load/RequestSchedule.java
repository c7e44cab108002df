package io.quorate.benchmarks.load;

/**
 * Schedules requests.
 *
 * <p>In a closed loop, a request is sent when a connection is free. In an open loop, each request has a scheduled time
 * from which its latency is measured, so a server stall counts against every request that was due during it. This
 * avoids coordinated omission. Not thread-safe.
 */
final class RequestSchedule {
    private static final double NANOS_PER_SECOND = 1e9;

    private final double perSecond;
    private final long startNanos;
    private long sent;

    /**
     * @param perSecond 0 for a closed loop
     */
    RequestSchedule(double perSecond, long startNanos) {
        this.perSecond = perSecond;
        this.startNanos = startNanos;
    }

    boolean isOpenLoop() {
        return perSecond > 0;
    }

    boolean isDue(long nowNanos) {
        return !isOpenLoop() || nowNanos - dueNanos() >= 0;
    }

    /** Consumes the next request and returns the time from which its latency is measured. */
    long take(long nowNanos) {
        long due = isOpenLoop() ? dueNanos() : nowNanos;
        sent++;
        return due;
    }

    private long dueNanos() {
        return startNanos + (long) (sent / perSecond * NANOS_PER_SECOND);
    }
}
