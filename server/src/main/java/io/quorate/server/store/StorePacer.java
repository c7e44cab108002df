package io.quorate.server.store;

import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits how fast the flushes and compactions of a lightly written store read and write, so that they leave the disk and
 * the cores to requests (ADR 76, 90, 96). The limit rises as they fall behind, and there is none while something waits
 * for them. Thread-safe.
 */
public final class StorePacer {
    /** Not larger, because RocksDB's limiter keeps the unused allowance of a period when its rate is lowered. */
    public static final long UNLIMITED = 2L << 30;

    /** About a sixth of a core. */
    public static final long MIN_BYTES_PER_SECOND = 8L << 20;

    /** What compactions keep while requests are short of CPU time. */
    static final long STARVED_BYTES_PER_SECOND = 2L << 20;

    /** That doubles with each such number of late files, so that compactions cannot fall behind for good. */
    static final int FILES_PER_DOUBLING = 4;

    /** When requests have enough again, the limit grows by this fraction (1/n) with each report. */
    private static final int RECOVERY_DIVISOR = 4;

    /** The addition during a flush, for which other work of the store waits. */
    static final long FLUSH_BYTES_PER_SECOND = 8L << 20;

    /** The backlog is read and written in twice this time. */
    private static final int BACKLOG_SECONDS = 60;

    /** The limit applies from this many reports of a light load in a row. */
    static final int LIGHT_REPORTS = 3;

    /** The writer works this long between two pauses, and so takes a fifth of a core. */
    static final long SLICE_NANOS = 500_000;

    static final long PAUSE_NANOS = 4 * SLICE_NANOS;

    private final LongConsumer limiter;
    private final BooleanSupplier isStarved;
    private final AtomicInteger waiters = new AtomicInteger();
    private volatile long applied = UNLIMITED;
    private long compactionBytesPerSecond = MIN_BYTES_PER_SECOND;
    private long spareBytesPerSecond = UNLIMITED;
    private long guaranteedBytesPerSecond = STARVED_BYTES_PER_SECOND;
    private int lightReports;
    private boolean isFlushing;
    private boolean isAwaited;
    private boolean isStopped;

    /**
     * @param limiter receives the limit in bytes per second, which is initially {@link #UNLIMITED}
     * @param isStarved whether requests are short of CPU time
     */
    public StorePacer(LongConsumer limiter, BooleanSupplier isStarved) {
        this.isStarved = isStarved;
        this.limiter = limiter;
    }

    /** Implements {@link io.quorate.core.port.KeyValueStore#pace}. */
    public synchronized void pace(boolean isLight) {
        lightReports = isLight ? Math.min(LIGHT_REPORTS, lightReports + 1) : 0;
        if (isLight) {
            long next = isStarved.getAsBoolean()
                    ? Math.min(spareBytesPerSecond, MIN_BYTES_PER_SECOND) / 2
                    : spareBytesPerSecond + spareBytesPerSecond / RECOVERY_DIVISOR;
            spareBytesPerSecond = Math.clamp(next, STARVED_BYTES_PER_SECOND, UNLIMITED);
        }
        apply();
    }

    /** Returns a view for one thread, which pauses now and then while it reads the view, as long as there is a limit. */
    public <T> List<T> paced(List<T> work) {
        return paced(work, System::nanoTime, LockSupport::parkNanos);
    }

    <T> List<T> paced(List<T> work, LongSupplier clock, LongConsumer sleep) {
        if (applied == UNLIMITED) {
            return work;
        }
        return new AbstractList<>() {
            private long resumedNanos = clock.getAsLong();

            @Override
            public T get(int index) {
                if (applied != UNLIMITED && waiters.get() == 0 && clock.getAsLong() - resumedNanos >= SLICE_NANOS) {
                    sleep.accept(PAUSE_NANOS);
                    resumedNanos = clock.getAsLong();
                }
                return work.get(index);
            }

            @Override
            public int size() {
                return work.size();
            }
        };
    }

    /** Runs a call that may have to wait for the reader of a {@link #paced} list. */
    public <T> T withoutPauses(Supplier<T> call) {
        waiters.incrementAndGet();
        try {
            return call.get();
        } finally {
            waiters.decrementAndGet();
        }
    }

    public synchronized void flushing() {
        isFlushing = true;
        apply();
    }

    /**
     * @param backlogBytes what compactions have yet to read
     * @param lateFiles the flushed files beyond those that usually wait for a compaction
     */
    public synchronized void flushed(long backlogBytes, int lateFiles) {
        guaranteedBytesPerSecond =
                (long) (STARVED_BYTES_PER_SECOND * Math.pow(2, (double) lateFiles / FILES_PER_DOUBLING));
        isFlushing = false;
        compactionBytesPerSecond =
                lateFiles > 0 ? UNLIMITED : Math.max(MIN_BYTES_PER_SECOND, backlogBytes / BACKLOG_SECONDS);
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
        long compactions = Math.min(compactionBytesPerSecond, Math.max(spareBytesPerSecond, guaranteedBytesPerSecond));
        long limit = isStopped || isAwaited || lightReports < LIGHT_REPORTS
                ? UNLIMITED
                : Math.min(UNLIMITED, compactions + (isFlushing ? FLUSH_BYTES_PER_SECOND : 0));
        if (limit != applied) {
            applied = limit;
            limiter.accept(limit);
        }
    }
}
