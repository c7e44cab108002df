package io.quorate.storage.store.rocksdb;

import static io.quorate.storage.store.StoreSamples.deleted;
import static io.quorate.storage.store.StoreSamples.install;
import static io.quorate.storage.store.StoreSamples.key;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.port.StoredChange;
import io.quorate.storage.store.StoreSamples;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The RocksDB store with large values. */
@SuppressWarnings("NullAway.Init")
class RocksBlobsTest {
    private static final int VALUE_BYTES = 100_000;

    /** RocksDB compacts after this many flushes. */
    private static final int FLUSHES = 8;

    @TempDir
    Path directory;

    private final Random random = new Random(1);
    private final Map<Integer, Map<Bytes, Record>> written = new TreeMap<>();
    private RocksMemory memory;
    private RocksStore store;
    private int index;

    @BeforeEach
    void open() throws Exception {
        memory = RocksMemory.allocate(RocksSettings.DEFAULT);
        directory = directory.resolve("store");
        store = RocksStore.open(directory, memory);
    }

    @AfterEach
    void close() {
        store.close();
        memory.close();
    }

    /** Writes and flushes values that do not compress. */
    private void write(int partition, IntStream keys, int valueBytes) {
        index++;
        List<StoredChange> changes = keys.mapToObj(number -> {
                    byte[] bytes = new byte[valueBytes / 4 * 3];
                    random.nextBytes(bytes);
                    return put(
                            "k%04d".formatted(number),
                            record(index, Base64.getEncoder().encodeToString(bytes)));
                })
                .toList();
        changes.forEach(
                change -> expected(partition).put(change.key(), change.record().orElseThrow()));
        store.write(meta(partition, 0, index), changes);
        store.sync();
    }

    /** Writes interleaved keys in several flushes, so that a compaction has to merge them. */
    private void fill(int partition, int keys) {
        for (int first = 0; first < FLUSHES; first++) {
            write(partition, IntStream.iterate(first, key -> key < keys, key -> key + FLUSHES), VALUE_BYTES);
        }
        Rocks.awaitQuiet(store);
    }

    private Map<Bytes, Record> expected(int partition) {
        return written.computeIfAbsent(partition, _ -> new TreeMap<>());
    }

    private void assertIntact(int partition) {
        assertThat(StoreSamples.everything(store, partition).equals(StoreSamples.ofClients(expected(partition))))
                .isTrue();
    }

    /** Returns how many values would fit into the blob files. */
    private long storedValues() {
        return Rocks.blobFiles(directory).stream().mapToLong(File::length).sum() / VALUE_BYTES;
    }

    @Test
    void compactionsDoNotRewriteLargeValues() {
        fill(0, 16);
        List<File> files = Rocks.blobFiles(directory);

        for (int flush = 0; flush < FLUSHES; flush++) {
            write(0, IntStream.of(1), 100);
        }
        Rocks.awaitQuiet(store);

        assertThat(Rocks.blobFiles(directory)).hasSize(FLUSHES).isEqualTo(files);
        assertIntact(0);
    }

    @Test
    void garbageBehindLiveFilesIsCollectedAfterARestartWithoutFurtherWrites() throws Exception {
        fill(0, 16);
        fill(1, 300);
        store.close();
        store = RocksStore.open(directory, memory);

        // One value of each file stays.
        for (int flush = 0; flush < FLUSHES; flush++) {
            write(1, IntStream.range(FLUSHES, 300), 100);
        }

        Rocks.await(() -> storedValues() < 200);
        Rocks.awaitQuiet(store);
        assertIntact(0);
        assertIntact(1);
    }

    @Test
    void theSpaceOfDroppedAndClearedReplicasIsReclaimed() {
        for (int partition = 0; partition < 3; partition++) {
            fill(partition, 16);
        }

        store.write(deleted(1, 0, 9), List.of());
        store.sync();
        Rocks.await(() -> storedValues() == 32);

        store.write(meta(2, 0, ++index), KeyRanges.ALL, List.of());
        store.sync();
        Rocks.await(() -> storedValues() == 16);
        assertIntact(0);
    }

    @Test
    void theSpaceOfDeletedValuesIsReclaimedAmongManySmallOnes() throws Exception {
        write(0, IntStream.range(0, 9_000), 100);
        fill(0, 8);
        fill(0, 40);
        Rocks.await(() -> Rocks.property(store, "rocksdb.live-sst-files-size") < 1_000_000);
        store.close();
        store = RocksStore.open(directory, memory);

        for (int flush = 0; flush < FLUSHES; flush++) {
            store.write(
                    meta(0, 0, ++index),
                    IntStream.range(0, 40)
                            .mapToObj(number -> StoreSamples.delete("k%04d".formatted(number)))
                            .toList());
            store.sync();
        }

        Rocks.await(() -> storedValues() == 0);
    }

    @Test
    void sizeEstimatesIncludeBlobs() {
        fill(0, 200);

        assertThat(store.sizeBytes(0) / VALUE_BYTES).isBetween(100L, 210L);
    }

    @Test
    void aFlippedBitFailsTheReadsOfOneReplicaUntilItIsRepaired() throws Exception {
        write(0, IntStream.of(0), VALUE_BYTES);
        write(1, IntStream.of(0), VALUE_BYTES);

        Rocks.flipABit(Rocks.blobFiles(directory).getLast());

        assertOnlyTheSecondReplicaNeedsRepair();
    }

    @Test
    void aMissingBlobFileIsCorruption() throws Exception {
        write(0, IntStream.of(0), VALUE_BYTES);
        write(1, IntStream.of(0), VALUE_BYTES);
        store.close();

        Files.delete(Rocks.blobFiles(directory).getLast().toPath());
        store = RocksStore.open(directory, memory);

        assertOnlyTheSecondReplicaNeedsRepair();
    }

    private void assertOnlyTheSecondReplicaNeedsRepair() {
        assertIntact(0);
        assertThatExceptionOfType(CorruptionException.class)
                .isThrownBy(() -> store.read(1, Space.KEYS, key("k0000")))
                .returns(1, CorruptionException::partition);
        try (SnapshotSource source = store.openSnapshot(1)) {
            assertThatExceptionOfType(CorruptionException.class).isThrownBy(() -> source.next(VALUE_BYTES));
        }

        install(store, meta(1, 1, 20), expected(1));
        Rocks.await(() -> !store.maintain());

        assertThat(store.stores()).singleElement().returns(false, each -> each.database.isCorrupted());
        assertIntact(0);
        assertIntact(1);
    }
}
