package io.quorate.storage.store.rocksdb;

import static io.quorate.storage.store.StoreSamples.content;
import static io.quorate.storage.store.StoreSamples.deleted;
import static io.quorate.storage.store.StoreSamples.expiring;
import static io.quorate.storage.store.StoreSamples.install;
import static io.quorate.storage.store.StoreSamples.key;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static io.quorate.storage.store.StoreSamples.remember;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.pacing.Pressure;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.SnapshotSink;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.port.StoredChange;
import io.quorate.core.redis.RedisEnvironment.Stored;
import io.quorate.platform.files.DurableFiles;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.StoreSamples;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.MetaKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

/** Behaviour specific to the RocksDB store. */
@SuppressWarnings("NullAway.Init")
class DatabaseStoreTest {
    @TempDir
    Path directory;

    private RocksMemory memory;
    private RocksStore store;

    @BeforeEach
    void open() throws Exception {
        open(RocksSettings.DEFAULT);
    }

    private void open(RocksSettings settings) throws Exception {
        memory = RocksMemory.allocate(settings);
        store = RocksStore.open(directory.resolve("store"), memory);
    }

    @AfterEach
    void close() {
        store.close();
        memory.close();
    }

    @Test
    void syncReclaimsTheSpaceOfAClearedReplica() {
        for (int batch = 1; batch <= 4; batch++) {
            store.write(meta(5, 0, batch), inTables("k" + batch, batch, 50));
            store.sync();
        }
        assertThat(Rocks.property(store, "rocksdb.total-sst-files-size")).isGreaterThan(400_000);

        store.write(meta(5, 0, 5), KeyRanges.ALL, List.of(put("new", record(5, "stays"))));
        store.sync();

        Rocks.await(() -> Rocks.property(store, "rocksdb.total-sst-files-size") < 100_000);
        assertThat(content(store, 5)).isEqualTo(Map.of(key("new"), record(5, "stays")));
    }

    @Test
    void aCachedReadDeclinesWhatIsOnlyOnDiskAndNeverReturnsAnOlderRecord() throws Exception {
        close();
        open(RocksSettings.within(32 << 20));
        Record blob = record(1, "x".repeat(100_000));
        store.write(meta(5, 0, 1), List.of(put("a", record(1, "old")), put("b", record(1, "old")), put("c", blob)));
        store.sync();
        store.read(5, Space.KEYS, key("a"));
        store.write(meta(5, 0, 2), List.of(put("a", record(2, "new")), StoreSamples.delete("b")));
        assertThat(store.readCached(5, Space.KEYS, key("a"))).contains(new Stored(Optional.of(record(2, "new"))));
        store.sync();

        assertThat(Stream.of("a", "b", "c"))
                .allMatch(name -> store.readCached(5, Space.KEYS, key(name)).isEmpty());

        store.read(5, Space.KEYS, key("a"));
        assertThat(store.readCached(5, Space.KEYS, key("a"))).contains(new Stored(Optional.of(record(2, "new"))));
        assertThat(store.readCached(5, Space.KEYS, key("b"))).contains(new Stored(Optional.empty()));
    }

    @Test
    void writtenRecordsStayCachedAfterAFlush() {
        store.write(meta(5, 0, 1), List.of(put("a", record(1, "old")), put("b", record(1, "old"))));
        store.write(meta(5, 0, 2), List.of(put("a", record(2, "new")), StoreSamples.delete("b")));
        store.sync();

        assertThat(store.readCached(5, Space.KEYS, key("a"))).contains(new Stored(Optional.of(record(2, "new"))));
        assertThat(store.readCached(5, Space.KEYS, key("b"))).contains(new Stored(Optional.empty()));
    }

    @Test
    void droppingALargeCollectionLeavesOtherPagesCached() {
        Bytes large = StoreSamples.pagesId("", 1);
        Bytes other = StoreSamples.pagesId("", 2);
        store.write(meta(5, 0, 1), StoreSamples.pages(large, 1_100));
        assertThat(store.read(5, Space.PAGES, PageKeys.page(large, 7))).isPresent();
        store.write(meta(5, 0, 2), StoreSamples.pages(other, 1_100));
        store.sync();

        store.write(meta(5, 0, 3), List.of(StoreSamples.deletePage(large)));

        assertThat(StoreSamples.pages(other, 1_100))
                .allMatch(page ->
                        store.readCached(5, Space.PAGES, page.key()).equals(Optional.of(new Stored(page.record()))));
        assertThat(store.read(5, Space.PAGES, PageKeys.page(large, 7))).isEmpty();
    }

