package io.quorate.client.routing;

/**
 * When the map is fetched again: one fetch at a time, the next one not before a pause that doubles from {@link
 * #FIRST_PAUSE_NANOS} to {@link #MAX_PAUSE_NANOS} while fetches bring nothing new.
 *
 * <p>Thread-safe.
 */
final class RefreshThrottle {
    static final long FIRST_PAUSE_NANOS = 50_000_000;
    static final long MAX_PAUSE_NANOS = 1_000_000_000;

    private boolean inFlight;
    private boolean hasRun;
    private long notBeforeNanos;
    private long pauseNanos = FIRST_PAUSE_NANOS;

    /** Whether the caller is the one to fetch now; it calls {@link #finished} afterwards, whatever came of it. */
    synchronized boolean tryStart(long nowNanos) {
        if (inFlight || (hasRun && nowNanos - notBeforeNanos < 0)) {
            return false;
        }
        inFlight = true;
        return true;
    }

    /** Records that a fetch is over. */
    synchronized void finished(long nowNanos, boolean changed) {
        inFlight = false;
        hasRun = true;
        pauseNanos = changed ? FIRST_PAUSE_NANOS : Math.min(MAX_PAUSE_NANOS, pauseNanos * 2);
        notBeforeNanos = nowNanos + pauseNanos;
    }
}
