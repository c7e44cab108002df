package io.quorate.server.backup;

import java.util.concurrent.TimeUnit;

/**
 * Adapts the read rate of a worker's full backups to the latency of its log writes, which every client write waits for.
 *
 * <p>The pacer learns the usual worst latency of a window while no backup is read. During a backup, a window with a much
 * higher one reduces the rate, and any other raises it, as in TCP's congestion control. Thread-safe.
 */
public final class BackupPacer {
    /** A backup must finish even if the clients never let up. */
    static final long MIN_BYTES_PER_SECOND = 2L << 20;

    static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Files are still being synced and uploaded for a while after the last read. */
    private static final long AFTERMATH_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A shorter time without a durable write may be a stall. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Latencies below this are never a reason to slow down. */
    private static final long TOLERATED_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final double TOLERATED_FACTOR = 1.5;
    private static final double DECREASE = 0.5;
    private static final double INCREASE = 1.05;

    /** The weight of a window in the moving average of the usual latency. */
    private static final double WEIGHT = 0.1;

    private long windowStartNanos;
    private long lastReadNanos;
    private long lastWriteNanos;

    /** The worst latency in the current window; 0 if nothing was written. */
    private long worstNanos;

    private double usualNanos;
    private double bytesPerSecond = MIN_BYTES_PER_SECOND;
    private long limit = MIN_BYTES_PER_SECOND;

    public BackupPacer(long nowNanos) {
        windowStartNanos = nowNanos;
        lastReadNanos = nowNanos - AFTERMATH_NANOS;
        lastWriteNanos = nowNanos - IDLE_NANOS;
    }

    /** Records how long a write to the log took to become durable. */
    public synchronized void observe(long latencyNanos, long nowNanos) {
        endWindow(nowNanos);
        worstNanos = Math.max(worstNanos, latencyNanos);
        lastWriteNanos = nowNanos;
    }

    /** Returns the rate at which the backup may read now: the whole limit if clients write nothing. */
    public synchronized long bytesPerSecond(long maxBytesPerSecond, long nowNanos) {
        limit = maxBytesPerSecond;
        endWindow(nowNanos);
        lastReadNanos = nowNanos;
        return Math.min(limit, (long) bytesPerSecond);
    }

    private void endWindow(long nowNanos) {
        if (nowNanos - windowStartNanos < WINDOW_NANOS) {
            return;
        }
        if (worstNanos == 0) {
            bytesPerSecond = nowNanos - lastWriteNanos >= IDLE_NANOS ? limit : bytesPerSecond;
        } else if (nowNanos - lastReadNanos >= AFTERMATH_NANOS) {
            usualNanos += WEIGHT * (worstNanos - usualNanos);
            bytesPerSecond = MIN_BYTES_PER_SECOND;
        } else {
            boolean isSlow = worstNanos > Math.max((double) TOLERATED_NANOS, TOLERATED_FACTOR * usualNanos);
            bytesPerSecond = Math.max(
                    MIN_BYTES_PER_SECOND, Math.min((double) limit, bytesPerSecond * (isSlow ? DECREASE : INCREASE)));
        }
        windowStartNanos = nowNanos;
        worstNanos = 0;
    }
}
