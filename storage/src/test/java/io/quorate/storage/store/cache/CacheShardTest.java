package io.quorate.storage.store.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CacheShardTest {
    private static final int MIB = 1 << 20;

    private final SplittableRandom random = new SplittableRandom(Long.getLong("quorate.seed", 0));
    private CacheShard shard = shardOf(MIB);

    @ParameterizedTest
    @ValueSource(ints = {0, 200_000, MIB, 64 * MIB})
    void aKeyHasItsLastValueOrNone(int limitBytes) {
        shard = shardOf(limitBytes);
        Map<Integer, byte[]> model = new HashMap<>();
        int hits = 0;
        for (int step = 0; step < 100_000; step++) {
            int key = random.nextInt(3_000);
            switch (random.nextInt(5)) {
                case 0 -> {
                    shard.remove(hash(key), key(key));
                    model.remove(key);
                }
                case 1, 2 -> model.put(key, put(key, random.nextInt(random.nextInt(50) == 0 ? 70_000 : 600)));
                default -> {
                    byte[] value = get(key);
                    byte[] expected = model.get(key);
                    boolean mustBeCached = limitBytes > MIB && expected != null;
                    if (value != null || mustBeCached) {
                        assertThat(value).isEqualTo(expected);
                        hits++;
                    }
                }
            }
            if (step % 10_000 == 9_999) {
                IntStream.range(300, 3_000).forEach(removed -> shard.remove(hash(removed), key(removed)));
                model.keySet().removeIf(removed -> removed >= 300);
                IntStream.range(0, 100).forEach(_ -> shard.shrink());
                assertThat(shard.bytes()).isLessThan(2 * shard.liveBytes() + 150_000);
            }
            assertThat(shard.bytes()).isLessThanOrEqualTo(Math.max(limitBytes, 1_024));
        }
        assertThat(hits > 1_000).isEqualTo(limitBytes > 0);
    }

    @Test
    void theMemoryFollowsTheLiveDataAndNotTheLimit() {
        shard = shardOf(64 * MIB);
        IntStream.range(0, 1_000).forEach(key -> put(key, 1_000));
        for (int key = 1_000; key < 50_000; key++) {
            put(key, 500);
            shard.remove(hash(key - 1), key(key == 1_000 ? -1 : key - 1));
        }

        assertThat(shard.bytes()).isLessThan(3 * MIB / 2);
        assertThat(IntStream.range(0, 1_000)).allMatch(key -> get(key) != null);
    }

    @Test
    void absentKeysTakeASmallShareOfTheLimit() {
        shard = shardOf(64 * MIB);
        IntStream.range(0, 1_000).forEach(key -> put(key, 1_000));
        IntStream.range(1_000, 400_000).forEach(key -> put(key, 0));

        assertThat(shard.bytes()).isLessThan(4 * MIB);
        assertThat(IntStream.range(0, 1_000)).allMatch(key -> get(key) != null);
        assertThat(get(399_999)).isEmpty();
    }

    @Test
    void thatShareAlsoLimitsAbsentKeysThatWereRead() {
        shard = shardOf(64 * MIB);
        for (int key = 0; key < 400_000; key++) {
            put(key, 0);
            assertThat(get(key)).isEmpty();
        }

        assertThat(shard.bytes()).isLessThan(3 * MIB);
    }

    @Test
    void theKeysOfFinishedJobsDoNotDisplaceExpiredKeysThatAreStillRead() {
        shard = shardOf(24 * MIB);
        int pages = 1_000;
        int jobs = 60_000;
        IntStream.range(0, pages).forEach(page -> put(page, 0));
        int misses = 0;
        for (int job = pages; job < pages + jobs; job++) {
            put(job, 0);
            put(random.nextInt(pages), random.nextInt(3) == 0 ? 4_000 : 0);
            misses += get(random.nextInt(pages)) == null ? 1 : 0;
        }

        assertThat(misses).isLessThan(jobs / 50);
    }

    @Test
    void theMemoryOfUnreachableEntriesIsReused() {
        shard = shardOf(64 * MIB);
        IntStream.range(0, 4_000).forEach(key -> put(key, 1_000));
        shard.retain(key -> key.getLong() >= 3_000);
        IntStream.range(4_000, 7_000).forEach(key -> put(key, 1_000));

        assertThat(shard.bytes()).isLessThan(5 * MIB);
        assertThat(IntStream.range(3_000, 7_000)).allMatch(key -> get(key) != null);
    }

    @Test
    void keysThatAreReadOutlastThoseThatPassThrough() {
        IntStream.range(0, 50).forEach(key -> put(key, 1_000));
        for (int key = 50; key < 20_000; key++) {
            put(key, 1_000);
            assertThat(get(key % 50)).isNotNull();
        }

        assertThat(get(50)).isNull();
        assertThat(get(19_999)).isNotNull();
    }

    @Test
    void aCacheWhoseIndexCannotGrowStillAdmitsKeys() {
        IntStream.range(0, 2_000).forEach(key -> put(key, 1_000));
        IntStream.range(2_000, 60_000).forEach(key -> put(key, 1));

        assertThat(get(59_999)).hasSize(1);
        assertThat(shard.bytes()).isLessThanOrEqualTo(MIB);
    }

    @Test
    void aLargeValueIsWholeOrMissingWhileItsPartsAreEvicted() {
        Map<Integer, byte[]> model = new HashMap<>();
        int hits = 0;
        for (int step = 0; step < 4_000; step++) {
            int key = random.nextInt(30);
            model.put(key, put(key, random.nextInt(150_000)));
            if (step % 100 == 0) {
                shard.resize(random.nextInt(MIB / 4, MIB));
            }
            int other = random.nextInt(30);
            byte[] value = get(other);
            if (value != null) {
                assertThat(value).isEqualTo(model.get(other));
                hits += value.length > 50_000 ? 1 : 0;
            }
        }

        assertThat(hits).isGreaterThan(100);
    }

    @Test
    void aValueThatWouldDisplaceTooMuchOnlyRemovesTheOldOne() {
        put(1, 100_000);
        put(2, 100_000);
        put(2, MIB / 2);

        assertThat(get(1)).hasSize(100_000);
        assertThat(get(2)).isNull();
        assertThat(shard.liveBytes()).isLessThan(110_000);
    }

    @Test
    void aLowerLimitAlsoFreesTheIndex() {
        shard = shardOf(64 * MIB);
        IntStream.range(0, 200_000).forEach(key -> put(key, 1));

        shard.resize(MIB);
        put(1, 1);

        assertThat(shard.bytes()).isLessThan(MIB);
        assertThat(get(1)).hasSize(1);
    }

    private static CacheShard shardOf(int limitBytes) {
        return new CacheShard(limitBytes, limitBytes / 64, () -> {});
    }

    private byte[] put(int key, int length) {
        byte[] value = new byte[length];
        random.nextBytes(value);
        shard.put(hash(key), key(key), Bytes.wrap(value));
        return value;
    }

    private byte @Nullable [] get(int key) {
        return shard.get(hash(key), key(key));
    }

    /** Every three keys share a hash. */
    private static int hash(int key) {
        return ((key / 3) * 0x9E3779B9) >>> 7;
    }

    private static byte[] key(int key) {
        return ByteBuffer.allocate(Long.BYTES).putLong(key).array();
    }
}
