package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.cluster.SizeLimit.Policy;
import io.quorate.core.key.Database;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Database 1 has room for about 100 values, and database 2 in the same partition has no limit. */
class SizeLimitsTest extends RedisScenario {
    private static final int LIMIT = 104_000;
    private static final String VALUE = "v".repeat(1_000);

    private void limit(Policy policy) {
        limits = List.of(new SizeLimit(new Database(1), LIMIT, policy));
    }

    private String set(String key, String options) {
        return call(1, "SET " + key + " " + VALUE + options);
    }

    private String putOverHttp(String key) {
        var put = new Command.Put(
                new Database(1).stored(Bytes.utf8(key)),
                Value.raw(Bytes.utf8(VALUE), ""),
                Condition.ALWAYS,
                Lifetime.FOREVER);
        cluster.write(key, "w3", WriteRequest.of(put), TIMEOUT_NANOS);
        run("settle");
        return cluster.result(key);
    }

    private void fill(String prefix, int count, String options) {
        for (int number = 0; number < count; number++) {
            assertThat(set(prefix + number, options)).isEqualTo("OK");
        }
    }

    private int existing(String prefix, int count) {
        return Integer.parseInt(call(
                1,
                IntStream.range(0, count)
                        .mapToObj(number -> prefix + number)
                        .collect(Collectors.joining(" ", "EXISTS ", ""))));
    }

    private int fillUntilRefused(String command) {
        int accepted = (int) IntStream.range(0, 200)
                .takeWhile(number ->
                        !call(1, command.formatted(number) + " " + VALUE).startsWith("OOM "))
                .count();
        assertThat(accepted).isLessThan(200);
        return accepted;
    }

    @ParameterizedTest
    @EnumSource(names = "NOEVICTION", mode = EnumSource.Mode.EXCLUDE)
    void everyReplicaStaysNearTheLimit(Policy policy) {
        limit(policy);
        call(2, "SET other 1 EX 900");
        fill("k", 300, " EX 900");
        run("wait 1s", "settle", "wait 1s", "settle");
        int left = existing("k", 300);
        assertThat(left).isBetween(90, 110);
        assertThat(evictedKeys).isEqualTo(300L - left);
        assertThat(cluster.all())
                .allMatch(worker -> left
                        == IntStream.range(0, 300)
                                .filter(number -> !worker.held(new Database(1).stored(Bytes.utf8("k" + number)))
                                        .isEmpty())
                                .count());
        assertThat(call(2, "GET other")).isEqualTo("1");
    }

    @ParameterizedTest
    @EnumSource(names = {"ALLKEYS_LRU", "ALLKEYS_LFU"})
    void neighboringKeysThatAreReadSurvive(Policy policy) {
        limit(policy);
        fill("hot", 30, "");
        for (int round = 0; round < 60; round++) {
            assertThat(existing("hot", 30)).isEqualTo(30);
            fill(Integer.toHexString(Integer.reverse(round)) + ":", 5, "");
        }
        assertThat(evictedKeys).isGreaterThan(200);
    }

    @Test
    void theNearestExpiriesGoFirst() {
        limit(Policy.VOLATILE_TTL);
        fill("late", 40, " EX 9000");
        fill("soon", 200, " EX 900");
        assertThat(existing("late", 40)).isEqualTo(40);
    }

    @Test
    void keysWithoutATtlAreRefusedOnceNoneWithATtlIsLeft() {
        limit(Policy.VOLATILE_LRU);
        fill("cached", 80, " EX 900");
        int kept = fillUntilRefused("SET kept%d");
        assertThat(existing("kept", 200)).isEqualTo(kept).isBetween(95, 110);
        assertThat(existing("cached", 80)).isZero();
    }

    @Test
    void aFullQueueCanBeConsumedAndThenAcceptsJobsAtOnce() {
        limit(Policy.NOEVICTION);
        int jobs = fillUntilRefused("RPUSH jobs");
        assertThat(call(1, "LLEN jobs")).isEqualTo("" + jobs);
        assertThat(jobs).isBetween(85, 110);
        assertThat(call(2, "SET other " + VALUE)).isEqualTo("OK");
        assertThat(call(1, "LMOVE jobs active LEFT RIGHT", "LPOP jobs 30", "RPUSH jobs " + VALUE))
                .doesNotContain("OOM");
    }

    @Test
    void httpWritesAreRefusedTooUntilTheLimitIsRemoved() {
        limit(Policy.NOEVICTION);
        fillUntilRefused("SET k%d");
        assertThat(putOverHttp("http")).contains("disk-full");
        limits = List.of();
        assertThat(set("more", "")).isEqualTo("OK");
    }

    @ParameterizedTest
    @EnumSource(names = {"NOEVICTION", "ALLKEYS_LRU"})
    void replacedValuesDoNotCount(Policy policy) {
        limit(policy);
        for (int round = 0; round < 4; round++) {
            fill("k", 90, "");
        }
        assertThat(evictedKeys).isZero();
    }

    @Test
    void collectionsAreEvictedWithTheirPagesButPendingDeliveriesAreNot() {
        limit(Policy.ALLKEYS_LRU);
        call(1, "RPUSH jobs job", "QUORATE.POP 7 1 LPOP jobs");
        for (int number = 0; number < 100; number++) {
            assertThat(call(1, "RPUSH list" + number + (" " + VALUE).repeat(3))).isEqualTo("3");
        }
        assertThat(existing("list", 100)).isBetween(27, 37);
        call(1, "QUORATE.SWEEP 7 1 0");
        assertThat(call(1, "LPOP jobs")).isEqualTo("job");
    }

    @Test
    void writesOverHttpAloneStayNearTheLimit() {
        limit(Policy.ALLKEYS_LRU);
        for (int number = 0; number < 250; number++) {
            putOverHttp("k" + number);
            run("wait 10ms", "settle");
        }
        for (int round = 0; round < 20; round++) {
            run("wait 10ms", "settle");
        }
        assertThat(existing("k", 250)).isBetween(90, 110);
    }

    @Test
    void aNewLimitShrinksTheDatabase() {
        fill("k", 300, "");
        limit(Policy.ALLKEYS_LRU);
        fill("new", 20, "");
        run("wait 1s", "settle", "wait 1s", "settle");
        assertThat(existing("k", 300) + existing("new", 20)).isBetween(90, 110);
    }
}
