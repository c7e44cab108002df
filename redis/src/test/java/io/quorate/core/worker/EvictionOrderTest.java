package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.cluster.SizeLimit.Policy;
import io.quorate.core.key.Database;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.replica.table.MemoryRange;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What is evicted, and how much, depends neither on the order of the keys nor on their types and sizes. */
class EvictionOrderTest extends RedisScenario {
    private static final int FEW_KEYS = 1_500;

    /** More than a leader's sample holds. */
    private static final int MANY_KEYS = 7_000;

    private final Random random = new Random(Long.getLong("quorate.seed", 0));

    /** Where the keys that deserve eviction are among the others. */
    enum Layout {
        FIRST,
        LAST,
        SCATTERED
    }

    static Stream<Arguments> cases() {
        return Stream.of(Policy.ALLKEYS_LRU, Policy.ALLKEYS_LFU, Policy.VOLATILE_TTL)
                .flatMap(policy -> Stream.of(Layout.values())
                        .flatMap(layout ->
                                Stream.of(FEW_KEYS, MANY_KEYS).map(keys -> Arguments.of(policy, layout, keys))));
    }

    private List<String> names(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(_ -> prefix + Long.toHexString(random.nextLong()))
                .toList();
    }

    private void each(List<String> keys, String command) {
        for (int from = 0; from < keys.size(); from += 500) {
            assertThat(call(
                            1,
                            keys.subList(from, Math.min(keys.size(), from + 500)).stream()
                                    .map(key -> command.replace("%s", key))
                                    .toArray(String[]::new)))
                    .doesNotContain("ERR", "OOM");
        }
    }

    private void store(List<String> keys, int seconds) {
        each(keys, "SET %s " + "v".repeat(50) + " EX " + seconds);
    }

    private int existing(List<String> keys) {
        return Integer.parseInt(call(1, "EXISTS " + String.join(" ", keys)));
    }

    private void pause() {
        for (int step = 0; step < 30; step++) {
            run("wait 100ms", "settle");
        }
    }

    private long storedBytes() {
        pause();
        run("checkpoint w1", "settle");
        return flushedBytes();
    }

    private long flushedBytes() {
        return cluster.worker("w1").disk.counts(ScenarioCluster.PARTITION, MemoryRange.NONE).stream()
                .filter(counts -> counts.database().code() == 1)
                .mapToLong(KeyCounts::bytes)
                .sum();
    }

    private void limit(long bytes, Policy policy) {
        limits = List.of(new SizeLimit(new Database(1), bytes, policy));
    }

