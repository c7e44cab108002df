package io.quorate.simulation.cluster;

import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.replica.state.Effect;

/** Syncs a worker's log one block at a time. A block contains the records appended before its write started. */
final class SimulatedLogWriter {
    private static final long MIN_SYNC_NANOS = 100_000;

    private final SimulatedWorker worker;
    private final SimulatedCluster cluster;
    private boolean syncing;

    SimulatedLogWriter(SimulatedWorker worker, SimulatedCluster cluster) {
        this.worker = worker;
        this.cluster = cluster;
    }

    void start() {
        syncing = false;
    }

    void persist(Effect.Persist persist) {
        LogRecord record = persist.record();
        if (worker.disk().holdsEntryOf(record)) {
            cluster.coverage().record(Coverage.RareEvent.ENTRY_REWRITTEN);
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
            long upTo = worker.disk().lastSequence();
            long maxNanos = worker.maxSyncMicros() * 1_000;
            long minNanos = cluster.profile().steady() ? maxNanos * 3 / 4 : MIN_SYNC_NANOS;
            worker.whileAlive(cluster.time.random().nextLong(minNanos, maxNanos), () -> written(upTo));
        }
    }

    private void written(long upTo) {
        worker.disk().syncLogTo(upTo);
        syncing = false;
        if (upTo < worker.disk().lastSequence()) {
            write();
        }
        worker.submit(running -> running.durable(upTo, worker.now()));
    }
}
