package io.quorate.storage.store;

import io.quorate.core.pacing.BackgroundJob;
import io.quorate.core.pacing.Pressure;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Applies the {@link Pressure} to the background jobs of one database (ADR 110). The limit on its flushes and compactions
 * rises as they fall behind. Thread-safe.
 */
public final class StorePacer {
    /** Not larger, because RocksDB's limiter keeps the unused allowance of a period when its rate is lowered. */
    public static final long UNLIMITED = 2L << 30;

    /** The usual rate of compactions, and that of a flush: about a sixth of a core each. */
    static final long BYTES_PER_SECOND = 8L << 20;

    /** A reduced rate doubles with each such number of late files, so that compactions cannot fall behind for good. */
    static final int FILES_PER_DOUBLING = 4;

    /** When requests have enough CPU time again, the rate grows by this fraction (1/n) each second. */
    private static final int RECOVERY_DIVISOR = 4;

    /** The backlog is read and written in twice this time. */
    private static final int BACKLOG_SECONDS = 60;

    /** The writer works this long between two pauses. */
    static final long SLICE_NANOS = 500_000;

    /** A step may have waited seconds for a flush. */
    private static final long MAX_STEP_NANOS = 50_000_000;

    private final LongConsumer limiter;
    private final AtomicInteger waiters = new AtomicInteger();
    private volatile Pressure pressure = Pressure.HEAVY;
    private long applied = UNLIMITED;
    private long backlogBytes;
    private int lateFiles;
    private long spareBytesPerSecond = UNLIMITED;
    private boolean isFlushing;
    private boolean isAwaited;
    private boolean isStopped;

    /** @param limiter receives the limit in bytes per second, which is initially {@link #UNLIMITED} */
    public StorePacer(LongConsumer limiter) {
        this.limiter = limiter;
    }

    /** Implements {@link io.quorate.core.port.KeyValueStore#pace}. */
    public synchronized void pace(Pressure current) {
        pressure = current;
        spareBytesPerSecond = switch (current) {
            case LIGHT -> Math.min(UNLIMITED, spareBytesPerSecond + spareBytesPerSecond / RECOVERY_DIVISOR);
            case STARVED -> BackgroundJob.COMPACTION.bytesPerSecond(current, BYTES_PER_SECOND);
            case HEAVY -> spareBytesPerSecond;
        };
        apply();
    }

    /** Returns the pause after a step of a job, under the current pressure. */
    public long pauseNanos(BackgroundJob job, long stepNanos) {
        return job.pauseNanos(pressure, stepNanos);
    }

    /** Runs a step of a scan that fills a cache, and pauses. An interrupt ends the pause. */
    public <T> T prewarm(Supplier<T> step) {
        long startNanos = System.nanoTime();
        T result = step.get();
        long stepNanos = Math.min(System.nanoTime() - startNanos, MAX_STEP_NANOS);
        LockSupport.parkNanos(pauseNanos(BackgroundJob.PREWARMING, stepNanos));
        return result;
    }

    /** Returns a view of the changes of a flush for one thread, which pauses now and then while it reads them. */
    public <T> List<T> paced(List<T> work) {
        return paced(work, System::nanoTime, LockSupport::parkNanos);
    }

    <T> List<T> paced(List<T> work, LongSupplier clock, LongConsumer sleep) {
        if (pressure == Pressure.HEAVY) {
            return work;
        }
        return new AbstractList<>() {
            private long resumedNanos = clock.getAsLong();

            @Override
            public T get(int index) {
                if (waiters.get() == 0 && clock.getAsLong() - resumedNanos >= SLICE_NANOS) {
                    sleep.accept(pauseNanos(BackgroundJob.FLUSH, SLICE_NANOS));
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
        this.backlogBytes = backlogBytes;
        this.lateFiles = lateFiles;
        isFlushing = false;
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
        double wanted = lateFiles > 0 ? UNLIMITED : Math.max(BYTES_PER_SECOND, backlogBytes / BACKLOG_SECONDS);
        double allowed = spareBytesPerSecond * Math.pow(2, (double) lateFiles / FILES_PER_DOUBLING);
        long limit = isStopped || isAwaited || pressure == Pressure.HEAVY
                ? UNLIMITED
                : (long) Math.min(UNLIMITED, Math.min(wanted, allowed) + (isFlushing ? BYTES_PER_SECOND : 0));
        if (limit != applied) {
            applied = limit;
            limiter.accept(limit);
        }
    }
}
