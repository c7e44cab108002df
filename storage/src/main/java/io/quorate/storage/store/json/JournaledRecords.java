package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.port.StoredChange;
import io.quorate.storage.store.SpaceKey;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The records of a JSON replica that have no file, cached in memory and backed by a journal. Allows concurrent readers,
 * but writes need exclusive access.
 *
 * <p>These are the idempotency records, and the pages of collections. A worker with this store creates no collection, but
 * it must not lose one that a leader with another store replicates to it.
 */
final class JournaledRecords {

    /** Precedes the key of a page in the journal. No idempotency ID is this long. */
    private static final Bytes PAGE = Bytes.utf8("page-of-collection-");

    final Journal<Record> journal;
    private final NavigableMap<Bytes, Record> records;

    JournaledRecords(Journal<Record> journal) {
        this.journal = journal;
        this.records = journal.entries;
    }

    static Bytes journalKey(Space space, Bytes key) {
        return space == Space.PAGES ? new BytePacker(0).raw(PAGE).raw(key).toBytes() : key;
    }

    Optional<Record> read(Space space, Bytes key) {
        return Optional.ofNullable(records.get(journalKey(space, key)));
    }

    /** Returns a copy of all records, sorted by space and key. */
    NavigableMap<SpaceKey, Record> all() {
        NavigableMap<SpaceKey, Record> all = new TreeMap<>();
        records.forEach((key, record) -> all.put(spaceKey(key), record));
        return all;
    }

    static SpaceKey spaceKey(Bytes journalKey) {
        return journalKey.startsWith(PAGE)
                ? new SpaceKey(Space.PAGES, pageKey(journalKey))
                : new SpaceKey(Space.SYSTEM, journalKey);
    }

    private static Bytes pageKey(Bytes journalKey) {
        return journalKey.slice(PAGE.length(), journalKey.length());
    }

    List<KeyedRecord> pagesFrom(Bytes from, int limit) {
        return records.subMap(journalKey(Space.PAGES, from), PageKeys.end(PAGE)).entrySet().stream()
                .limit(limit)
                .map(each -> new KeyedRecord(pageKey(each.getKey()), each.getValue()))
                .toList();
    }

    /** Durably journals a batch; returns what {@link Journal#apply} needs. */
    Map<Bytes, Optional<Record>> write(KeyRanges cleared, List<StoredChange> changes) throws IOException {
        Map<Bytes, Optional<Record>> byKey = new LinkedHashMap<>();
        if (!cleared.isEmpty()) {
            records.subMap(PAGE, PageKeys.end(PAGE)).keySet().stream()
                    .filter(key -> cleared.contains(pageKey(key)))
                    .forEach(key -> byKey.put(key, Optional.empty()));
        }
        for (StoredChange change : changes) {
            Bytes key = journalKey(change.space(), change.key());
            if (change.dropsCollection()) {
                records.subMap(key, PageKeys.end(key)).keySet().forEach(page -> byKey.put(page, Optional.empty()));
            } else {
                byKey.put(key, change.record());
            }
        }
        journal.append(byKey);
        return byKey;
    }
}
