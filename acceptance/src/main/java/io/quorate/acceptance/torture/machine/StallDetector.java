package io.quorate.acceptance.torture.machine;

import io.quorate.acceptance.harness.ClientThreads;
import java.util.concurrent.TimeUnit;

/** Detects scheduling stalls of this process, which indicate that the cluster was stalled too. */
public final class StallDetector implements AutoCloseable {
    private static final long STEP_MILLIS = 20;

    private final ClientThreads watcher =
            new ClientThreads(Thread.ofPlatform().daemon().name("stall-detector"));
    private long lastNanos = System.nanoTime();
    private volatile long longestNanos;

    public StallDetector() {
        watcher.repeat(STEP_MILLIS, () -> {
            long nowNanos = System.nanoTime();
            longestNanos = Math.max(longestNanos, nowNanos - lastNanos - TimeUnit.MILLISECONDS.toNanos(STEP_MILLIS));
            lastNanos = nowNanos;
        });
    }

    /** Returns the longest wake-up delay so far. */
    public long longestPauseMillis() {
        return TimeUnit.NANOSECONDS.toMillis(longestNanos);
    }

    @Override
    public void close() {
        watcher.close();
    }
}
