package io.quorate.simulation.cluster;

import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.worker.health.HealthMonitor;
import io.quorate.simulation.machine.Timeline;

/** Syncs a worker's log one block at a time. A block contains the records appended before its write started. */
final class SimulatedLogWriter {
    private static final long MIN_SYNC_NANOS = 100_000;
    private static final long SICK_POLL_NANOS = 50_000_000;

    private final SimulatedWorker worker;
    private final Timeline time;
    private final SimulatedCluster cluster;
    private boolean syncing;
    private long startNanos;
    private long syncs;
    private long syncNanos;

    /** While the disk is sick, a sync ends only when it has taken this long. */
    long minSyncNanos;

    SimulatedLogWriter(SimulatedWorker worker, SimulatedCluster cluster) {
        this.worker = worker;
        this.cluster = cluster;
        this.time = cluster.time;
    }

    void start() {
        syncing = false;
        syncs = 0;
        syncNanos = 0;
    }

    HealthMonitor.Syncs syncs() {
        return new HealthMonitor.Syncs(syncs, syncNanos, 0, syncing ? time.nanos() - startNanos : 0);
    }

    void persist(Effect.Persist persist) {
        LogRecord record = persist.record();
        if (worker.disk().holdsEntryOf(record)) {
            cluster.coverage.record(Coverage.RareEvent.ENTRY_REWRITTEN);
        }
        worker.disk().append(persist.sequence(), record);
        if (record instanceof LogRecord.EntryWritten(int partition, Entry entry)) {
            cluster.observer().onEntryWritten(partition, entry);
        }
        write();
    }

    private void write() {
        if (!syncing) {
            syncing = true;
            startNanos = time.nanos();
            long upTo = worker.disk().lastSequence();
            long maxNanos = worker.maxSyncMicros() * 1_000;
            long minNanos = cluster.profile.steady() ? maxNanos * 3 / 4 : MIN_SYNC_NANOS;
            worker.whileAlive(time.random.nextLong(minNanos, maxNanos), () -> written(upTo));
        }
    }

    private void written(long upTo) {
        if (time.nanos() - startNanos < minSyncNanos) {
            worker.whileAlive(SICK_POLL_NANOS, () -> written(upTo));
            return;
        }
        syncs++;
        syncNanos += time.nanos() - startNanos;
        worker.disk().syncLogTo(upTo);
        syncing = false;
        if (upTo < worker.disk().lastSequence()) {
            write();
        }
        worker.submit(running -> running.durable(upTo, worker.now()));
    }
}
