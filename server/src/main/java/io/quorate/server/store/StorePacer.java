package io.quorate.server.store;

import java.util.function.LongConsumer;

/**
 * Limits how fast the flushes and compactions of a lightly written store read and write, so that they leave the disk and
 * the cores to requests (ADR 76). There is no limit while they might fall behind, or while something waits for them.
 * Thread-safe.
 */
public final class StorePacer {
    /** Not larger, because RocksDB's limiter keeps the unused allowance of a period when its rate is lowered. */
    public static final long UNLIMITED = 2L << 30;

    /** About a sixth of a core. */
    static final long MIN_BYTES_PER_SECOND = 8L << 20;

    /** The addition during a flush, for which other work of the store waits. */
    static final long FLUSH_BYTES_PER_SECOND = 8L << 20;

    /** The backlog is read and written in twice this time. */
    private static final int BACKLOG_SECONDS = 60;

    /** The limit applies from this many reports of a light load in a row. */
    static final int LIGHT_REPORTS = 3;

    private final LongConsumer limiter;
    private long applied = UNLIMITED;
    private long compactionBytesPerSecond = MIN_BYTES_PER_SECOND;
    private int lightReports;
    private boolean isFlushing;
    private boolean isAwaited;
    private boolean isStopped;

    /** @param limiter receives the limit in bytes per second, which is initially {@link #UNLIMITED} */
    public StorePacer(LongConsumer limiter) {
        this.limiter = limiter;
    }

    /** Implements {@link io.quorate.core.port.KeyValueStore#pace}. */
    public synchronized void pace(boolean isLight) {
        lightReports = isLight ? Math.min(LIGHT_REPORTS, lightReports + 1) : 0;
        apply();
    }

    public synchronized void flushing() {
        isFlushing = true;
        apply();
    }

    /**
     * @param backlogBytes what compactions have yet to read
     * @param isBehind whether clearly more flushed files wait than start a compaction
     */
    public synchronized void flushed(long backlogBytes, boolean isBehind) {
        isFlushing = false;
        compactionBytesPerSecond =
                isBehind ? UNLIMITED : Math.max(MIN_BYTES_PER_SECOND, backlogBytes / BACKLOG_SECONDS);
        apply();
    }

    /** Lifts the limit for a compaction that frees space, or restores it. */
    public synchronized void awaited(boolean awaited) {
        isAwaited = awaited;
        apply();
    }

    /** Lifts the limit for good. The limiter is not called afterwards. */
    public synchronized void stop() {
        isStopped = true;
        apply();
    }

    private void apply() {
        long limit = isStopped || isAwaited || lightReports < LIGHT_REPORTS
                ? UNLIMITED
                : Math.min(UNLIMITED, compactionBytesPerSecond + (isFlushing ? FLUSH_BYTES_PER_SECOND : 0));
        if (limit != applied) {
            applied = limit;
            limiter.accept(limit);
        }
    }
}
