package io.quorate.simulation.machine;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.LogRecord;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.KeyTally;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.StoredChange;
import io.quorate.core.replica.state.Recovery;
import io.quorate.core.replica.table.MemoryRange;
import io.quorate.core.wire.RecordCodecV1;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A worker's disk, with a log and a store. Both lose unsynced data in a crash. */
public final class SimulatedDisk {
    private static final int MAX_CORRUPTED = 5;

    private record Logged(long sequence, LogRecord record) {}

    private record Stored(ReplicaMeta meta, SortedMap<StateKey, Record> records) {
        Stored copy() {
            return new Stored(meta, new TreeMap<>(records));
        }
    }

    private final List<Logged> log = new ArrayList<>();
    private final Map<Integer, LogPosition> written = new TreeMap<>();
    private long lastSequence;
    private long durableSequence;
    private long lastBlockAfter;
    private Map<Integer, Stored> stored = new TreeMap<>();
    private Map<Integer, Stored> synced = new TreeMap<>();
    private final Map<Integer, Set<StateKey>> unreadable = new TreeMap<>();

    public void append(long sequence, LogRecord record) {
        if (sequence != lastSequence + 1) {
            throw new Violation(Invariant.CORE_CHECK, "log record " + sequence + " after " + lastSequence);
        }
        lastSequence = sequence;
        log.add(new Logged(sequence, record));
        if (record instanceof LogRecord.EntryWritten(int partition, Entry entry)) {
            written.merge(partition, entry.position(), (one, other) -> one.compareTo(other) > 0 ? one : other);
        }
    }

    /** Whether the record is an entry that is already in the log. */
    public boolean holdsEntryOf(LogRecord record) {
        return record instanceof LogRecord.EntryWritten(int partition, Entry entry)
                && written.getOrDefault(partition, LogPosition.START).compareTo(entry.position()) >= 0
                && log.stream().anyMatch(logged -> logged.record().equals(record));
    }

    public int logRecords() {
        return log.size();
    }

    public long lastSequence() {
        return lastSequence;
    }

    public boolean hasUnsynced() {
        return lastSequence > durableSequence;
    }

    public void syncLogTo(long sequence) {
        if (sequence > durableSequence) {
            lastBlockAfter = durableSequence;
            durableSequence = sequence;
        }
    }

    public void release(long belowSequence) {
        log.removeIf(logged -> logged.sequence() < belowSequence);
    }

    /** Returns the entries in the records {@code (after, upTo]} that are not synced. */
    public List<Entry> unsynced(long after, long upTo) {
        return log.reversed().stream()
                .takeWhile(logged -> logged.sequence() > Math.max(after, durableSequence))
                .filter(logged -> logged.sequence() <= upTo)
                .flatMap(logged -> logged.record() instanceof LogRecord.EntryWritten written
                        ? Stream.of(written.entry())
                        : Stream.empty())
                .toList();
    }

    /** Discards unsynced data, except for the log records up to {@code survivingSequence}. */
    public void crash(long survivingSequence) {
        long retained = Math.max(durableSequence, Math.min(survivingSequence, lastSequence));
        log.removeIf(logged -> logged.sequence() > retained);
        lastSequence = retained;
        durableSequence = retained;
        stored = copy(synced);
    }

    /** Returns a new disk with only the synced data. */
    public SimulatedDisk durableCopy() {
        SimulatedDisk copy = new SimulatedDisk();
        log.stream().filter(logged -> logged.sequence() <= durableSequence).forEach(copy.log::add);
        copy.lastSequence = durableSequence;
        copy.durableSequence = durableSequence;
        copy.lastBlockAfter = lastBlockAfter;
        copy.stored = copy(synced);
        copy.synced = copy(synced);
        return copy;
    }

    /**
     * Removes some records before the last block, and returns whether there were any. Later blocks prove that they
     * existed, so recovery can detect the loss.
     */
    public boolean corrupt(RandomGenerator random) {
        List<Logged> older = log.stream()
                .filter(logged -> logged.sequence() <= lastBlockAfter)
                .toList();
        if (older.isEmpty()) {
            return false;
        }
        int first = random.nextInt(older.size());
        List<Logged> lost = older.subList(first, Math.min(older.size(), first + 1 + random.nextInt(MAX_CORRUPTED)));
        log.removeAll(lost);
        return true;
    }

    /** Makes some adjacent records of a partition unreadable. */
    public void corruptStore(RandomGenerator random) {
        List<Integer> partitions = stored.keySet().stream()
                .filter(partition -> !content(partition).isEmpty())
                .toList();
        if (!partitions.isEmpty()) {
            int partition = partitions.get(random.nextInt(partitions.size()));
            List<StateKey> keys = List.copyOf(content(partition).keySet());
            int first = random.nextInt(keys.size());
            int end = Math.min(keys.size(), first + 1 + random.nextInt(MAX_CORRUPTED));
            unreadable.put(partition, new TreeSet<>(keys.subList(first, end)));
        }
    }

    public Set<Integer> corrupted() {
        return unreadable.keySet();
    }

    public boolean isReadable(int partition, Space space, Bytes key) {
        return !unreadable.getOrDefault(partition, Set.of()).contains(new StateKey(space, key));
    }

