package io.quorate.core.replica.state;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.replica.rules.WorkerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Crash recovery: rebuilds a worker's replicas from the store, then replays the shared log. TLA+ action {@code Crash}.
 *
 * <p>An entry with a different term replaces the one at its index and truncates the rest. An entry that does not
 * continue the log predates a snapshot or a truncation, and is skipped.
 *
 * <p>Entries that the store has applied are not applied again, but the most recent ones are retained so that lagging
 * peers and watches can resume after the restart.
 */
public final class Recovery {
    private final Map<Integer, ReplicaBuilder> replicas = new TreeMap<>();

    private record Read(Entry entry, long sequence) {}

    private static final class ReplicaBuilder {
        int generation;
        boolean present;
        long term;
        LogPosition applied = LogPosition.START;
        long logTimeMillis;
        ClockOffset clockOffset = ClockOffset.NONE;
        int idempotencyRecords;
        long commitIndex;
        final List<Read> entries = new ArrayList<>();

        /** The most recent applied entries that the shared log still has without a gap. */
        ReplicaLog retained = new ReplicaLog(LogPosition.START);

        void restart(int newGeneration, LogPosition base) {
            generation = newGeneration;
            applied = base;
            entries.clear();
            commitIndex = base.index();
        }

        void retain(Entry entry, long sequence) {
            long index = entry.index();
            if (retained.termAt(index) == entry.term()) {
                return;
            }
            LogPosition previous = new LogPosition(entry.previousTerm(), index - 1);
            if (!retained.last().equals(previous)) {
                retained = new ReplicaLog(previous);
            }
            retained.append(entry, sequence);
            retained.trim(index, WorkerSettings.STANDARD.retainedBytes());
            retained.pack(index);
        }

        /** Returns the log to which the unapplied entries are appended. */
        ReplicaLog appliedLog() {
            boolean complete =
                    retained.holds(applied.index()) && retained.last().equals(applied);
            return complete ? retained : new ReplicaLog(applied);
        }
    }

    /** Adds a replica's metadata from the store; called before any record is read. */
    public void stored(ReplicaMeta meta) {
        ReplicaBuilder builder = of(meta.partition());
        builder.generation = meta.generation();
        builder.present = meta.present();
        builder.term = meta.term();
        builder.applied = meta.applied();
        builder.logTimeMillis = meta.logTimeMillis();
        builder.clockOffset = meta.clockOffset();
        builder.idempotencyRecords = meta.idempotencyRecords();
        builder.commitIndex = meta.applied().index();
    }

    /** Replays the next record of the shared log. */
    public void read(long sequence, LogRecord record) {
        ReplicaBuilder builder = of(record.partition());
        switch (record) {
            case LogRecord.EntryWritten written -> entry(builder, sequence, written.entry());
            case LogRecord.TermRaised raised -> builder.term = Math.max(builder.term, raised.term());
            case LogRecord.ReplicaCreated created -> {
                builder.term = Math.max(builder.term, created.term());
                if (created.generation() > builder.generation || !builder.present) {
                    created(builder, created);
                }
            }
            case LogRecord.ReplicaDropped dropped -> {
                builder.term = Math.max(builder.term, dropped.term());
                if (dropped.generation() >= builder.generation) {
                    builder.restart(dropped.generation(), LogPosition.START);
                    builder.present = false;
                }
            }
            case LogRecord.BaseSet base -> {
                if (base.generation() > builder.generation) {
                    builder.restart(base.generation(), base.base());
                } else if (base.generation() == builder.generation) {
                    builder.entries.clear();
                }
            }
        }
    }

    private static void created(ReplicaBuilder builder, LogRecord.ReplicaCreated created) {
        if (created.generation() >= builder.generation) {
            builder.restart(created.generation(), LogPosition.START);
            builder.present = true;
            builder.logTimeMillis = 0;
            builder.clockOffset = ClockOffset.NONE;
            builder.idempotencyRecords = 0;
        }
    }

    private static void entry(ReplicaBuilder builder, long sequence, Entry entry) {
        builder.term = Math.max(builder.term, entry.term());
        if (!builder.present) {
            return;
        }
        if (entry.index() <= builder.applied.index()) {
            builder.retain(entry, sequence);
            return;
        }
        List<Read> entries = builder.entries;
        int position = (int) (entry.index() - builder.applied.index() - 1);
        if (position < entries.size() && entries.get(position).entry().term() == entry.term()) {
            return;
        }
        LogPosition previous = new LogPosition(entry.previousTerm(), entry.index() - 1);
        boolean follows = position <= entries.size()
                && previous.equals(
                        position == 0
                                ? builder.applied
                                : entries.get(position - 1).entry().position());
        if (follows) {
            entries.subList(position, entries.size()).clear();
            entries.add(new Read(entry, sequence));
            builder.commitIndex = Math.max(builder.commitIndex, entry.commitIndex());
        }
    }

    private ReplicaBuilder of(int partition) {
        return replicas.computeIfAbsent(partition, _ -> new ReplicaBuilder());
    }

    /** The replicas that this worker holds; called once, after the last record. */
    public List<RecoveredReplica> held() {
        List<RecoveredReplica> held = new ArrayList<>();
        replicas.forEach((partition, builder) -> {
            if (builder.present) {
                held.add(recovered(partition, builder));
            }
        });
        return held;
    }

    private static RecoveredReplica recovered(int partition, ReplicaBuilder builder) {
        ReplicaLog log = builder.appliedLog();
        builder.entries.forEach(read -> log.append(read.entry(), read.sequence()));
        log.durableUpTo(Long.MAX_VALUE);
        var state = new ReplicaMeta(
                partition,
                builder.generation,
                true,
                builder.term,
                builder.applied,
                builder.logTimeMillis,
                builder.clockOffset,
                builder.idempotencyRecords);
        return new RecoveredReplica(
                state, log, Math.min(builder.commitIndex, log.last().index()));
    }

    /** The dropped replicas, whose terms and generations are retained. */
    public List<ReplicaMeta> dropped() {
        List<ReplicaMeta> dropped = new ArrayList<>();
        replicas.forEach((partition, builder) -> {
            if (!builder.present) {
                dropped.add(ReplicaMeta.dropped(partition, builder.generation, builder.term));
            }
        });
        return dropped;
    }
}
