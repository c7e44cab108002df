package io.quorate.simulation.cluster;

import io.quorate.core.cluster.Now;
import io.quorate.core.replica.resource.DiskSpace;
import io.quorate.core.worker.WorkerCore;

/** A worker's periodic checks of free disk space, log size and memory. */
final class SimulatedMaintenance {
    private static final long CHECK_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    /** Above this many log records a worker rejects writes. Above half as many it starts a checkpoint. */
    private static final int MAX_RECORDS = 400;

    /** Memory is short at one in this many checks, so that cached tables are evicted and their arrays reused. */
    private static final int CHECKS_PER_EVICTION = 3;

    /** The memory for tables while the disk is slow, which a few writes fill, and otherwise. */
    private static final long SCARCE_BYTES = 32 << 10;

    private static final long AMPLE_BYTES = 1 << 30;

    private final SimulatedWorker worker;
    private final SimulatedCluster cluster;
    private boolean diskIsFull;
    private boolean diskWasFull;
    private boolean isLogFull;
    private boolean wasBehind;
    private int checks;

    SimulatedMaintenance(SimulatedWorker worker, SimulatedCluster cluster) {
        this.worker = worker;
        this.cluster = cluster;
    }

    void start() {
        reportDiskState();
        schedule();
    }

    boolean diskIsFull() {
        return diskIsFull;
    }

    boolean isLogFull() {
        return isLogFull;
    }

    void fullDisk(boolean full) {
        diskIsFull = full;
        diskWasFull |= full;
        reportDiskState();
    }

    private void schedule() {
        worker.whileAlive(CHECK_NANOS, () -> {
            reportDiskState();
            if (worker.disk().logRecords() > MAX_RECORDS / 2) {
                worker.submit(core -> core.checkpoint(worker.now()));
            }
            if (++checks % CHECKS_PER_EVICTION == 0) {
                worker.submit(core -> core.memory.evict(1));
            }
            if (cluster.has(Feature.WRITE_THROTTLE) && (worker.diskIsSlow() || wasBehind)) {
                worker.submit(this::reportBacklog);
            }
            schedule();
        });
    }

    /** The store of a slow disk falls behind, so that writes are throttled and memory runs out. */
    private void reportBacklog(WorkerCore core) {
        boolean isBehind = worker.diskIsSlow();
        core.backpressure().compactionBacklog(isBehind ? 100 : 0);
        if (core.memory.limit(isBehind ? SCARCE_BYTES : AMPLE_BYTES).throttledWrites() > 0) {
            cluster.coverage.record(Coverage.RareEvent.WRITE_THROTTLED);
            cluster.coverage.used(Feature.WRITE_THROTTLE);
        }
        if (core.backpressure().memoryIsReduced()) {
            cluster.coverage.record(Coverage.RareEvent.MEMORY_REDUCED);
            cluster.coverage.used(Feature.WRITE_THROTTLE);
            core.checkpoint(worker.now());
        }
        wasBehind = isBehind || core.backpressure().memoryIsReduced();
    }

    private void reportDiskState() {
        boolean low = diskIsFull || (diskWasFull && cluster.hasBug(InjectedBug.FULL_FOR_GOOD));
        boolean logIsFull = worker.disk().logRecords() > MAX_RECORDS;
        isLogFull = logIsFull;
        worker.submit(core -> core.backpressure().disk(low ? DiskSpace.LOW : DiskSpace.SUFFICIENT, logIsFull));
    }
}
