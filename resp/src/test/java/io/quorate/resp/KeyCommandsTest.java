package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Problem;
import io.quorate.core.port.AccessService;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.transaction.TransactionPlan;
import io.quorate.resp.execution.RedisSettings;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single-key, multi-key, expiry and scan commands. */
class KeyCommandsTest {
    private final FakeKeyspace cluster = new FakeKeyspace();
    private final FakeConnection connection = new FakeConnection(cluster);

    private static String keys(int count) {
        return IntStream.range(0, count).mapToObj(i -> "k" + i).collect(Collectors.joining(" "));
    }

    @Test
    void aMultiKeyCommandIsSplitOnlyBeyondTheLimitsOfATransaction() {
        assertThat(connection.call("MGET " + keys(TransactionPlan.MAX_KEYS))).startsWith("*1024 ");
        assertThat(cluster.runs).singleElement().matches(RedisBatch::spansPartitions);
        cluster.runs.clear();
        assertThat(connection.call("MGET " + keys(TransactionPlan.MAX_KEYS + 1)))
                .startsWith("*1025 ");
        assertThat(cluster.runs).hasSize(FakeKeyspace.PARTITIONS).noneMatch(RedisBatch::spansPartitions);
    }

    @Test
    void multiKeyCommandsSpanPartitions() {
        String pairs = IntStream.range(0, 50).mapToObj(i -> "k" + i + " v" + i).collect(Collectors.joining(" "));
        assertThat(connection.call("MSET " + pairs)).isEqualTo("+OK");
        assertThat(connection.call("MGET k0 nothing k49 k0")).isEqualTo("*4 $2 v0 $-1 $3 v49 $2 v0");
        assertThat(connection.call("EXISTS " + keys(60) + " k0")).isEqualTo(":51");
        assertThat(connection.call("TOUCH k0 k1 nothing")).isEqualTo(":2");
        assertThat(connection.call("DEL k0 k0 k1")).isEqualTo(":2");
        assertThat(connection.call("UNLINK " + keys(60))).isEqualTo(":48");
        assertThat(cluster.records).isEmpty();
        assertThat(connection.call("TYPE k0")).isEqualTo("+none");
        connection.call("SET k0 v");
        assertThat(connection.call("TYPE k0")).isEqualTo("+string");
    }

    @Test
    void manyKeysOfOnePartitionNeedSeveralEntries() {
        String pairs =
                IntStream.range(0, 20_000).mapToObj(i -> "{t}" + i + " v").collect(Collectors.joining(" "));
        assertThat(connection.call("MSET " + pairs)).isEqualTo("+OK");
        assertThat(cluster.records).hasSize(20_000);
        assertThat(cluster.runs.getFirst().atomicCommands()).hasSizeGreaterThan(1);
        assertThat(connection.call("MSET {t}a 1 {t}a 2")).isEqualTo("+OK");
        assertThat(cluster.text("{t}a")).isEqualTo("2");
    }

    @Test
    void aFailureOfOnePartitionFailsTheCommand() {
        cluster.nextRuns.add(new RedisOutcome.NotServed(Problem.NO_QUORUM, "two are away"));
        assertThat(connection.call("DEL " + keys(20))).isEqualTo("-NOREPLICAS two are away");
    }

    @Test
    void strictMultikeyRejectsCommandsThatSpanPartitions() {
        RedisSettings strict = FakeConnection.settings(7_001, true, false, AccessService.OPEN);
        FakeConnection strictly = new FakeConnection(cluster, strict, FakeConnection.newRegistry());
        assertThat(strictly.call("MGET " + keys(20))).startsWith("-CROSSSLOT ");
        assertThat(strictly.call("MGET {t}1 {t}2")).isEqualTo("*2 $-1 $-1");
    }

    @Test
    void msetnxIsAtomic() {
        assertThat(connection.call("MSETNX {t}1 a {t}2 b")).isEqualTo(":1");
        assertThat(connection.call("MSETNX {t}2 c {t}3 d")).isEqualTo(":0");
        assertThat(cluster.text("{t}3")).isEqualTo("(none)");
        assertThat(connection.call("MSETNX {t}4 c {t}4 d")).isEqualTo(":1");
        assertThat(cluster.text("{t}4")).isEqualTo("d");
        assertThat(connection.call("MSETNX {t}5")).isEqualTo("-ERR wrong number of arguments for 'msetnx' command");
        assertThat(connection.call("MSETNX {t}5 a {t}6"))
                .isEqualTo("-ERR wrong number of arguments for 'msetnx' command");
        String pairs = IntStream.range(0, 20).mapToObj(i -> "k" + i + " v").collect(Collectors.joining(" "));
        assertThat(connection.call("MSETNX " + pairs)).isEqualTo(":1");
        assertThat(cluster.runs.getLast().spansPartitions()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"EXPIRE k 100", "PEXPIRE k 100000", "EXPIREAT k 4000000000", "PEXPIREAT k 4000000000000"})
    void anExistingKeyCanBeGivenATtl(String line) {
        assertThat(connection.call(line)).isEqualTo(":0");
        cluster.store("k", "v");
        assertThat(connection.call(line)).isEqualTo(":1");
        assertThat(connection.call("TTL k")).isNotEqualTo(":-1");
        assertThat(connection.call("PERSIST k")).isEqualTo(":1");
        assertThat(connection.call("PERSIST k")).isEqualTo(":0");
        assertThat(connection.call("TTL k")).isEqualTo(":-1");
        assertThat(connection.call("PERSIST nothing")).isEqualTo(":0");
    }

