package io.quorate.core.replica.resource;

import io.quorate.core.replica.state.WorkerLog;

/** Whether a worker's disk and memory have room for more writes. */
public final class Backpressure {
    public enum MemoryHeadroom {
        /** The worker accepts everything. */
        SUFFICIENT,
        /** The same, but large writes pause, so that the remaining memory is left to other clients. */
        REDUCED,
        /** The worker accepts entries of other leaders, but no client writes. */
        LOW,
        /** The worker accepts neither. */
        NONE
    }

    private final WorkerLog log;
    private final long maxBacklogBytes;
    private DiskSpace diskSpace = DiskSpace.SUFFICIENT;
    private boolean logFull;
    private MemoryHeadroom headroom = MemoryHeadroom.SUFFICIENT;
    private int flushPercent;
    private int compactionPercent;
    private long throttledWrites;

    Backpressure(WorkerLog log, long maxBacklogBytes) {
        this.log = log;
        this.maxBacklogBytes = maxBacklogBytes;
    }

    /** @param isLogFull the shared log is too long, so client writes are rejected until it is truncated */
    public void disk(DiskSpace space, boolean isLogFull) {
        diskSpace = space;
        logFull = isLogFull;
    }

    public void headroom(MemoryHeadroom left) {
        headroom = left;
    }

    public void flushBacklog(int percent) {
        flushPercent = percent;
    }

    /** Records the store's {@link io.quorate.core.port.KeyValueStore#compactionBacklog}. */
    public void compactionBacklog(int percent) {
        compactionPercent = percent;
    }

    /** How far the store is behind: 0 while it keeps up, and 100 when writes have to stop. */
    public int backlogPercent() {
        return Math.max(flushPercent, compactionPercent);
    }

    public void countThrottled() {
        throttledWrites++;
    }

    public long throttledWrites() {
        return throttledWrites;
    }

    public DiskSpace diskSpace() {
        return diskSpace;
    }

    /** Whether the shared log or the disk backlog is too large to accept client writes. */
    public boolean logIsFull() {
        return logFull || log.backlogBytes() > 2 * maxBacklogBytes;
    }

    /** Whether the disk backlog is so large that appends from other leaders should be dropped. */
    public boolean diskIsBehind() {
        return log.backlogBytes() > maxBacklogBytes;
    }

    /** Whether client writes would need the memory that is reserved for other leaders' entries. */
    public boolean memoryIsLow() {
        return headroom == MemoryHeadroom.LOW || headroom == MemoryHeadroom.NONE;
    }

    /** Whether any writes wait, or are rejected, until more has been flushed or committed. */
    public boolean memoryIsReduced() {
        return headroom != MemoryHeadroom.SUFFICIENT;
    }

    /** Whether appends from other leaders are dropped because the disk is behind or memory is exhausted. */
    public boolean dropsAppends() {
        return diskIsBehind() || headroom == MemoryHeadroom.NONE;
    }
}
