package io.quorate.storage.store.rocksdb;

import static io.quorate.storage.store.StoreSamples.delete;
import static io.quorate.storage.store.StoreSamples.deletePage;
import static io.quorate.storage.store.StoreSamples.expiring;
import static io.quorate.storage.store.StoreSamples.key;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.pages;
import static io.quorate.storage.store.StoreSamples.pagesId;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.port.Expiries.Due;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.port.StoredChange;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/** The work that deleted records cause in the RocksDB store, and the thread that does it. */
class RocksTombstonesTest {
    private static final int KEYS = 5 * RocksRecords.MAX_TOMBSTONES;

    private final RocksMemory memory = RocksMemory.allocate(RocksSettings.DEFAULT);
    private final Path directory;
    private final RocksStore store;
    private int index;

    RocksTombstonesTest(@TempDir Path directory) throws StoreOpenException {
        this.directory = directory;
        store = RocksStore.open(directory.resolve("store"), memory);
    }

    @AfterEach
    void close() {
        store.close();
        memory.close();
    }

    private static String name(int number) {
        return "k" + (100_000 + number);
    }

    private void write(List<StoredChange> changes) {
        store.write(meta(0, 0, ++index), changes);
    }

    private long tableBytes() {
        return Rocks.property(store, "rocksdb.live-sst-files-size");
    }

    private void awaitMaintenance() throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        Rocks.maintenance(store).submit(done::countDown);
        assertThat(done.await(20, TimeUnit.SECONDS)).isTrue();
    }

    /** Counts the tombstones that this thread crosses. RocksDB's counters belong to the thread, not to a database. */
    private long tombstonesCrossedBy(Runnable work) throws Exception {
        try (RocksDB other = RocksDB.open(directory.resolve("other").toString())) {
            other.setPerfLevel(PerfLevel.ENABLE_COUNT);
            other.getPerfContext().reset();
            work.run();
            return other.getPerfContext().getInternalDeleteSkippedCount();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aScanStopsAmongTombstonesAndHasThemCompacted(boolean isSynced) throws Exception {
        write(IntStream.range(0, KEYS)
                .mapToObj(i -> put(name(i), record(1, "v")))
                .toList());
        write(IntStream.range(0, KEYS)
                .filter(i -> i % 5_000 != 4_999)
                .mapToObj(i -> delete(name(i)))
                .toList());
        if (isSynced) {
            store.sync();
        }

        assertThat(tombstonesCrossedBy(() -> store.scan(0, Bytes.EMPTY, Bytes.EMPTY, 10)))
                .isBetween(1L, 2L * RocksRecords.MAX_TOMBSTONES);
        List<KeyedRecord> found = new ArrayList<>();
        for (Optional<Bytes> from = Optional.of(Bytes.EMPTY); from.isPresent(); ) {
            RecordChunk chunk = store.scan(0, Bytes.EMPTY, from.get(), 10);
            found.addAll(chunk.records());
            from = chunk.next();
        }
        assertThat(found)
                .map(KeyedRecord::key)
                .containsExactly(key(name(4_999)), key(name(9_999)), key(name(14_999)), key(name(19_999)));

        store.diskSpace(-1, false);
        awaitMaintenance();

        assertThat(store.scan(0, Bytes.EMPTY, Bytes.EMPTY, 10)).isEqualTo(new RecordChunk(found, Optional.empty(), 0));
    }

    @Test
    void keysThatExpireTogetherAreFoundInLinearTime() throws Exception {
        long expiresMillis = 100;
        write(IntStream.range(0, 5_000)
                .mapToObj(i -> put(name(i), expiring(1, "v", expiresMillis)))
                .toList());

        long crossed = tombstonesCrossedBy(() -> {
            for (int round = 0; round < 50; round++) {
                List<Due> due = store.expired(0, 0, expiresMillis, 100).due();
                assertThat(due).hasSize(100);
                write(due.stream().map(each -> delete(each.key().toString())).toList());
            }
        });

        assertThat(crossed).isLessThan(5_000);
        write(List.of(put("a", expiring(1, "v", expiresMillis))));
        assertThat(store.expired(0, 0, expiresMillis, 100).due()).map(Due::key).containsExactly(key("a"));
    }

    @Test
    void aSyncLeavesTheCompactionToTheMaintenanceThread() throws Exception {
        write(pages(pagesId("", 1), 2_000));
        store.sync();
        long fullBytes = tableBytes();
        CountDownLatch synced = new CountDownLatch(1);
        Rocks.maintenance(store).submit(synced::await);

        store.write(meta(0, 0, ++index), KeyRanges.ALL, List.of());
        store.sync();

        assertThat(tableBytes()).isGreaterThan(fullBytes);
        synced.countDown();
        awaitMaintenance();
        assertThat(tableBytes()).isLessThan(fullBytes / 10);
    }

    @Test
    void droppedCollectionsWaitUntilTheyAreWorthACompaction() throws Exception {
        write(pages(pagesId("", 1), 1_500));
        write(pages(pagesId("", 2), 1_501));
        write(pages(pagesId("", 3), 14_000));
        store.sync();
        long fullBytes = tableBytes();

        write(List.of(deletePage(pagesId("", 1))));
        store.sync();
        awaitMaintenance();
        assertThat(tableBytes()).isGreaterThan(fullBytes);

        write(List.of(deletePage(pagesId("", 2))));
        store.sync();
        awaitMaintenance();
        assertThat(tableBytes()).isLessThan(fullBytes * 7 / 8);
    }
}
