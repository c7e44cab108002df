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
 * Rebuilds a worker's replicas from what the store has of them and then from the shared log's records, in order. Action
 * {@code Crash}.
 *
 * <p>An entry with another term replaces what was read before at its index, and discards everything after it. An entry
 * that does not continue what is there belongs to a history that a snapshot or a truncation ended, and is skipped.
 *
 * <p>What the store has applied is not applied again. But the last of those entries stay in the replica's log if they
 * are found there, so that replicas and watches that are behind can continue as if the worker had not restarted.
 */
public final class Recovery {
    private final Map<Integer, Building> replicas = new TreeMap<>();

    private record Read(Entry entry, long sequence) {}

    private static final class Building {
        int generation;
        boolean present;
        long term;
        LogPosition applied = LogPosition.START;
        long logTimeMillis;
        ClockOffset clockOffset = ClockOffset.NONE;
        int remembered;
        long commitIndex;
        final List<Read> entries = new ArrayList<>();

        /** The last entries that the store has applied, as far as the shared log still has them without a gap. */
        ReplicaLog kept = new ReplicaLog(LogPosition.START);

        void restart(int newGeneration, LogPosition base) {
            generation = newGeneration;
            applied = base;
            entries.clear();
            commitIndex = base.index();
        }

        void keep(Entry entry, long sequence) {
            long index = entry.index();
            if (kept.termAt(index) == entry.term()) {
                return;
            }
            LogPosition previous = new LogPosition(entry.previousTerm(), index - 1);
            if (!kept.last().equals(previous)) {
                kept = new ReplicaLog(previous);
            }
            kept.append(entry, sequence);
            kept.trim(index, WorkerSettings.STANDARD.retainedBytes());
            kept.pack(index);
        }

        /** The log to which the entries that are not applied are appended. */
        ReplicaLog appliedLog() {
            boolean complete = kept.holds(applied.index()) && kept.last().equals(applied);
            return complete ? kept : new ReplicaLog(applied);
        }

        LogPosition last() {
            return entries.isEmpty() ? applied : entries.getLast().entry().position();
        }
    }

    /** Takes in what the store knows of a replica; called before any record is read. */
    public void stored(ReplicaMeta meta) {
        Building building = of(meta.partition());
        building.generation = meta.generation();
        building.present = meta.present();
        building.term = meta.term();
        building.applied = meta.applied();
        building.logTimeMillis = meta.logTimeMillis();
        building.clockOffset = meta.clockOffset();
        building.remembered = meta.remembered();
        building.commitIndex = meta.applied().index();
    }

    /** Takes in the next record of the shared log. */
    public void read(long sequence, LogRecord record) {
        Building building = of(record.partition());
        switch (record) {
            case LogRecord.EntryWritten written -> entry(building, sequence, written.entry());
            case LogRecord.TermRaised raised -> building.term = Math.max(building.term, raised.term());
            case LogRecord.ReplicaCreated created -> {
                building.term = Math.max(building.term, created.term());
                if (created.generation() > building.generation || !building.present) {
                    created(building, created);
                }
            }
            case LogRecord.ReplicaDropped dropped -> {
                building.term = Math.max(building.term, dropped.term());
                if (dropped.generation() >= building.generation) {
                    building.restart(dropped.generation(), LogPosition.START);
                    building.present = false;
                }
            }
            case LogRecord.BaseSet base -> {
                if (base.generation() > building.generation) {
                    building.restart(base.generation(), base.base());
                } else if (base.generation() == building.generation) {
                    building.entries.clear();
                }
            }
        }
    }

    private static void created(Building building, LogRecord.ReplicaCreated created) {
        if (created.generation() >= building.generation) {
            building.restart(created.generation(), LogPosition.START);
            building.present = true;
            building.logTimeMillis = 0;
            building.clockOffset = ClockOffset.NONE;
            building.remembered = 0;
        }
    }

    private static void entry(Building building, long sequence, Entry entry) {
        building.term = Math.max(building.term, entry.term());
        if (!building.present) {
            return;
        }
        if (entry.index() <= building.applied.index()) {
            building.keep(entry, sequence);
            return;
        }
        List<Read> entries = building.entries;
        int place = (int) (entry.index() - building.applied.index() - 1);
        if (place < entries.size() && entries.get(place).entry().term() == entry.term()) {
            return;
        }
        LogPosition previous = new LogPosition(entry.previousTerm(), entry.index() - 1);
        boolean follows = place <= entries.size()
                && previous.equals(
                        place == 0
                                ? building.applied
                                : entries.get(place - 1).entry().position());
        if (follows) {
            entries.subList(place, entries.size()).clear();
            entries.add(new Read(entry, sequence));
            building.commitIndex = Math.max(building.commitIndex, entry.commitIndex());
        }
    }

    private Building of(int partition) {
        return replicas.computeIfAbsent(partition, _ -> new Building());
    }

    /** The replicas that this worker holds; called once, after the last record. */
    public List<RecoveredReplica> held() {
        List<RecoveredReplica> held = new ArrayList<>();
        replicas.forEach((partition, building) -> {
            if (building.present) {
                held.add(recovered(partition, building));
            }
        });
        return held;
    }

    private static RecoveredReplica recovered(int partition, Building building) {
        ReplicaLog log = building.appliedLog();
        building.entries.forEach(read -> log.append(read.entry(), read.sequence()));
        log.durableUpTo(Long.MAX_VALUE);
        return new RecoveredReplica(
                partition,
                building.generation,
                building.term,
                log,
                building.applied,
                building.logTimeMillis,
                building.clockOffset,
                building.remembered,
                Math.min(building.commitIndex, building.last().index()));
    }

    /** The replicas that were deleted; their terms and generations are kept. */
    public List<ReplicaMeta> dropped() {
        List<ReplicaMeta> dropped = new ArrayList<>();
        replicas.forEach((partition, building) -> {
            if (!building.present) {
                dropped.add(ReplicaMeta.dropped(partition, building.generation, building.term));
            }
        });
        return dropped;
    }
}