    /** Release 0.5.0 renames an obsolete file, and then truncates it in steps. */
    @Test
    void aPartlyDeletedFileIsRemovedAtStartup() throws Exception {
        Path copy = directory.resolve("copy");
        Rocks.copyQuiet(store, directory.resolve("store"), copy);
        Path trash = Files.write(copy.resolve("000099.sst.trash"), new byte[100]);

        try (var _ = RocksStore.open(copy, memory)) {
            Rocks.await(() -> !Files.exists(trash));
        }
    }

    /** A slow machine cannot fail this, because the limit is a lower bound on the time. */
    @Test
    void aLightLoadLimitsAFlushAfterAnUnlimitedOne() {
        store.write(meta(5, 0, 1), List.of(put("a", record(1, "v"))));
        store.sync();
        store.pace(Pressure.LIGHT);
        byte[] text = new byte[500_000];
        new Random(1).nextBytes(text);
        Record large = record(2, HexFormat.of().formatHex(text));

        long startNanos = System.nanoTime();
        for (int batch = 2; batch <= 3; batch++) {
            store.write(
                    meta(5, 0, batch),
                    IntStream.range(10, 40).mapToObj(n -> put("k" + n, large)).toList());
            store.sync();
        }

        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofMillis(1_500));
    }

    @Test
    void syncReclaimsTheSpaceOfADroppedCollection() {
        Bytes id = StoreSamples.pagesId("", 1);
        store.write(meta(5, 0, 1), StoreSamples.pages(id, 5_000));
        store.sync();
        assertThat(Rocks.property(store, "rocksdb.total-sst-files-size")).isGreaterThan(400_000);

        store.write(meta(5, 0, 2), List.of(StoreSamples.deletePage(id)));
        store.sync();

        Rocks.await(() -> Rocks.property(store, "rocksdb.total-sst-files-size") < 100_000);
    }

    @Test
    void compactionWaitsWhileSnapshotsArrive() {
        for (int partition = 1; partition <= 14; partition++) {
            store.write(meta(0, 0, partition), inTables("k", partition, 13));
            install(store, meta(partition, 1, 1), Map.of(key("a"), record(1, "v")));
        }
        store.sync();
        Rocks.awaitQuiet(store);
        assertThat(Rocks.property(store, "rocksdb.live-sst-files-size")).isGreaterThan(1_200_000);

        store.sync();
        Rocks.awaitQuiet(store);
        assertThat(Rocks.property(store, "rocksdb.live-sst-files-size")).isLessThan(200_000);
    }

    /** Returns random values of 8,000 bytes, which are too small for blob files. */
    private static List<StoredChange> inTables(String prefix, int index, int count) {
        Random random = new Random(index);
        return IntStream.range(0, count)
                .mapToObj(number -> {
                    byte[] text = new byte[4_000];
                    random.nextBytes(text);
                    return put(
                            prefix + "-" + number, record(index, HexFormat.of().formatHex(text)));
                })
                .toList();
    }

    /** Counts the keys in all record column families, owned or not, after a crash and restart. */
    private int keysOnDisk(String copy) throws Exception {
        Rocks.copyQuiet(store, directory.resolve("store"), directory.resolve(copy));
        RocksStore.open(directory.resolve(copy), memory).close();
        int count = 0;
        RocksDatabase database = RocksDatabase.open(directory.resolve(copy), memory, false);
        try (var _ = database.enter()) {
            for (RocksFamily family : RocksFamily.GENERATIONS) {
                count += keys(database, family);
            }
        }
        database.close();
        return count;
    }

    private static int keys(RocksDatabase database, RocksFamily family) {
        int count = 0;
        byte[] end = DataKeys.end(Integer.MAX_VALUE, Integer.MAX_VALUE - 1);
        try (RocksCursor cursor = database.cursor(family, new byte[0], end, null)) {
            for (; cursor.valid(); cursor.next()) {
                count++;
            }
        }
        return count;
    }

    @Test
    void keysOfReplacedAbandonedAndIncompleteGenerationsAreRemoved() throws Exception {
        Record expiring = expiring(1, "one", 100);
        store.write(meta(5, 0, 2), List.of(put("a", record(1, "one")), put("b", expiring), remember("i", expiring)));
        store.write(meta(5, 0, 3), StoreSamples.pages(StoreSamples.pagesId("", 1), 2));
        store.sync();
        assertThat(keysOnDisk("written")).isEqualTo(7);
        install(store, meta(5, 1, 9), Map.of(key("c"), record(8, "new")));
        assertThat(keysOnDisk("installed")).isEqualTo(1);
        SnapshotSink abandoned = store.stageSnapshot(5);
        StoreSamples.chunks(Map.of(key("d"), record(9, "never"))).forEach(abandoned::add);
        abandoned.abandon();
        SnapshotSink forgotten = store.stageSnapshot(5);
        StoreSamples.chunks(Map.of(key("e"), expiring(9, "never", 100))).forEach(forgotten::add);
        store.sync();
        assertThat(keysOnDisk("forgotten")).isEqualTo(1);
        store.write(deleted(5, 1, 9), List.of());
        store.sync();
        assertThat(keysOnDisk("deleted")).isZero();
    }

    @Test
    void anUnflushedGenerationSwitchLosesNothing() throws Exception {
        NavigableMap<Bytes, Record> before = new TreeMap<>();
        for (int i = 0; i < 2_000; i++) {
            before.put(key("k" + i), record(i, "v".repeat(100)));
        }
        install(store, meta(5, 1, 9), before);
        store.write(meta(5, 2, 1), List.of(put("new", record(1, "begun"))));
        Rocks.copyQuiet(store, directory.resolve("store"), directory.resolve("copy"));

        try (RocksStore crashed = RocksStore.open(directory.resolve("copy"), memory)) {
            assertThat(crashed.replicas()).isEqualTo(Map.of(5, meta(5, 1, 9)));
            assertThat(content(crashed, 5)).isEqualTo(before);
        }
    }

    @Test
    void concurrentReadersSeeTheStateBeforeOrAfterAnInstall() throws Exception {
        install(store, meta(5, 1, 1), Map.of(key("a"), record(1, "v"), key("b"), record(1, "v")));
        AtomicBoolean done = new AtomicBoolean();
        try (ExecutorService pool = Executors.newFixedThreadPool(1)) {
            Future<?> reader = pool.submit(() -> {
                while (!done.get()) {
                    assertThat(store.read(5, Space.KEYS, key("a"))).isPresent();
                    assertThat(StoreSamples.keysFrom(store, 5, Bytes.EMPTY, 10)).containsExactly(key("a"), key("b"));
                    try (SnapshotSource source = store.openSnapshot(5)) {
                        assertThat(StoreSamples.chunks(source)).hasSize(1);
                    }
                }
            });
            for (int generation = 2; generation < 60 && !reader.isDone(); generation++) {
                Record record = record(generation, "v");
                install(store, meta(5, generation, generation), Map.of(key("a"), record, key("b"), record));
            }
            done.set(true);
            reader.get();
        }
    }

    @Test
    void closeWaitsForReadersAndRejectsLaterOnes() throws Exception {
        store.write(meta(5, 0, 1), List.of(put("a", record(1, "one"))));
        try (ExecutorService pool = Executors.newFixedThreadPool(2)) {
            List<Future<Optional<Record>>> readers =
                    List.of(pool.submit(this::readUntilClosed), pool.submit(this::readUntilClosed));
            store.digest(5);
            store.close();
            for (Future<Optional<Record>> reader : readers) {
                assertThat(reader.get()).isEmpty();
            }
        }
    }

    private Optional<Record> readUntilClosed() {
        while (true) {
            try {
                assertThat(store.read(5, Space.KEYS, key("a"))).isPresent();
            } catch (IllegalStateException closed) {
                return Optional.empty();
            }
        }
    }

    @Test
    void aCorruptRecordFailsReadsAndSnapshots() throws Exception {
        store.write(meta(5, 0, 2), List.of(put("a", record(1, "one")), put("b", record(2, "two"))));
        store.close();
        RocksDatabase database = RocksDatabase.open(directory.resolve("store"), memory, false);
        try (var _ = database.enter();
                RocksBatch batch = database.batch(0)) {
            batch.put(RocksFamily.DATA, DataKeys.of(5, 1, key("a")), new byte[] {1, 2, 3});
            batch.write();
        }
        database.close();
        store = RocksStore.open(directory.resolve("store"), memory);

        assertThat(store.read(5, Space.KEYS, key("b"))).contains(record(2, "two"));
        assertCorrupted(5, () -> store.read(5, Space.KEYS, key("a")));
        assertCorrupted(5, () -> store.recordsFrom(5, Bytes.EMPTY, 10));
        try (SnapshotSource source = store.openSnapshot(5)) {
            assertCorrupted(5, () -> source.next(100));
        }
    }

    private static void assertCorrupted(int partition, ThrowingCallable reading) {
        assertThatExceptionOfType(CorruptionException.class)
                .isThrownBy(reading)
                .returns(partition, CorruptionException::partition);
    }

    @Test
    void aSecondStoreOnTheDirectoryIsRejected() {
        assertThatExceptionOfType(StoreOpenException.class)
                .isThrownBy(() -> DatabaseStore.open(directory.resolve("store"), memory, false))
                .withMessageContaining("already open in this or another process");
    }

    @Test
    void aNewerFormatIsRejected() throws Exception {
        store.close();
        RocksDatabase database = RocksDatabase.open(directory.resolve("store"), memory, false);
        try (var _ = database.enter();
                RocksBatch batch = database.batch(0)) {
            batch.putFormat(3);
            batch.write();
        }
        database.close();

        assertThatExceptionOfType(StoreOpenException.class)
                .isThrownBy(() -> DatabaseStore.open(directory.resolve("store"), memory, false))
                .withMessageContaining("has format 3, but this release reads up to format 2");
    }

    @Test
    void anUnknownColumnFamilyIsRejected() throws Exception {
        try (Options options = new Options().setCreateIfMissing(true);
                RocksDB db = RocksDB.open(options, directory.resolve("newer").toString())) {
            db.createColumnFamily(new ColumnFamilyDescriptor("versions".getBytes(StandardCharsets.UTF_8)))
                    .close();
        }
        assertThatExceptionOfType(StoreOpenException.class)
                .isThrownBy(() -> DatabaseStore.open(directory.resolve("newer"), memory, false))
                .withMessageContaining("has the unknown column family versions, but this release reads up to format 2");
    }

    @Test
    void aForeignDatabaseIsRejected() throws Exception {
        try (Options options = new Options().setCreateIfMissing(true);
                RocksDB db = RocksDB.open(options, directory.resolve("other").toString())) {
            db.put(new byte[] {1}, new byte[] {2});
        }
        assertThatExceptionOfType(StoreOpenException.class)
                .isThrownBy(() -> DatabaseStore.open(directory.resolve("other"), memory, false))
                .withMessageContaining("was not created by Quorate");
    }

    @Test
    void aCorruptReplicaMetaRecordIsRejected() throws Exception {
        store.close();
        RocksDatabase database = RocksDatabase.open(directory.resolve("store"), memory, false);
        try (var _ = database.enter();
                RocksBatch batch = database.batch(0)) {
            batch.put(RocksFamily.META, MetaKeys.replica(5), new byte[] {1, 2, 3});
            batch.write();
        }
        database.close();

        assertThatExceptionOfType(StoreOpenException.class)
                .isThrownBy(() -> DatabaseStore.open(directory.resolve("store"), memory, false))
                .withMessageContaining("corrupt: invalid replica meta record");
    }

    @Test
    void aCorruptManifestIsRejected() throws Exception {
        store.write(meta(5, 0, 1), List.of(put("a", record(1, "one"))));
        store.sync();
        store.close();
        for (Path file : DurableFiles.list(directory.resolve("store"))) {
            if (file.getFileName().toString().startsWith("MANIFEST")) {
                Files.writeString(file, "damaged");
            }
        }

        assertThatExceptionOfType(StoreOpenException.class)
                .isThrownBy(() -> DatabaseStore.open(directory.resolve("store"), memory, false))
                .withMessageContaining("corrupt: RocksDB cannot read its files");
    }

    @Test
    void severalStoresShareTheMemory() throws Exception {
        try (RocksStore second = RocksStore.open(directory.resolve("second"), memory)) {
            store.write(meta(5, 0, 1), List.of(put("a", record(1, "one"))));
            second.write(meta(5, 0, 1), List.of(put("a", record(1, "other"))));
            second.sync();

            assertThat(store.read(5, Space.KEYS, key("a"))).contains(record(1, "one"));
            assertThat(second.read(5, Space.KEYS, key("a"))).contains(record(1, "other"));
        }
    }
}
