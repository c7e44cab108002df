package io.quorate.storage.backup;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.backup.BackupFile.FullBackup;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The history of one key in a backup. For a collection, a version holds only a summary of its content. */
public final class KeyVersions {
    public enum Event {
        PUT,
        DELETED,
        EXPIRED,
        /** The key is absent from a full backup, so it was removed during an earlier gap. */
        GONE
    }

    /** @param millis the wall-clock time of the change */
    public record Version(Revision revision, long millis, Event event, Optional<Record> record) {}

    private final Bytes key;
    private final int limit;
    private final NavigableMap<Revision, Version> puts = new TreeMap<>();
    private final NavigableMap<Revision, Version> removals = new TreeMap<>();

    private KeyVersions(Bytes key, int limit) {
        this.key = key;
        this.limit = limit;
    }

    /** Returns the key's last {@code limit} values and their removals, oldest first. */
    public static List<Version> of(Catalog catalog, Partitioning partitioning, Bytes key, int limit) {
        int partition = partitioning.of(key);
        KeyVersions found = new KeyVersions(key, limit);
        catalog.archive.entries(catalog.increments(range -> range.partition() == partition), (number, entry) -> {
            if (number == partition) {
                found.collect(entry);
            }
        });
        catalog.files().forEach(file -> {
            if (file instanceof FullBackup copy && copy.partition() == partition) {
                found.collect(copy, catalog.archive.records(copy, Space.KEYS));
            }
        });
        return found.inOrder();
    }

    private void collect(Entry entry) {
        ClockOffset offset = entry.clockOffset();
        for (Change change : entry.changes()) {
            if (change instanceof Change.Put put && put.key().equals(key)) {
                put(offset.toWallTime(put.record()), offset.toWallTime(entry.logTimeMillis()));
            } else if ((change instanceof Change.Clear(KeyRanges keys) && keys.contains(key))
                    || change.clientKey().equals(Optional.of(key))) {
                remove(
                        entry.position(),
                        offset.toWallTime(entry.logTimeMillis()),
                        change instanceof Change.Expire ? Event.EXPIRED : Event.DELETED);
            }
        }
    }

    private void collect(FullBackup copy, Stream<KeyRecord> records) {
        ClockOffset offset = copy.clockOffset();
        records.filter(each -> each.key().compareTo(key) >= 0)
                .findFirst()
                .filter(each -> each.key().equals(key))
                .map(each -> offset.toWallTime(each.record()))
                .ifPresentOrElse(
                        record -> put(record, record.modifiedMillis()),
                        () -> remove(copy.position(), offset.toWallTime(copy.logTimeMillis()), Event.GONE));
    }

    private void put(Record stored, long millis) {
        Record record = StoredCollection.summarize(stored);
        puts.putIfAbsent(record.revision(), new Version(record.revision(), millis, Event.PUT, Optional.of(record)));
        if (puts.size() > limit) {
            puts.pollFirstEntry();
            removals.headMap(puts.firstKey()).clear();
        }
    }

    private void remove(LogPosition position, long millis, Event event) {
        Revision revision = position.revision();
        removals.putIfAbsent(revision, new Version(revision, millis, event, Optional.empty()));
    }

    /** Only the first removal after each value is included. */
    private List<Version> inOrder() {
        NavigableMap<Revision, Version> all = new TreeMap<>(puts);
        puts.keySet().stream()
                .map(removals::higherEntry)
                .filter(Objects::nonNull)
                .forEach(removal -> all.put(removal.getKey(), removal.getValue()));
        return List.copyOf(all.values());
    }
}
