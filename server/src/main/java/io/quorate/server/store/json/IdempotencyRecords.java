package io.quorate.server.store.json;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.port.StoredChange;
import io.quorate.server.store.SpaceKey;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The idempotency keys of one replica of a JSON store, in memory as in their file. Not thread-safe, but for many readers
 * at once.
 */
final class IdempotencyRecords {
    private final IdempotencyJournal journal;
    private NavigableMap<Bytes, Record> records = new TreeMap<>();

    IdempotencyRecords(IdempotencyJournal journal) {
        this.journal = journal;
    }

    void load() throws IOException {
        records = journal.read();
    }

    /** The idempotency keys with their records, ascending; a live view. */
    NavigableMap<Bytes, Record> records() {
        return records;
    }

    /** Writes changes into the file, durably. */
    void write(List<StoredChange> changes) throws IOException {
        Map<Bytes, Optional<Record>> byKey = new LinkedHashMap<>();
        changes.forEach(change -> byKey.put(change.key(), change.record()));
        journal.append(byKey, records);
    }

    /** Makes a change that was noted in the file visible. */
    void apply(StoredChange change) {
        records.remove(change.key());
        change.record().ifPresent(record -> records.put(change.key(), record));
    }

    /** Deletes all idempotency keys, durably. */
    void delete() throws IOException {
        records = new TreeMap<>();
        journal.delete();
    }

    /** Adds when the records expire. */
    void addExpiries(ExpiryIndex expiries) {
        records.forEach((key, record) -> expiries.put(new SpaceKey(Space.IDEMPOTENCY, key), record.expiresMillis()));
    }
}
