package io.quorate.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.collection.Garbage;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.rocksdb.RocksStore;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A replica as it is in the store of a stopped worker. */
public record StoredReplica(ReplicaMeta meta, List<KeyRecord> records) {
    private static final int CHUNK_BYTES = 1 << 20;

    /** Returns the replicas by partition, including the dropped ones. */
    public static Map<Integer, StoredReplica> readAll(Path dataDirectory) throws StoreOpenException {
        Map<Integer, StoredReplica> replicas = new TreeMap<>();
        try (RocksMemory memory = RocksMemory.allocate(RocksSettings.DEFAULT);
                RocksStore store = RocksStore.open(dataDirectory.resolve(".quorate/rocksdb"), memory)) {
            store.replicas().forEach((partition, meta) -> {
                List<KeyRecord> records = new ArrayList<>();
                try (SnapshotSource source = store.openSnapshot(partition)) {
                    Stream.generate(() -> source.next(CHUNK_BYTES))
                            .takeWhile(Optional::isPresent)
                            .forEach(chunk ->
                                    KeyRecordsV1.read(chunk.orElseThrow()).forEachRemaining(records::add));
                }
                replicas.put(partition, new StoredReplica(meta, records));
            });
        }
        return replicas;
    }

    public Map<Bytes, Record> in(Space space) {
        Map<Bytes, Record> found = new HashMap<>();
        records.stream().filter(each -> each.space() == space).forEach(each -> found.put(each.key(), each.record()));
        return found;
    }

    /** Counts the intents and decisions. */
    public long openTransactions() {
        return in(Space.SYSTEM).entrySet().stream()
                .filter(each -> SystemKeys.isTransactionId(each.getKey()))
                .filter(each -> !each.getValue().value().bytes().isEmpty())
                .count();
    }

    /** Asserts that exactly one key or garbage record refers to each page, and that none is missing. */
    public void assertPagesMatchKeys() {
        Map<Bytes, Record> unclaimed = in(Space.PAGES);
        in(Space.KEYS).forEach((key, record) -> {
            if (!StoredCollection.idOf(record.value()).isEmpty()) {
                StoredCollection.open(record.value(), (_, page) -> {
                            Record stored = unclaimed.remove(page);
                            assertThat(stored).as("a page of %s", key).isNotNull();
                            return stored.value().bytes();
                        })
                        .readAll();
            }
        });
        for (Bytes key : List.copyOf(unclaimed.keySet())) {
            if (PageKeys.isGarbage(key)) {
                new Garbage(
                                key,
                                page -> Optional.ofNullable(unclaimed.get(page))
                                        .map(found -> found.value().bytes()))
                        .visit(() -> false, unclaimed::remove);
            }
        }
        assertThat(unclaimed.size())
                .as("leaked pages in partition %d", meta.partition())
                .isZero();
    }
}
