package io.quorate.server.threads;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Chooses the scheduling class of a thread that requests wait for. At a moderate load, it preempts background
 * work when it wakes up. While any such thread of the process is saturated, all let the running threads finish, which
 * makes their batches larger. Confined to its thread.
 */
public final class ForegroundThread {

    static final long SAMPLE_NANOS = 500_000_000;

    /**
     * A sample counts up if the thread ran or waited for a core during three quarters of it, and otherwise down, because
     * flushes interrupt a full load. From this count on, the thread is saturated. A large command does not reach it.
     */
    static final int SATURATED_SAMPLES = 4;

    static final long HOLD_NANOS = 4 * SAMPLE_NANOS;

    private static final AtomicLong PROCESS_SATURATED_UNTIL = new AtomicLong(System.nanoTime());

    private final AtomicLong saturatedUntilNanos;
    private long sampledNanos;
    private long sampledRunnableNanos;
    private int busySamples;
    private boolean isBatch = true;

    public ForegroundThread() {
        this(PROCESS_SATURATED_UNTIL, System.nanoTime());
    }

    ForegroundThread(AtomicLong saturatedUntilNanos, long nowNanos) {
        this.saturatedUntilNanos = saturatedUntilNanos;
        this.sampledNanos = nowNanos;
    }

    /** The thread calls this after each step of its work. */
    public void adapt() {
        long nowNanos = System.nanoTime();
        if (nowNanos - sampledNanos >= SAMPLE_NANOS
                && LinuxScheduler.STARTED_AS_BATCH
                && isSaturated(nowNanos, LinuxScheduler.runnableNanos()) != isBatch) {
            isBatch = !isBatch;
            LinuxScheduler.setBatch(isBatch);
        }
    }

    /** Takes a sample, and returns whether the process is saturated. */
    boolean isSaturated(long nowNanos, long runnableNanos) {
        boolean isBusy = 4 * (runnableNanos - sampledRunnableNanos) > 3 * (nowNanos - sampledNanos);
        busySamples = Math.clamp(busySamples + (isBusy ? 1L : -1L), 0, SATURATED_SAMPLES);
        sampledNanos = nowNanos;
        sampledRunnableNanos = runnableNanos;
        if (busySamples == SATURATED_SAMPLES) {
            saturatedUntilNanos.set(nowNanos + HOLD_NANOS);
        }
        return nowNanos - saturatedUntilNanos.get() < 0;
    }
}
