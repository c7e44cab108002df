package io.quorate.acceptance.torture.machine;

import io.quorate.platform.threads.Pause;
import java.util.concurrent.TimeUnit;

/** Detects scheduling stalls of this process, which indicate that the cluster was stalled too. */
public final class StallDetector implements AutoCloseable {
    private static final long STEP_MILLIS = 20;

    private final Thread thread = new Thread(this::watch, "stall-detector");
    private volatile long longestNanos;

    private StallDetector() {
        thread.setDaemon(true);
    }

    public static StallDetector start() {
        StallDetector detector = new StallDetector();
        detector.thread.start();
        return detector;
    }

    private void watch() {
        long lastNanos = System.nanoTime();
        while (Pause.millis(STEP_MILLIS)) {
            long nowNanos = System.nanoTime();
            longestNanos = Math.max(longestNanos, nowNanos - lastNanos - TimeUnit.MILLISECONDS.toNanos(STEP_MILLIS));
            lastNanos = nowNanos;
        }
    }

    /** Returns the longest wake-up delay so far. */
    public long longestPauseMillis() {
        return TimeUnit.NANOSECONDS.toMillis(longestNanos);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
