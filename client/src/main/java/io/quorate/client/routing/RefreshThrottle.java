package io.quorate.client.routing;

/**
 * Throttles refreshes of the partition map: one at a time, with a pause that doubles from {@link #FIRST_PAUSE_NANOS} to
 * {@link #MAX_PAUSE_NANOS} while the map is unchanged. Thread-safe.
 */
final class RefreshThrottle {
    static final long FIRST_PAUSE_NANOS = 50_000_000;
    static final long MAX_PAUSE_NANOS = 1_000_000_000;

    private boolean inFlight;
    private boolean hasRun;
    private long notBeforeNanos;
    private long pauseNanos = FIRST_PAUSE_NANOS;

    /** Returns whether the caller may refresh now. If so, it must call {@link #finished} afterwards. */
    synchronized boolean tryStart(long nowNanos) {
        if (inFlight || (hasRun && nowNanos - notBeforeNanos < 0)) {
            return false;
        }
        inFlight = true;
        return true;
    }

    synchronized void finished(long nowNanos, boolean changed) {
        inFlight = false;
        hasRun = true;
        pauseNanos = changed ? FIRST_PAUSE_NANOS : Math.min(MAX_PAUSE_NANOS, pauseNanos * 2);
        notBeforeNanos = nowNanos + pauseNanos;
    }
}
