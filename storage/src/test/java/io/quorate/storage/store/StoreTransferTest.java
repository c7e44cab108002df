package io.quorate.storage.store;

import static io.quorate.storage.store.StoreSamples.expiring;
import static io.quorate.storage.store.StoreSamples.key;
import static io.quorate.storage.store.StoreSamples.meta;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.SnapshotSink;
import io.quorate.core.port.SnapshotSource;
import io.quorate.storage.store.json.JsonStore;
import io.quorate.storage.store.rocksdb.RocksStore;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots transfer between storage engines without loss. */
class StoreTransferTest {
    private static final int RECORDS = 300;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private static NavigableMap<SpaceKey, Record> records() {
        NavigableMap<SpaceKey, Record> records = new TreeMap<>();
        for (int i = 0; i < RECORDS; i++) {
            Space space = i % 3 == 0 ? Space.SYSTEM : Space.KEYS;
            long expiresMillis = i % 4 == 0 ? Record.NEVER : (i * 37) % 101;
            records.put(new SpaceKey(space, key("k" + i / 2)), expiring(i, "value", expiresMillis));
        }
        return records;
    }

    private static void transfer(KeyValueStore from, KeyValueStore to) {
        SnapshotSink sink = to.stageSnapshot(5);
        try (SnapshotSource source = from.openSnapshot(5)) {
            StoreSamples.chunks(source).forEach(sink::add);
        }
        sink.install(meta(5, 1, 9, RECORDS / 3));
    }

    private static void check(KeyValueStore store, NavigableMap<SpaceKey, Record> records) {
        assertThat(StoreSamples.everything(store, 5)).isEqualTo(records);
        assertThat(store.digest(5)).isEqualTo(StoreSamples.digest(records));
        for (int limit : new int[] {1, 20, RECORDS}) {
            assertThat(store.expired(5, 0, 50, limit)).isEqualTo(StoreSamples.expiries(records, 50, limit));
        }
    }

    @Test
    void fromRocksDbToJsonAndBack() throws Exception {
        NavigableMap<SpaceKey, Record> records = records();
        try (RocksMemory memory = RocksMemory.allocate(RocksSettings.DEFAULT);
                RocksStore first = RocksStore.open(directory.resolve("first"), memory);
                RocksStore last = RocksStore.open(directory.resolve("last"), memory)) {
            StoreSamples.installAll(first, meta(5, 1, 9, RECORDS / 3), records);
            check(first, records);
            try (JsonStore between = JsonStore.open(directory.resolve("between"))) {
                transfer(first, between);
                check(between, records);
            }
            try (JsonStore between = JsonStore.open(directory.resolve("between"))) {
                check(between, records);
                transfer(between, last);
            }
            check(last, records);
        }
    }
}
