package io.quorate.storage.store.rocksdb;

import static io.quorate.storage.store.StoreSamples.key;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.log.Space;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

class AbsentKeysTest {
    private static final int LOOKUPS = 1_000;

    private int keys = 10_000;

    @Test
    void frequentLookupsOfAbsentKeysStopReachingRocksDbAndHideNoKey(@TempDir Path directory) throws Exception {
        try (RocksMemory memory = RocksMemory.allocate(RocksSettings.DEFAULT);
                RocksDB counters = RocksDB.open(directory.resolve("other").toString())) {
            try (RocksStore store = RocksStore.open(directory.resolve("store"), memory)) {
                store.write(
                        meta(0, 0, keys),
                        IntStream.rangeClosed(1, keys)
                                .mapToObj(n -> put("k" + n, record(1, "v")))
                                .toList());
                store.sync();
            }
            // RocksDB's counters belong to the thread, not to a database.
            counters.setPerfLevel(PerfLevel.ENABLE_COUNT);
            try (RocksStore store = RocksStore.open(directory.resolve("store"), memory)) {
                assertThat(lookupsAfterAWrite(store, counters)).isGreaterThanOrEqualTo(LOOKUPS);

                Rocks.await(() -> lookupsAfterAWrite(store, counters) < LOOKUPS / 100);

                assertThat(lookupsAfterAWrite(store, counters)).isLessThan(LOOKUPS / 10);
                assertThat(IntStream.rangeClosed(1, keys))
                        .allMatch(n -> store.read(0, Space.KEYS, key("k" + n)).isPresent());
            }
        }
    }

    @Test
    void theFlushesOfNewKeysSufficeForAFilter(@TempDir Path directory) throws Exception {
        try (RocksMemory memory = RocksMemory.allocate(RocksSettings.DEFAULT);
                RocksStore store = RocksStore.open(directory, memory)) {
            store.write(
                    meta(0, 0, keys),
                    IntStream.rangeClosed(1, keys)
                            .mapToObj(n -> put("k" + n, record(1, "v")))
                            .toList());

            Rocks.await(() -> {
                long misses = memory.records().usage().misses();
                assertThat(store.read(0, Space.KEYS, key("k" + ++keys))).isEmpty();
                return memory.records().usage().misses() == misses;
            });

            assertThat(memory.records().usage().misses()).isLessThan(5_000);
        }
    }

    /** Adds a key, looks up absent ones, and returns how many of them RocksDB has searched for. */
    private long lookupsAfterAWrite(RocksStore store, RocksDB counters) {
        keys++;
        store.write(meta(0, 0, keys), List.of(put("k" + keys, record(1, "v"))));
        counters.getPerfContext().reset();
        for (int n = 0; n < LOOKUPS; n++) {
            assertThat(store.read(0, Space.KEYS, key("k" + keys + ":" + n))).isEmpty();
        }
        return counters.getPerfContext().getFromMemtableCount();
    }
}