    @ParameterizedTest
    @CsvSource({"EXPIRE k 0", "PEXPIRE k -5", "EXPIREAT k 1", "PEXPIREAT k -1", "EXPIREAT k 1 LT"})
    void anExpiryInThePastDeletesTheKey(String line) {
        cluster.store("k", "v");
        assertThat(connection.call(line)).isEqualTo(":1");
        assertThat(connection.call("EXISTS k")).isEqualTo(":0");
        assertThat(connection.call("TTL k")).isEqualTo(":-2");
    }

    @Test
    void theMaximumTimestampStillExpires() {
        String greatest = Long.toString(Long.MAX_VALUE);
        cluster.store("k", "v");
        assertThat(connection.call("PEXPIREAT k " + greatest + " LT")).isEqualTo(":1");
        assertThat(connection.call("PEXPIRETIME k")).isEqualTo(":" + greatest);
        assertThat(connection.call("PEXPIREAT k " + greatest + " GT")).isEqualTo(":0");
        assertThat(connection.call("PERSIST k")).isEqualTo(":1");
    }

    @Test
    void expireOptionsTestTheCurrentExpiry() {
        cluster.store("k", "v");
        assertThat(connection.call("EXPIRE k 100 XX")).isEqualTo(":0");
        assertThat(connection.call("EXPIRE k 100 GT")).isEqualTo(":0");
        assertThat(connection.call("EXPIRE k 100 LT")).isEqualTo(":1");
        assertThat(connection.call("EXPIRE k 200 NX")).isEqualTo(":0");
        assertThat(connection.call("EXPIRE k 200 LT")).isEqualTo(":0");
        assertThat(connection.call("EXPIRE k 200 GT")).isEqualTo(":1");
        assertThat(connection.call("EXPIRE k 300 XX")).isEqualTo(":1");
        assertThat(connection.call("TTL k")).isEqualTo(":300");
        assertThat(connection.call("EXPIRE k x NX GT")).startsWith("-ERR NX and XX, GT or LT options");
        assertThat(connection.call("EXPIRE k 100 GT LT")).startsWith("-ERR GT and LT options");
        assertThat(connection.call("EXPIRE k 100 FOO")).isEqualTo("-ERR Unsupported option FOO");
        assertThat(connection.call("EXPIRE k 9223372036854775807"))
                .isEqualTo("-ERR invalid expire time in 'expire' command");
        assertThat(connection.call("PEXPIREAT k 9223372036854775807")).isEqualTo(":1");
    }

    @Test
    void aScanReturnsEveryKeyOnce() {
        for (int i = 0; i < 500; i++) {
            cluster.store("key" + i, "v");
        }
        TreeSet<String> found = new TreeSet<>();
        int calls = 0;
        String cursor = "0";
        do {
            List<String> response =
                    List.of(connection.call("SCAN " + cursor + " COUNT 7").split(" ", -1));
            cursor = response.get(2);
            for (int i = 5; i < response.size(); i += 2) {
                assertThat(found.add(response.get(i))).as(response.get(i)).isTrue();
            }
            calls++;
        } while (!cursor.equals("0") && calls < 1_000);
        assertThat(found).hasSize(500);
        assertThat(calls).isBetween(500 / 7, 500);
        assertThat(connection.call("DBSIZE")).isEqualTo(":500");
        assertThat(connection.call("RANDOMKEY")).startsWith("$").contains("key");
    }

    @Test
    void aScanFiltersByPatternAndType() {
        cluster.store("user:1", "v");
        cluster.store("user:2", "v");
        cluster.store("other", "v");
        assertThat(connection.call("SCAN 0 MATCH user:* COUNT 1000"))
                .contains("user:1", "user:2")
                .doesNotContain("other");
        connection.call("HSET fields f v");
        assertThat(connection.call("SCAN 0 TYPE string COUNT 1000"))
                .contains("other")
                .doesNotContain("fields");
        assertThat(connection.call("SCAN 0 TYPE hash COUNT 1000")).isEqualTo("*2 $1 0 *1 $6 fields");
        assertThat(connection.call("KEYS user:?")).startsWith("*2 ").contains("user:1", "user:2");
        assertThat(connection.call("SCAN 0 COUNT 0")).isEqualTo("-ERR syntax error");
        assertThat(connection.call("SCAN x")).isEqualTo("-ERR invalid cursor");
        assertThat(connection.call("RANDOMKEY")).startsWith("$");
    }
}
