package io.quorate.simulation.cluster;

import io.quorate.core.cluster.Now;

/** What a worker looks at once in a while: how full its disk is, and how long its log has become. */
final class SimulatedMaintenance {
    private static final long CHECK_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    /** With more records than this in its log a worker takes no writes; with half as many it begins a checkpoint. */
    private static final int MAX_RECORDS = 400;

    private final SimulatedWorker worker;
    private final SimulatedCluster cluster;
    private boolean diskIsFull;
    private boolean diskWasFull;

    SimulatedMaintenance(SimulatedWorker worker, SimulatedCluster cluster) {
        this.worker = worker;
        this.cluster = cluster;
    }

    /** Begins with a start of the worker's process. */
    void start() {
        reportDiskState();
        schedule();
    }

    boolean diskIsFull() {
        return diskIsFull;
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
            schedule();
        });
    }

    private void reportDiskState() {
        boolean low = diskIsFull || (diskWasFull && cluster.hasBug(InjectedBug.FULL_FOR_GOOD));
        boolean logIsFull = worker.disk().logRecords() > MAX_RECORDS;
        worker.submit(core -> core.disk(low, logIsFull));
    }
}
