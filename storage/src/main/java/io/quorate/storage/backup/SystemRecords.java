package io.quorate.storage.backup;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.log.StagedParts;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a restore needs of a partition's system records besides its transactions: its settings, and how far a large
 * write has got. Entries may be added in any order, and repeatedly.
 */
final class SystemRecords {
    /** The index that stands for the full backup. */
    static final long IN_FULL_BACKUP = 0;

    /** In key order. */
    private static final List<Bytes> SETTINGS = List.of(SystemKeys.READ_ONLY, SystemKeys.NOTIFICATIONS);

    /** The range of IDs that has the progress of a write, the transactions and the settings, but no staged part. */
    static final Bytes FIRST_ID = SystemKeys.STAGED;

    static final Bytes LAST_ID = SETTINGS.getLast();

    /** @param record empty if it was removed, or if it is a staged part: those of one write may not fit into memory */
    private record Version(long index, Optional<Record> record) {}

    private static final Version ABSENT = new Version(IN_FULL_BACKUP, Optional.empty());

    private final Map<Bytes, Version> latest = new HashMap<>();

    void add(KeyRecord inFullBackup) {
        add(inFullBackup.key(), IN_FULL_BACKUP, Optional.of(inFullBackup.record()));
    }

    void add(Entry entry) {
        for (Change change : entry.changes()) {
            if (change instanceof Change.PutSystem(Bytes id, Record record)) {
                add(id, entry.index(), Optional.of(record));
            } else if (change instanceof Change.Expire(Space space, Bytes id) && space == Space.SYSTEM) {
                add(id, entry.index(), Optional.empty());
            }
        }
    }

    private void add(Bytes id, long index, Optional<Record> record) {
        boolean isKept = id.equals(SystemKeys.STAGED) || SETTINGS.contains(id);
        if ((isKept || SystemKeys.isStagingId(id)) && index >= indexOf(id)) {
            Optional<Record> copy = record.filter(_ -> isKept)
                    .map(kept -> kept.withValue(Value.raw(kept.value().bytes().compact(), "")));
            latest.put(id.compact(), new Version(index, copy));
        }
    }

    /** Returns the entry that last changed a record, or {@link #IN_FULL_BACKUP}. */
    long indexOf(Bytes id) {
        return latest.getOrDefault(id, ABSENT).index();
    }

    StagedParts staged() {
        return StagedParts.of(latest.getOrDefault(SystemKeys.STAGED, ABSENT).record());
    }

    /** Returns the records of the read-only databases and the keyspace notifications, in key order. */
    Stream<KeyRecord> settings() {
        return SETTINGS.stream()
                .flatMap(id -> latest.getOrDefault(id, ABSENT).record().stream()
                        .map(record -> new KeyRecord(Space.SYSTEM, id, record)));
    }
}
