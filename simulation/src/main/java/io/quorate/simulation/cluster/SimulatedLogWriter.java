package io.quorate.simulation.cluster;

import io.quorate.core.cluster.Now;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.worker.WorkerCore;
import io.quorate.core.worker.health.HealthMonitor;
import io.quorate.simulation.machine.SimulatedDisk;
import io.quorate.simulation.machine.Timeline;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Syncs a worker's log one block at a time. A block contains the records appended before its write started. */
final class SimulatedLogWriter {
    private static final long MIN_SYNC_NANOS = 100_000;
    private static final long SICK_POLL_NANOS = 50_000_000;

    /** How often a record finds no room among those that the operating system holds. */
    private static final double FULL_PROBABILITY = 0.1;

    /** The worker whose log this is. */
    interface Host {
        SimulatedDisk disk();

        long maxSyncMicros();

        void whileAlive(long delayNanos, Runnable action);

        void submit(Consumer<WorkerCore> input);

        Now now();
    }

    private final Host worker;
    private final Timeline time;
    private final Coverage coverage;
    private final boolean isSteady;
    private final BiConsumer<Integer, Entry> onEntryWritten;
    private boolean syncing;
    private long startNanos;
    private long syncs;
    private long syncNanos;

    /** The records up to here survive the process, if the machine keeps running. */
    long writtenSequence;

    /** While the disk is sick, a sync ends only when it has taken this long. */
    long minSyncNanos;

    SimulatedLogWriter(
            Host worker,
            Timeline time,
            Coverage coverage,
            boolean isSteady,
            BiConsumer<Integer, Entry> onEntryWritten) {
        this.worker = worker;
        this.time = time;
        this.coverage = coverage;
        this.isSteady = isSteady;
        this.onEntryWritten = onEntryWritten;
    }

    void start() {
        syncing = false;
        syncs = 0;
        syncNanos = 0;
        writtenSequence = 0;
    }

    HealthMonitor.Syncs syncs() {
        return new HealthMonitor.Syncs(syncs, syncNanos, 0, syncing ? time.nanos() - startNanos : 0);
    }

    void persist(Effect.Persist persist) {
        LogRecord record = persist.record();
        if (worker.disk().holdsEntryOf(record)) {
            coverage.record(Coverage.RareEvent.ENTRY_REWRITTEN);
        }
        worker.disk().append(persist.sequence(), record);
        if (record instanceof LogRecord.EntryWritten(int partition, Entry entry)) {
            onEntryWritten.accept(partition, entry);
        }
        write();
    }

    /** Hands the records to the operating system if a relaxed database needs that. */
    void handOver(WorkerCore core) {
        long last = worker.disk().lastSequence();
        if (last > writtenSequence && core.awaitsWritten(last) && !time.chance(FULL_PROBABILITY)) {
            writtenSequence = last;
            worker.submit(running -> running.written(last, worker.now()));
        }
    }

    private void write() {
        if (!syncing) {
            syncing = true;
            startNanos = time.nanos();
            long upTo = worker.disk().lastSequence();
            long maxNanos = worker.maxSyncMicros() * 1_000;
            long minNanos = isSteady ? maxNanos * 3 / 4 : MIN_SYNC_NANOS;
            worker.whileAlive(time.random.nextLong(minNanos, maxNanos), () -> synced(upTo));
        }
    }

    private void synced(long upTo) {
        if (time.nanos() - startNanos < minSyncNanos) {
            worker.whileAlive(SICK_POLL_NANOS, () -> synced(upTo));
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