    /** Limits the database to a share of its present size, and returns the limit. */
    private long shrink(double share, Policy policy) {
        long bytes = (long) (storedBytes() * share);
        limit(bytes, policy);
        call(1, "SET trigger 1 EX 99999999");
        return bytes;
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Tag("background")
    void theKeysThatDeserveItGo(Policy policy, Layout layout, int count) {
        long limit = count * 115L;
        limit(limit, policy);
        List<String> cold = names(layout == Layout.FIRST ? "a" : layout == Layout.LAST ? "z" : "m", count * 4 / 10);
        List<String> kept = names("m", count * 3 / 10);
        List<String> read = names("m", count / 10);
        store(read, 63_000_000);
        pause();
        store(cold, 7_200);
        pause();
        store(kept, 63_000_000);
        each(read, "GET %s");
        each(cold, "TYPE %s");
        pause();
        for (int round = 0; round < 100 && evictedKeys < count / 5; round++) {
            List<String> added = names("m", count / 100);
            store(added, 63_000_000);
            run("wait 30ms", "settle");
        }
        assertThat(storedBytes()).isBetween(limit * 94 / 100, limit);
        assertThat(evictedKeys).isGreaterThanOrEqualTo(count / 5);
        assertThat(existing(read)).isEqualTo(read.size());
        assertThat(existing(kept)).isEqualTo(kept.size());
    }

    @ParameterizedTest
    @EnumSource(names = {"ALLKEYS_LRM", "VOLATILE_LRM"})
    void byModificationOnlyAWriteKeepsAKey(Policy policy) {
        limit(60_000, policy);
        List<String> changed = names("m", 300);
        List<String> read = names("m", 300);
        each(changed, "HSET %s field " + "v".repeat(50) + ";EXPIRE %s 9999");
        pause();
        store(read, 9_999);
        pause();
        each(changed, "HSET %s field " + "w".repeat(50));
        pause();
        each(read, "GET %s");
        pause();
        store(names("m", 200), 9_999);
        pause();
        assertThat(existing(changed)).isEqualTo(changed.size());
        assertThat(existing(read)).isLessThan(read.size() - 100);
    }

    @Test
    void writesWaitForASlowSampleButNotForLong() {
        String write = "SET %s " + "v".repeat(1_000);
        limit(100_000, Policy.ALLKEYS_LRU);
        run("hold w1 scans");
        int written = 0;
        do {
            send(1, write.formatted("key" + written++));
            run("settle", "wait 10ms", "settle", "wait 10ms", "settle", "wait 10ms", "settle");
        } while (!isPending());
        assertThat(written).isBetween(100, 107);

        for (int step = 0; step < 22; step++) {
            run("wait 100ms", "settle");
        }
        assertThat(isPending()).isFalse();
        assertThat(evictedKeys).isZero();
    }

    /** A leader that has seen none of the writes, as after a failover. */
    @ParameterizedTest
    @EnumSource(names = {"ALLKEYS_LRU", "VOLATILE_LRU", "VOLATILE_LFU", "VOLATILE_TTL"})
    void aNewLimitTakesTheOldestKeysWhereverTheyAre(Policy policy) {
        List<String> old = names("z", MANY_KEYS / 5);
        List<String> recent = names("a", MANY_KEYS * 4 / 5);
        store(old, 7_200);
        pause();
        pause();
        store(recent, 63_000_000);
        long limit = shrink(0.9, policy);
        assertThat(storedBytes()).isBetween(limit * 94 / 100, limit);
        assertThat(existing(recent)).isEqualTo(recent.size());
    }

    @ParameterizedTest
    @CsvSource({"ALLKEYS_RANDOM, " + FEW_KEYS, "VOLATILE_RANDOM, " + MANY_KEYS})
    void randomEvictionTreatsAllPrefixesAlike(Policy policy, int count) {
        List<String> first = names("a", count / 2);
        List<String> last = names("z", count / 2);
        store(first, 7_200);
        store(last, 7_200);
        shrink(0.9, policy);
        pause();
        assertThat(existing(first)).isBetween(count * 41 / 100, count * 46 / 100);
        assertThat(existing(last)).isBetween(count * 41 / 100, count * 46 / 100);
    }

    /** The size that operators see includes only the pages that are flushed. */
    @Test
    void theSizeIsKeptCurrentBelowTheLimit() {
        limit(1 << 20, Policy.NOEVICTION);
        call(1, "RPUSH jobs" + (" " + "j".repeat(1_000)).repeat(100));
        pause();
        assertThat(flushedBytes()).isBetween(100_000L, 120_000L);
    }

    /** Measuring them reads more than a command may on the event loop. */
    @Test
    void collectionsOfLargeElementsAreEvicted() {
        String member = "m".repeat(400_000);
        for (String key : List.of("a", "b")) {
            IntStream.range(0, 18).forEach(number -> call(1, "ZADD " + key + " 1 " + number + member));
            pause();
        }
        shrink(0.9, Policy.ALLKEYS_LRU);
        pause();
        assertThat(call(1, "EXISTS a", "EXISTS b")).isEqualTo("0 1");
    }

    private static String words(int count, IntFunction<String> word) {
        return IntStream.range(0, count).mapToObj(word).collect(Collectors.joining(" "));
    }

    /** Each shape has about 20 KB, in few elements. */
    private List<String> create(String shape) {
        String kilobyte = "x".repeat(1_000);
        return switch (shape) {
            case "hash" -> List.of("HSET %s " + words(20, field -> field + " " + kilobyte));
            case "skewed" -> List.of("HSET %s body " + kilobyte.repeat(20) + " " + words(100, field -> field + " v"));
            case "list" -> List.of("RPUSH %s " + words(4, _ -> kilobyte.repeat(5)));
            case "set" -> List.of("SADD %s " + words(20, member -> member + kilobyte));
            case "zset" -> List.of("ZADD %s " + words(10, member -> "1 " + member + kilobyte));
            case "stream" ->
                List.of(
                        "XADD %s * f v",
                        "XGROUP CREATE %s g 0;"
                                + words(20, name -> "XGROUP CREATECONSUMER %s g " + name + kilobyte + ";")
                                        .replace("; ", ";")
                                + "XLEN %s");
            default -> List.of("SET %s " + kilobyte.repeat(20));
        };
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        hash,   ALLKEYS_LRU
        skewed, ALLKEYS_LFU
        list,   ALLKEYS_RANDOM
        set,    VOLATILE_LRU
        zset,   VOLATILE_TTL
        stream, VOLATILE_LFU
        string, VOLATILE_RANDOM
        """)
    void largeKeysAmongSmallOnesDoNotEmptyTheDatabase(String shape, Policy policy) {
        List<String> large = names("a", 60);
        for (String command : create(shape)) {
            large.forEach(key -> each(List.of(key), command));
        }
        each(large, "EXPIRE %s 7200");
        pause();
        List<String> small = names("s", random.nextBoolean() ? FEW_KEYS : MANY_KEYS);
        store(small, 9_000);
        long limit = shrink(0.95, policy);
        assertThat(storedBytes()).isBetween(limit * 93 / 100, limit);
    }
}