    /** Recovers as a startup would, reading only the log records that match the filter. */
    public Recovery recover(Predicate<LogRecord> filter) {
        Recovery recovery = new Recovery();
        stored.values().forEach(replica -> recovery.stored(replica.meta()));
        log.stream()
                .filter(logged -> filter.test(logged.record()))
                .forEach(logged -> recovery.read(logged.sequence(), logged.record()));
        return recovery;
    }

    public void write(ReplicaMeta meta, KeyRanges cleared, List<StoredChange> changes) {
        Stored current = stored.get(meta.partition());
        if (current != null && meta.generation() < current.meta().generation()) {
            return;
        }
        if (current == null
                || !meta.present()
                || meta.generation() > current.meta().generation()) {
            unreadable.remove(meta.partition());
            stored.remove(meta.partition());
        }
        SortedMap<StateKey, Record> records = records(meta.partition());
        if (!cleared.isEmpty()) {
            records.keySet().removeIf(key -> key.space().isClientData() && cleared.contains(key.key()));
        }
        for (StoredChange change : changes) {
            if (change.dropsCollection()) {
                records.subMap(keyOf(change), new StateKey(Space.PAGES, PageKeys.end(change.key())))
                        .clear();
            }
            change.record()
                    .ifPresentOrElse(record -> records.put(keyOf(change), record), () -> records.remove(keyOf(change)));
        }
        stored.put(meta.partition(), new Stored(meta, records));
    }

    private static StateKey keyOf(StoredChange change) {
        return new StateKey(change.space(), change.key());
    }

    /** Returns a disk with only the partition's stored records. */
    public SimulatedDisk snapshot(int partition) {
        SimulatedDisk snapshot = new SimulatedDisk();
        Optional.ofNullable(stored.get(partition)).ifPresent(replica -> snapshot.stored.put(partition, replica.copy()));
        return snapshot;
    }

    public void sync() {
        synced = copy(stored);
    }

    public void install(ReplicaMeta meta, Map<StateKey, Record> records) {
        unreadable.remove(meta.partition());
        Stored replica = new Stored(meta, new TreeMap<>(records));
        stored.put(meta.partition(), replica);
        synced.put(meta.partition(), replica.copy());
    }

    public Optional<Record> read(int partition, Space space, Bytes key) {
        return Optional.ofNullable(records(partition).get(new StateKey(space, key)));
    }

    public boolean hasPages(int partition) {
        return !pages(partition).isEmpty();
    }

    /** Returns a view of the pages of collections. */
    public Map<StateKey, Record> pages(int partition) {
        return records(partition).tailMap(new StateKey(Space.PAGES, Bytes.EMPTY));
    }

    /** Returns the index of the last entry that the store contains. */
    public long applied(int partition) {
        Stored replica = stored.get(partition);
        return replica == null ? 0 : replica.meta().applied().index();
    }

    /** Returns the records of client keys from {@code from} on, in ascending order. */
    public List<KeyedRecord> recordsFrom(int partition, Bytes from, int limit) {
        return records(partition).tailMap(new StateKey(Space.KEYS, from)).entrySet().stream()
                .filter(each -> each.getKey().space() == Space.KEYS)
                .limit(limit)
                .map(each -> new KeyedRecord(each.getKey().key(), each.getValue()))
                .toList();
    }

    /** Returns the records that have expired at the log time, earliest first. */
    public Expiries expired(int partition, long fromMillis, long logTimeMillis, int limit) {
        return Expiries.among(
                content(partition).entrySet().stream()
                        .map(each -> Expiries.Due.of(
                                each.getKey().space(), each.getKey().key(), each.getValue())),
                fromMillis,
                logTimeMillis,
                limit);
    }

    public SortedMap<StateKey, Record> content(int partition) {
        return new TreeMap<>(records(partition));
    }

    private SortedMap<StateKey, Record> records(int partition) {
        Stored replica = stored.get(partition);
        return replica == null ? new TreeMap<>() : replica.records();
    }

    private static Map<Integer, Stored> copy(Map<Integer, Stored> original) {
        Map<Integer, Stored> copy = new TreeMap<>();
        original.forEach((partition, replica) -> copy.put(partition, replica.copy()));
        return copy;
    }

    /** Counts the keys as they would be with these changes. Only the count for a size limit, which has none, includes the pages. */
    public List<KeyCounts> counts(int partition, MemoryRange unflushed, int level) {
        Map<Bytes, Record> keys = new TreeMap<>();
        recordsFrom(partition, Bytes.EMPTY, Integer.MAX_VALUE).forEach(each -> keys.put(each.key(), each.record()));
        keys.keySet().removeIf(unflushed.cleared()::contains);
        unflushed
                .changes()
                .forEach(change ->
                        keys.compute(change.key(), (_, _) -> change.record().orElse(null)));
        KeyTally tally = new KeyTally(List.of(), level >= FeatureLevel.V0_7);
        keys.forEach((key, record) -> tally.add(Space.KEYS, key, RecordCodecV1.encode(record), 1));
        if (unflushed.equals(MemoryRange.NONE)) {
            pages(partition)
                    .forEach((page, record) -> tally.add(Space.PAGES, page.key(), RecordCodecV1.encode(record), 1));
        }
        return tally.counts();
    }
}
