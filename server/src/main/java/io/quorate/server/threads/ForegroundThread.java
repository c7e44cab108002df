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

    /** So many requests end a sample early. If they took at most half of a sample, and kept the thread half busy, it is saturated. */
    static final long BURST_REQUESTS = 750;

    private static final AtomicLong PROCESS_SATURATED_UNTIL = new AtomicLong(System.nanoTime());

    private final AtomicLong saturatedUntilNanos;
    private long sampledNanos;
    private long sampledRunnableNanos;
    private long sampledRequests;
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
        adapt(0);
    }

    /** @param requests how many the thread has received so far */
    public void adapt(long requests) {
        if (!LinuxScheduler.STARTED_AS_BATCH) {
            return;
        }
        long nowNanos = System.nanoTime();
        // A sample reads a file, which is not worth it for a burst that has just been noticed.
        boolean mayBeBurst = requests - sampledRequests >= BURST_REQUESTS && !isSaturated(nowNanos + HOLD_NANOS / 2);
        if (nowNanos - sampledNanos >= SAMPLE_NANOS || mayBeBurst) {
            sampledRequests = requests;
            sample(nowNanos, LinuxScheduler.runnableNanos());
        }
        if (isSaturated(nowNanos) != isBatch) {
            isBatch = !isBatch;
            LinuxScheduler.set(
                    LinuxScheduler.THIS_THREAD, isBatch ? LinuxScheduler.Role.WAITS : LinuxScheduler.Role.PREEMPTS);
        }
    }

    void sample(long nowNanos, long runnableNanos) {
        long lengthNanos = nowNanos - sampledNanos;
        boolean isBurst = 2 * lengthNanos <= SAMPLE_NANOS && 2 * (runnableNanos - sampledRunnableNanos) > lengthNanos;
        boolean isBusy = 4 * (runnableNanos - sampledRunnableNanos) > 3 * lengthNanos;
        busySamples = Math.clamp(busySamples + (isBusy ? 1L : -1L), 0, SATURATED_SAMPLES);
        sampledNanos = nowNanos;
        sampledRunnableNanos = runnableNanos;
        if (isBurst || busySamples == SATURATED_SAMPLES) {
            saturatedUntilNanos.set(nowNanos + HOLD_NANOS);
        }
    }

    /** Whether any such thread of the process is. */
    boolean isSaturated(long nowNanos) {
        return nowNanos - saturatedUntilNanos.get() < 0;
    }
}
