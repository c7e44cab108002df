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
 * The idempotency records of a JSON replica, cached in memory and backed by a journal. Allows concurrent readers, but
 * writes need exclusive access.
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

    /** A live view, sorted by key. */
    NavigableMap<Bytes, Record> records() {
        return records;
    }

    /** Durably journals the changes. */
    void write(List<StoredChange> changes) throws IOException {
        Map<Bytes, Optional<Record>> byKey = new LinkedHashMap<>();
        changes.forEach(change -> byKey.put(change.key(), change.record()));
        journal.append(byKey, records);
    }

    /** Makes a journaled change visible. */
    void apply(StoredChange change) {
        records.remove(change.key());
        change.record().ifPresent(record -> records.put(change.key(), record));
    }

    void delete() throws IOException {
        records = new TreeMap<>();
        journal.delete();
    }

    void addExpiries(ExpiryIndex expiries) {
        records.forEach((key, record) -> expiries.put(new SpaceKey(Space.IDEMPOTENCY, key), record.expiresMillis()));
    }
}
