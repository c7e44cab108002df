package io.quorate.storage.store.rocksdb;

import static io.quorate.storage.store.StoreSamples.deletePage;
import static io.quorate.storage.store.StoreSamples.expiring;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.pages;
import static io.quorate.storage.store.StoreSamples.pagesId;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.port.StoredChange;
import io.quorate.storage.store.Shrinkage;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.StoreSamples;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.io.File;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The RocksDB store on a nearly full disk, after many deletions and on request, with too few flushes to start an automatic compaction. */
class RocksReclaimerTest {
    private static final long FREE_BYTES = 200L << 20;
    private static final int BLOB_BYTES = 100_000;

    /** What remains of a store without records. */
    private static final long EMPTY_BYTES = 20_000;

    private final Random random = new Random(1);
    private final RocksMemory memory = RocksMemory.allocate(RocksSettings.DEFAULT);
    private final Path directory;
    private final RocksStore store;
    private int index;
    private long peakBytes;

    RocksReclaimerTest(@TempDir Path parent) throws StoreOpenException {
        directory = parent.resolve("store");
        store = RocksStore.open(directory, memory);
    }

    @AfterEach
    void close() {
        store.close();
        memory.close();
    }

    private static String key(int number) {
        return "k%05d".formatted(number);
    }

    private String randomText(int length) {
        byte[] bytes = new byte[length / 4 * 3];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private void flush(List<StoredChange> changes) {
        store.write(meta(0, 0, ++index), changes);
        store.sync();
    }

    private void flush(IntStream keys, IntFunction<StoredChange> change) {
        flush(keys.mapToObj(change).toList());
    }

    private void write(IntStream keys, int valueBytes) {
        flush(keys, number -> put(key(number), record(1, randomText(valueBytes))));
    }

    private void delete(IntStream keys) {
        flush(keys, number -> StoreSamples.delete(key(number)));
    }

    private long storedBytes() {
        return Stream.of(Objects.requireNonNull(directory.toFile().listFiles()))
                .filter(file ->
                        file.getName().endsWith(".sst") || file.getName().endsWith(".blob"))
                .mapToLong(File::length)
                .sum();
    }

    /** Reports a nearly full disk until the store has shrunk to the size. */
    private void reclaimTo(long sizeBytes, long freeBytes) {
        assertThat(storedBytes()).isGreaterThan(sizeBytes);
        Rocks.await(() -> {
            store.diskSpace(freeBytes, true);
            long bytes = storedBytes();
            peakBytes = Math.max(peakBytes, bytes);
            return bytes <= sizeBytes;
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, BLOB_BYTES})
    void deletedValuesAreReclaimedEachTime(int valueBytes) {
        int keys = 1_000_000 / valueBytes;
        for (int round = 0; round < 2; round++) {
            write(IntStream.range(0, keys), valueBytes);
            delete(IntStream.range(0, keys));

            reclaimTo(EMPTY_BYTES, FREE_BYTES);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10_000, BLOB_BYTES})
    void aStoreThatHasShrunkReturnsItsSpaceUnasked(int valueBytes) {
        int keys = (int) (Shrinkage.MIN_BYTES / 4 * 5 / valueBytes);
        store.featureLevel(FeatureLevel.CURRENT);
        write(IntStream.range(0, keys), valueBytes);
        long fullBytes = storedBytes();
        delete(IntStream.range(0, keys).filter(number -> number % 10 != 0));

        Rocks.await(() -> {
            store.diskSpace(-1, false);
            return storedBytes() < fullBytes / 8 && !store.isCompacting();
        });

        assertThat(StoreSamples.everything(store, 0).size()).isEqualTo((keys + 9) / 10);
        store.diskSpace(-1, false);
        assertThat(store.isCompacting()).as("compacts again").isFalse();
    }

    @Test
    void overwritesAndDroppedReplicasStartNoFullCompaction() {
        int keys = (int) (Shrinkage.MIN_BYTES / 4 * 5 / BLOB_BYTES);
        store.featureLevel(FeatureLevel.CURRENT);
        write(IntStream.range(0, keys), BLOB_BYTES);
        write(IntStream.range(0, keys), BLOB_BYTES);
        store.write(StoreSamples.deleted(0, 0, 9), List.of());

        store.diskSpace(-1, false);

        assertThat(store.isCompacting()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, BLOB_BYTES})
    void aRequestedCompactionFreesAMinorityOfTheData(int valueBytes) {
        int keys = 1_000_000 / valueBytes;
        write(IntStream.range(0, keys), valueBytes);
        long fullBytes = storedBytes();
        delete(IntStream.range(0, keys).filter(number -> number % 10 < 3));

        store.compact();
        Rocks.await(() -> {
            store.diskSpace(-1, false);
            return !store.isCompacting();
        });

        assertThat(storedBytes()).isLessThan(fullBytes / 4 * 3);
    }

    @Test
    void overwrittenValuesAreReclaimed() {
        write(IntStream.range(0, 10), BLOB_BYTES);
        write(IntStream.range(0, 10), 4);

        reclaimTo(EMPTY_BYTES, FREE_BYTES);

        assertThat(StoreSamples.content(store, 0)).hasSize(10);
    }

    @Test
    void thePagesOfASmallCollectionAreReclaimed() {
        Bytes id = pagesId("", 1);
        flush(pages(id, 500));
        flush(List.of(deletePage(id)));

        reclaimTo(EMPTY_BYTES, FREE_BYTES);
    }

    @Test
    void aDroppedReplicaIsReclaimedWithoutACheckpoint() {
        write(IntStream.range(0, 1_000), 1_000);
        store.write(StoreSamples.deleted(0, 0, 9), List.of());

        reclaimTo(EMPTY_BYTES, FREE_BYTES);
    }

    @Test
    void theExpiryIndexKeepsOnlyTheEntriesOfExistingKeys() {
        long farFuture = 4_000_000_000_000L;
        List<String> keys = IntStream.range(0, 1_000)
                .mapToObj(i -> key(i) + randomText(200))
                .toList();
        flush(keys.stream().map(key -> put(key, expiring(1, "v", farFuture))).toList());
        flush(IntStream.range(0, 1_000).filter(i -> i % 200 != 0), i -> StoreSamples.delete(keys.get(i)));

        reclaimTo(EMPTY_BYTES, FREE_BYTES);

        assertThat(store.expired(0, 0, farFuture, 100).due()).hasSize(5);
    }

    @Test
    void whatASnapshotRetainedIsReclaimedAfterItIsClosed() {
        write(IntStream.range(0, 10), BLOB_BYTES);
        try (SnapshotSource _ = store.openSnapshot(0)) {
            write(IntStream.range(10, 20), BLOB_BYTES);
            delete(IntStream.range(0, 20));
            reclaimTo(11 * BLOB_BYTES, FREE_BYTES);
        }

        reclaimTo(EMPTY_BYTES, FREE_BYTES);
    }

    @Test
    void aMinorityOfDeletedBlobsIsReclaimedWithinTheFreeSpace() {
        long freeBytes = 35 * BLOB_BYTES;
        for (int file = 0; file < 16; file++) {
            write(IntStream.range(20 * file, 20 * file + 20), BLOB_BYTES);
        }
        delete(IntStream.range(0, 320).filter(number -> number % 5 < 2));
        long fullBytes = storedBytes();

        reclaimTo(fullBytes - 80 * BLOB_BYTES, freeBytes);

        assertThat(peakBytes - fullBytes).isLessThan(freeBytes);
        assertThat(StoreSamples.everything(store, 0).size()).isEqualTo(192);
    }

    @Test
    @Tag("slow")
    void tablesThatExceedTheFreeSpaceAreCompactedInSteps() {
        long freeBytes = 48L << 20;
        store.diskSpace(freeBytes, false);
        for (int file = 0; file < 8; file++) {
            write(IntStream.range(1_000 * file, 1_000 * file + 1_000), 12_000);
        }
        Rocks.awaitQuiet(store);
        delete(IntStream.range(0, 8_000).filter(number -> number % 8 == 0));
        long fullBytes = storedBytes();

        // Zstandard compresses each value to three quarters.
        reclaimTo(7_000 * 9_300, freeBytes);

        assertThat(peakBytes - fullBytes).isLessThan(freeBytes);
    }
}
