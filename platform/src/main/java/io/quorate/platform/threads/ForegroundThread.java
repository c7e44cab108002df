package io.quorate.platform.threads;

import java.lang.management.ManagementFactory;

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

    /** A thread is starved if it has waited for a core during this fraction (1/n) of a sample. */
    private static final int STARVED_DIVISOR = 3;

    /** What the threads of a process have observed. */
    static final class Shared {
        private volatile long saturatedUntilNanos;
        private volatile long starvedUntilNanos;

        Shared(long nowNanos) {
            saturatedUntilNanos = nowNanos;
            starvedUntilNanos = nowNanos;
        }

        boolean isStarved(long nowNanos) {
            return nowNanos - starvedUntilNanos < 0;
        }
    }

    private static final Shared PROCESS = new Shared(System.nanoTime());

    private final Shared shared;
    private long sampledWaitedNanos;
    private long sampledNanos;
    private long sampledRunnableNanos;
    private long sampledRequests;
    private int busySamples;
    private boolean isBatch = true;

    public ForegroundThread() {
        this(PROCESS, System.nanoTime());
    }

    ForegroundThread(Shared shared, long nowNanos) {
        this.shared = shared;
        this.sampledNanos = nowNanos;
    }

    /** Whether any such thread of the process was starved in the last second. Thread-safe. */
    public static boolean isAnyStarved() {
        return PROCESS.isStarved(System.nanoTime());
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
            sample(
                    nowNanos,
                    ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime(),
                    LinuxScheduler.waitedNanos());
        }
        if (isSaturated(nowNanos) != isBatch) {
            isBatch = !isBatch;
            LinuxScheduler.set(isBatch ? LinuxScheduler.Role.WAITS : LinuxScheduler.Role.PREEMPTS);
        }
    }

    void sample(long nowNanos, long cpuNanos, long waitedNanos) {
        long lengthNanos = nowNanos - sampledNanos;
        if (STARVED_DIVISOR * (waitedNanos - sampledWaitedNanos) > lengthNanos) {
            shared.starvedUntilNanos = nowNanos + 2 * SAMPLE_NANOS;
        }
        sampledWaitedNanos = waitedNanos;
        long runnableNanos = cpuNanos + waitedNanos;
        boolean isBurst = 2 * lengthNanos <= SAMPLE_NANOS && 2 * (runnableNanos - sampledRunnableNanos) > lengthNanos;
        boolean isBusy = 4 * (runnableNanos - sampledRunnableNanos) > 3 * lengthNanos;
        busySamples = Math.clamp(busySamples + (isBusy ? 1L : -1L), 0, SATURATED_SAMPLES);
        sampledNanos = nowNanos;
        sampledRunnableNanos = runnableNanos;
        if (isBurst || busySamples == SATURATED_SAMPLES) {
            shared.saturatedUntilNanos = nowNanos + HOLD_NANOS;
        }
    }

    /** Whether any such thread of the process is. */
    boolean isSaturated(long nowNanos) {
        return nowNanos - shared.saturatedUntilNanos < 0;
    }
}
