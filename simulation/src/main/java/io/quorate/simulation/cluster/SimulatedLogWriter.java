package io.quorate.simulation.cluster;

import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.replica.state.Effect;

/** Writes a worker's log to its disk, one block at a time: what was appended before a block began is in it. */
final class SimulatedLogWriter {
    private static final long LEAST_SYNC_NANOS = 100_000;

    private final SimulatedWorker worker;
    private final SimulatedCluster world;
    private boolean syncing;

    SimulatedLogWriter(SimulatedWorker worker, SimulatedCluster world) {
        this.worker = worker;
        this.world = world;
    }

    /** Begins with a start of the worker's process. */
    void begin() {
        syncing = false;
    }

    void persist(Effect.Persist persist) {
        LogRecord record = persist.record();
        if (worker.disk().holdsEntryOf(record)) {
            world.coverage().happened(Coverage.Happening.ENTRY_WRITTEN_AGAIN);
        }
        worker.disk().append(persist.sequence(), record);
        if (record instanceof LogRecord.EntryWritten(int partition, Entry entry)) {
            world.observer().entryWritten(partition, entry);
        }
        write();
    }

    private void write() {
        if (!syncing) {
            syncing = true;
            long upTo = worker.disk().lastSequence();
            long mostNanos = worker.longestSyncMicros() * 1_000;
            long leastNanos = world.conditions().steady() ? mostNanos * 3 / 4 : LEAST_SYNC_NANOS;
            worker.whileAlive(world.time.random().nextLong(leastNanos, mostNanos), () -> written(upTo));
        }
    }

    private void written(long upTo) {
        worker.disk().syncLogTo(upTo);
        syncing = false;
        if (upTo < worker.disk().lastSequence()) {
            write();
        }
        worker.act(running -> running.durable(upTo, worker.now()));
    }
}
