package io.quorate.storage.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyReadAheadTest {

    private static final int KEYS = 20_000;

    private final RocksMemory memory = RocksMemory.allocate(RocksSettings.DEFAULT);
    private final RocksDatabase database;
    private final KeyReadAhead keys;
    private int pointReads;

    KeyReadAheadTest(@TempDir Path directory) throws StoreOpenException {
        RocksDatabase opened = RocksDatabase.open(directory, memory, false);
        database = opened;
        keys = new KeyReadAhead(opened, null, key -> {
            pointReads++;
            return opened.value(RocksFamily.DATA, key);
        });
        try (RocksBatch batch = database.batch(0)) {
            IntStream.range(0, KEYS).filter(number -> number % 7 != 0).forEach(number -> {
                batch.put(
                        RocksFamily.DATA,
                        DataKeys.of(0, 1, key(number)),
                        key(number).toArray());
                if (isDeleted(number)) {
                    batch.delete(RocksFamily.DATA, DataKeys.of(0, 1, key(number)));
                }
            });
            batch.put(RocksFamily.DATA, DataKeys.of(0, 2, key(0)), new byte[1]);
            batch.write();
        }
    }

    @AfterEach
    void close() {
        database.close();
        memory.close();
    }

    /** There is a long run of tombstones. Besides, every seventh key has never existed. */
    private static boolean isDeleted(int number) {
        return number >= 5_000 && number < 8_000;
    }

    private static Bytes key(int number) {
        return Bytes.utf8("k" + (100_000 + number));
    }

    private void assertReads(List<Integer> numbers) {
        assertThat(numbers)
                .filteredOn(number -> {
                    boolean exists = number < KEYS && number % 7 != 0 && !isDeleted(number);
                    return !Arrays.equals(
                            keys.value(0, 1, key(number)), exists ? key(number).toArray() : null);
                })
                .isEmpty();
    }

    @Test
    void ascendingKeysNeedFewPointReads() {
        assertReads(IntStream.range(0, KEYS + 100).boxed().toList());

        assertThat(pointReads).isLessThan(KEYS / 50);
        assertThat(keys.value(0, 2, key(0))).containsExactly(0);
    }

    @Test
    void keysInAnyOtherOrderAreReadSingly() {
        List<Integer> numbers = new ArrayList<>(IntStream.range(0, KEYS).boxed().toList());
        Collections.shuffle(numbers, new Random(1));

        assertReads(numbers);

        assertThat(pointReads).isGreaterThan(KEYS * 49 / 50);
    }

    @Test
    void runsWithRepetitionsAndStepsBackFindTheSame() {
        Random random = new Random(Long.getLong("quorate.seed", 0));

        assertReads(IntStream.iterate(0, last -> Math.floorMod(last + random.nextInt(-1, 5), KEYS + 100))
                .limit(2 * KEYS)
                .boxed()
                .toList());
    }
}
