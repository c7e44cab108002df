package io.quorate.core.worker;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.LogRecord;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.KeyTally;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.StoredChange;
import io.quorate.core.replica.rules.Invariants;
import io.quorate.core.replica.state.Recovery;
import io.quorate.core.replica.table.MemoryRange;
import io.quorate.core.wire.RecordCodecV1;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A worker's log and store in a scenario. A crash loses unsynced writes. */
final class ScenarioDisk {
    private record Logged(long sequence, LogRecord record) {}

    private record Stored(ReplicaMeta meta, Map<ScenarioKey, Record> records) {
        Stored copy() {
            return new Stored(meta, new TreeMap<>(records));
        }
    }

    private final List<Logged> log = new ArrayList<>();
    private final SortedMap<Long, Entry> entries = new TreeMap<>();
    private long lastSequence;
    private long syncedSequence;
    private long reads;
    private Map<Integer, Stored> stored = new TreeMap<>();
    private Map<Integer, Stored> synced = new TreeMap<>();
    private final Set<ScenarioKey> unreadable = new TreeSet<>();

    void append(long sequence, LogRecord record) {
        Invariants.check(sequence == lastSequence + 1, "log record " + sequence + " after " + lastSequence);
        lastSequence = sequence;
        log.add(new Logged(sequence, record));
        if (record instanceof LogRecord.EntryWritten written) {
            entries.put(written.entry().index(), written.entry());
        }
    }

    /** The last entry written at each index. */
    SortedMap<Long, Entry> entries() {
        return entries;
    }

    long lastSequence() {
        return lastSequence;
    }

    int logRecords() {
        return log.size();
    }

    /** Returns whether there was anything to sync. */
    boolean syncLog() {
        boolean news = syncedSequence < lastSequence;
        syncedSequence = lastSequence;
        return news;
    }

    void release(long belowSequence) {
        log.removeIf(logged -> logged.sequence() < belowSequence);
    }

    void crash() {
        log.removeIf(logged -> logged.sequence() > syncedSequence);
        lastSequence = syncedSequence;
        stored = copy(synced);
    }

    Recovery recover() {
        Recovery recovery = new Recovery();
        stored.values().forEach(replica -> recovery.stored(replica.meta()));
        log.forEach(logged -> recovery.read(logged.sequence(), logged.record()));
        return recovery;
    }

    void write(ReplicaMeta meta, KeyRanges cleared, List<StoredChange> changes) {
        Stored current = stored.get(meta.partition());
        boolean continues = current != null && current.meta().generation() == meta.generation();
        if (current != null && meta.generation() < current.meta().generation()) {
            return;
        }
        Map<ScenarioKey, Record> records =
                continues && meta.present() && current != null ? current.records() : new TreeMap<>();
        if (!cleared.isEmpty()) {
            records.keySet().removeIf(place -> place.space().isClientData() && cleared.contains(place.key()));
        }
        for (StoredChange change : changes) {
            if (change.dropsCollection()) {
                records.keySet()
                        .removeIf(place ->
                                place.space() == Space.PAGES && place.key().startsWith(change.key()));
            }
            change.record()
                    .ifPresentOrElse(record -> records.put(place(change), record), () -> records.remove(place(change)));
        }
        stored.put(meta.partition(), new Stored(meta, records));
    }

    private static ScenarioKey place(StoredChange change) {
        return new ScenarioKey(change.space(), change.key());
    }

    /** Silently corrupts a stored record. */
    void corrupt(int partition, Bytes key, Record record) {
        for (Map<Integer, Stored> state : List.of(stored, synced)) {
            Optional.ofNullable(state.get(partition))
                    .ifPresent(replica -> replica.records().put(new ScenarioKey(Space.KEYS, key), record));
        }
    }

    /** Makes a stored record unreadable. */
    void corrupt(Bytes key) {
        unreadable.add(new ScenarioKey(Space.KEYS, key));
    }

    ScenarioDisk snapshot() {
        ScenarioDisk snapshot = new ScenarioDisk();
        snapshot.stored = copy(stored);
        return snapshot;
    }

    void syncStore() {
        synced = copy(stored);
    }

    void install(ReplicaMeta meta, Map<ScenarioKey, Record> records) {
        unreadable.clear();
        stored.put(meta.partition(), new Stored(meta, new TreeMap<>(records)));
        synced.put(meta.partition(), new Stored(meta, new TreeMap<>(records)));
    }

    Map<ScenarioKey, Record> content(int partition) {
        if (!unreadable.isEmpty()) {
            throw new CorruptionException(partition, unreadable + " does not read back", new IllegalStateException());
        }
        return records(partition);
    }

    private Map<ScenarioKey, Record> records(int partition) {
        Stored replica = stored.get(partition);
        return replica == null ? new TreeMap<>() : replica.records();
    }

    long reads() {
        return reads;
    }

    Optional<Record> read(int partition, Space space, Bytes key) {
        reads++;
        ScenarioKey place = new ScenarioKey(space, key);
        return Optional.ofNullable((unreadable.contains(place) ? content(partition) : records(partition)).get(place));
    }

    /** Returns the expired records, in expiry order. */
    Expiries expired(int partition, long fromMillis, long logTimeMillis, int limit) {
        return Expiries.among(
                content(partition).entrySet().stream()
                        .map(each -> Expiries.Due.of(
                                each.getKey().space(), each.getKey().key(), each.getValue())),
                fromMillis,
                logTimeMillis,
                limit);
    }

    /** The kinds of the changes in the entry at that index of the log. */
    String kindsAt(long index) {
        Entry entry = entries.get(index);
        return entry == null ? "none" : kinds(entry);
    }

    private static String kinds(Entry entry) {
        return entry.changes().stream()
                .map(change -> change.getClass().getSimpleName().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(","));
    }

    private static Map<Integer, Stored> copy(Map<Integer, Stored> original) {
        Map<Integer, Stored> copy = new TreeMap<>();
        original.forEach((partition, replica) -> copy.put(partition, replica.copy()));
        return copy;
    }

    List<KeyedRecord> recordsFrom(int partition, Bytes from, int limit) {
        return content(partition).entrySet().stream()
                .filter(each -> each.getKey().space() == Space.KEYS)
                .filter(each -> each.getKey().key().compareTo(from) >= 0)
                .sorted(Comparator.comparing(each -> each.getKey().key()))
                .limit(limit)
                .map(each -> new KeyedRecord(each.getKey().key(), each.getValue()))
                .toList();
    }

    List<KeyCounts> counts(int partition, MemoryRange unflushed) {
        Map<Bytes, Record> keys = new TreeMap<>();
        recordsFrom(partition, Bytes.EMPTY, Integer.MAX_VALUE).forEach(each -> keys.put(each.key(), each.record()));
        keys.keySet().removeIf(unflushed.cleared()::contains);
        unflushed
                .changes()
                .forEach(change ->
                        keys.compute(change.key(), (_, _) -> change.record().orElse(null)));
        KeyTally tally = new KeyTally(List.of(), true);
        keys.forEach((key, record) -> tally.add(Space.KEYS, key, RecordCodecV1.encode(record), 1));
        content(partition).forEach((place, record) -> {
            if (place.space() == Space.PAGES) {
                tally.add(Space.PAGES, place.key(), RecordCodecV1.encode(record), 1);
            }
        });
        return tally.counts();
    }
}
