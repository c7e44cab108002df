package io.quorate.storage.store.rocksdb;

import static io.quorate.storage.store.StoreSamples.content;
import static io.quorate.storage.store.StoreSamples.install;
import static io.quorate.storage.store.StoreSamples.key;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.StoredChange;
import io.quorate.core.redis.RedisEnvironment.Stored;
import io.quorate.platform.files.DurableFiles;
import io.quorate.storage.store.StoreSamples;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The RocksDB store with corrupt or missing files. */
@SuppressWarnings("NullAway.Init")
class RocksDamageTest {
    private static final int PARTITIONS = 8;
    private static final int KEYS = 200;
    private static final int MOST_BATCHES = 1_000;

    @TempDir
    Path directory;

    private final Random random = new Random(1);
    private final Map<Integer, NavigableMap<Bytes, Record>> written = new TreeMap<>();
    private RocksMemory memory;
    private KeyValueStore store;

    @BeforeEach
    void open() throws Exception {
        memory = RocksMemory.allocate(RocksSettings.DEFAULT);
        directory = directory.resolve("store");
        store = RocksStore.open(directory, memory);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            write(partition, 1);
        }
        store.sync();
    }

    @AfterEach
    void close() {
        store.close();
        memory.close();
    }

    private void write(int partition, int index) {
        List<StoredChange> changes = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            byte[] text = new byte[50];
            random.nextBytes(text);
            StoredChange change =
                    put("k%03d".formatted(i), record(index, HexFormat.of().formatHex(text)));
            changes.add(change);
            written.computeIfAbsent(partition, _ -> new TreeMap<>())
                    .put(change.key(), change.record().orElseThrow());
        }
        store.write(meta(partition, 0, index), changes);
    }

    private void flipABit() throws Exception {
        store.close();
        Path largest = DurableFiles.list(directory).stream()
                .filter(file -> file.toString().endsWith(".sst"))
                .max(Comparator.comparingLong(RocksDamageTest::size))
                .orElseThrow();
        Rocks.flipABit(largest.toFile());
        store = RocksStore.open(directory, memory);
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<Integer> corrupted() {
        List<Integer> corrupted = new ArrayList<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            try {
                assertThat(content(store, partition).equals(written.get(partition)))
                        .isTrue();
            } catch (CorruptionException corruption) {
                assertThat(corruption.partition()).isEqualTo(partition);
                corrupted.add(partition);
            }
        }
        return corrupted;
    }

    @Test
    void aFlippedBitDamagesNoOtherReplicas() throws Exception {
        flipABit();
        assertThat(corrupted()).hasSizeBetween(1, 2);
    }

    @Test
    void aCachedReadDoesNotTakeAnUnreadableKeyForAbsent() throws Exception {
        flipABit();
        for (int partition : corrupted()) {
            for (Bytes key : written.getOrDefault(partition, new TreeMap<>()).keySet()) {
                assertThat(store.readCached(partition, Space.KEYS, key))
                        .isNotEqualTo(Optional.of(new Stored(Optional.empty())));
            }
        }
    }

    @Test
    void aStoreStoppedByAFailedCompactionResumesAfterARestart() throws Exception {
        flipABit();
        assertThatExceptionOfType(UncheckedIOException.class)
                .isThrownBy(() -> {
                    for (int index = 2; index < MOST_BATCHES; index++) {
                        writeAll(index);
                    }
                })
                .withMessageContaining(RocksStore.FILES_ARE_CORRUPTED);
        store.close();

        store = RocksStore.open(directory, memory);
        for (int index = MOST_BATCHES; index < MOST_BATCHES + 10; index++) {
            writeAll(index);
        }
        assertThat(corrupted()).hasSizeBetween(1, 2);
    }

    private void writeAll(int index) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            write(partition, index);
        }
        store.sync();
    }

    @Test
    void aRepairedStoreDiscardsTheCorruptFile() throws Exception {
        flipABit();
        for (int partition : corrupted()) {
            install(store, meta(partition, 1, 20), written.getOrDefault(partition, new TreeMap<>()));
        }
        for (int index = 2; store.maintain(); index++) {
            write(0, index);
        }
        assertThat(corrupted()).isEmpty();
        assertThat(store.maintain()).isFalse();
        assertThat(DurableFiles.list(Objects.requireNonNull(directory.getParent())))
                .containsExactly(directory);
    }

    @Test
    void afterACorruptPageTheOtherReplicasMigrateWithTheirPages() throws Exception {
        store.write(meta(0, 0, 2), StoreSamples.pages(StoreSamples.pagesId("", 1), 50));
        store.write(meta(5, 0, 2), StoreSamples.pages(StoreSamples.pagesId("", 1), 5_000));
        store.sync();
        long digest = store.digest(0);
        flipABit();
        assertThat(corrupted()).as("the keys are intact").isEmpty();

        assertThatExceptionOfType(CorruptionException.class)
                .isThrownBy(() -> store.pagesFrom(5, Bytes.EMPTY, 5_000))
                .matches(corruption -> corruption.partition() == 5);
        install(store, meta(5, 1, 20), written.getOrDefault(5, new TreeMap<>()));
        for (int step = 0; step <= PARTITIONS; step++) {
            store.maintain();
        }

        assertThat(DurableFiles.list(Objects.requireNonNull(directory.getParent())))
                .containsExactly(directory);
        assertThat(store.digest(0)).isEqualTo(digest);
        assertThat(store.hasPages(5)).isFalse();
    }

    @Test
    void readsSucceedDuringAMigration() throws Exception {
        store.close();
        Files.createDirectories(directory.resolveSibling("store-next"));
        store = RocksStore.open(directory, memory);
        AtomicBoolean done = new AtomicBoolean();
        try (ExecutorService pool = Executors.newFixedThreadPool(1)) {
            Future<?> reader = pool.submit(() -> {
                for (int i = 0; !done.get(); i++) {
                    assertThat(store.read(i % PARTITIONS, Space.KEYS, key("k100")))
                            .isPresent();
                    assertThat(store.recordsFrom(i % PARTITIONS, key("k100"), 3))
                            .hasSize(3);
                }
            });
            while (store.maintain() && !reader.isDone()) {
                Thread.onSpinWait();
            }
            done.set(true);
            reader.get();
        }
        assertThat(corrupted()).isEmpty();
    }

    @Test
    void aMissingFileIsDamage() throws Exception {
        store.close();
        for (Path file : DurableFiles.list(directory)) {
            if (file.toString().endsWith(".sst") && size(file) > 20_000) {
                Files.delete(file);
            }
        }
        store = RocksStore.open(directory, memory);
        assertThat(corrupted()).hasSize(PARTITIONS);
    }
}
