package io.quorate.storage.store.rocksdb;

import static io.quorate.storage.store.StoreSamples.delete;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.pages;
import static io.quorate.storage.store.StoreSamples.pagesId;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.StoredChange;
import io.quorate.core.redis.RedisEnvironment.Stored;
import io.quorate.storage.store.cache.Prewarmer;
import io.quorate.storage.store.cache.RecordCache;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class PrewarmTest {
    private static final List<StoredChange> PAGES = pages(pagesId("", 1), 700);
    private static final List<StoredChange> KEYS = IntStream.range(10_000, 20_000)
            .mapToObj(number -> put("k" + number, record(1, "v".repeat(200))))
            .toList();

    @TempDir
    Path directory;

    private RocksMemory memory;
    private RocksStore store;

    @BeforeEach
    void writeAndRestart() throws Exception {
        open();
        store.write(meta(5, 0, 1), KEYS);
        store.write(meta(6, 0, 1), PAGES);
        store.sync();
        close();
        open();
    }

    private void open() throws Exception {
        memory = RocksMemory.allocate(RocksSettings.DEFAULT);
        store = RocksStore.open(directory.resolve("store"), memory);
    }

    @AfterEach
    void close() {
        store.close();
        memory.close();
    }

    @Test
    void theFirstReadOfAReplicaCachesItsKeysAndPages() {
        store.startCaching(() -> 0);

        Rocks.await(() -> cached(6, PAGES) == PAGES.size());
        assertThat(store.cacheUsage().bytes()).isLessThan(2_000_000);
        Rocks.await(() -> cached(5, KEYS) == KEYS.size());
    }

    @Test
    void aLeaderCachesItsStoredAndItsNewRecordsBeforeAnyRead() {
        store.startCaching(() -> 0);
        store.expectReads(5);
        Rocks.await(() -> store.cacheUsage().bytes() > 2_400_000);
        List<StoredChange> large = List.of(put("large", record(2, "v".repeat(500_000))));
        store.write(meta(5, 0, 2), large);
        store.sync();

        assertThat(cached(5, large)).isEqualTo(1);
        assertThat(store.cacheUsage().misses()).isZero();
    }

    @Test
    void theUsageShowsTheMissesOfAColdCacheAndTheGrowthOfAPrewarmedOne() throws Exception {
        assertThat(cached(5, KEYS)).isZero();
        Bytes key = KEYS.getFirst().key();
        store.read(5, Space.KEYS, key);
        store.read(5, Space.KEYS, key);
        assertThat(store.cacheUsage().misses()).isEqualTo(1);
        assertThat(store.cacheUsage().reads()).contains(2L);
        assertThat(store.cacheUsage().bytes()).isLessThan(1_000_000);

        prewarm(memory.records());

        assertThat(cached(5, KEYS)).isEqualTo(KEYS.size());
        assertThat(store.cacheUsage().misses()).isEqualTo(1);
        assertThat(store.cacheUsage().bytes()).isBetween(2_000_000L, 5_000_000L);
        assertThat(store.cacheUsage().limitBytes()).isEqualTo(RocksSettings.DEFAULT.recordCacheBytes());
    }

    @Test
    void itReadsPagesFirstAndNoMoreThanTheCacheHolds() throws Exception {
        store.write(meta(5, 0, 2), PAGES);
        store.sync();
        close();
        open();

        prewarm(new RecordCache(1 << 20, 1 << 20));

        assertThat(cached(5, PAGES)).isEqualTo(PAGES.size());
        assertThat(cached(5, KEYS)).isBetween(2_000L, 5_000L);
    }

    @Test
    void itContinuesBeyondManyDeletedKeys() throws Exception {
        store.write(
                meta(5, 0, 2),
                IntStream.range(10_000, 19_000)
                        .mapToObj(number -> delete("k" + number))
                        .toList());

        prewarm(memory.records());

        assertThat(cached(5, KEYS)).isEqualTo(1_000);
    }

    @Test
    void aConcurrentClearLeavesNoRecordInTheCache() {
        List<StoredChange> keys = KEYS.subList(0, 500);
        for (int round = 1; round <= 50; round++) {
            store.write(meta(7, 0, 2L * round), keys);
            var scans = CompletableFuture.runAsync(() ->
                    IntStream.range(0, 3).forEach(_ -> database().prewarm(7, Space.KEYS, Bytes.EMPTY, true)));
            store.write(meta(7, 0, 2L * round + 1), KeyRanges.ALL, List.of());
            scans.join();

            assertThat(cached(7, keys)).isZero();
        }
    }

    private DatabaseStore database() {
        return store.stores().findFirst().orElseThrow();
    }

    /** @param limit only its size matters */
    private void prewarm(RecordCache limit) throws InterruptedException {
        for (int partition = 4; partition <= 6; partition++) {
            new Prewarmer(limit, database()::prewarm).scan(partition);
        }
    }

    private long cached(int partition, List<StoredChange> records) {
        return records.stream()
                .filter(each -> store.readCached(partition, each.space(), each.key())
                        .equals(Optional.of(new Stored(each.record()))))
                .count();
    }
}
