package io.quorate.core.cluster;

/**
 * The wall clock of a process with its steps removed.
 *
 * <p>It follows the wall clock while that is slewed, so that it does not drift away from other nodes. When the wall
 * clock moves by more than {@link #TOLERANCE_MILLIS} against the monotonic clock between two readings, it follows the
 * monotonic clock instead. A suspended machine looks like a step forward. Not thread-safe.
 */
public final class SteadyClock {
    /** Differences between clocks up to this size are ignored. */
    public static final long TOLERANCE_MILLIS = 1_000;

    private boolean started;
    private long wallOffsetMillis;
    private long steppedMillis;

    /** Takes a reading. Returns the step since the previous one, positive if forward, or 0 if there was none. */
    public long read(Now now) {
        long step = started ? now.wallOffsetMillis() - wallOffsetMillis : 0;
        started = true;
        wallOffsetMillis = now.wallOffsetMillis();
        if (Math.abs(step) <= TOLERANCE_MILLIS) {
            return 0;
        }
        // A step that is undone leaves no remainder.
        steppedMillis = Math.abs(steppedMillis + step) <= TOLERANCE_MILLIS ? 0 : steppedMillis + step;
        return step;
    }

    /** The sum of all steps since the first reading: how far the wall clock is ahead of this clock. */
    public long steppedMillis() {
        return steppedMillis;
    }
}
