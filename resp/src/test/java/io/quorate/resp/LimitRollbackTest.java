package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A limit that Redis does not have discards the whole transaction or script; any other error keeps its earlier writes. */
class LimitRollbackTest {
    private final FakeKeyspace cluster = new FakeKeyspace();
    private final FakeConnection connection = new FakeConnection(cluster);

    private static String expanded(String command) {
        return command.replace("LARGE", "x".repeat((1 << 20) + 1)).replace("LONG", "x".repeat(5_000));
    }

    private String script(String body, String arguments) {
        return connection.call("EVAL \"redis.call('SET', '{t}first', 1) " + body + "\" 1 {t}first " + arguments);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET {t}k LARGE",
                "MSET {t}k LARGE",
                "APPEND {t}k LARGE",
                "SETRANGE {t}k 2000000 x",
                "SETBIT {t}k 20000000 1",
                "BITFIELD {t}k SET u8 20000000 1",
                "HSET {t}k field LARGE",
                "RPUSH {t}k LARGE",
                "SADD {t}k LARGE",
                "ZADD {t}k 1 LARGE",
                "PUBLISH channel LARGE",
                "PUBLISH LARGE message",
                "XGROUP CREATE {t}k LONG 0 MKSTREAM",
                "COPY {t}first {t}k DB 2",
                "INCRBYFLOAT {t}k 1e400",
                "SET {t}LARGE v",
                "KEYS *"
            })
    void aLimitDiscardsEarlierWrites(String command) {
        connection.send("MULTI", "SET {t}first 1", expanded(command));
        connection.replies();
        assertThat(connection.call("EXEC")).matches("-EXECABORT .*|-.*; nothing was changed");
        assertThat(script("redis.call(unpack(ARGV))", expanded(command))).matches("-.*; nothing was changed");
        assertThat(cluster.records).isEmpty();
    }

    @Test
    void aKeyOfAnotherPartitionDiscardsAScript() {
        assertThat(script("for i = 1, 20 do redis.call('GET', 'k' .. i) end", ""))
                .matches("-CROSSSLOT .*; nothing was changed");
        assertThat(cluster.records).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'return 1 ', 500000", "'return 1 ', 30000", "'a = 1 ', 20000", "'a = b or c ', 2001"})
    void aScriptThatIsTooLargeAbortsItsTransaction(String statement, int count) {
        connection.send("MULTI", "SET {t}first 1", "EVAL '" + statement.repeat(count) + "' 0");
        connection.replies();
        assertThat(connection.call("EXEC"))
                .matches("-EXECABORT .*|-ERR the script is too large .*; nothing was changed");
        assertThat(cluster.records).isEmpty();
    }

    @Test
    void aMissingCommandDiscardsOnlyAScriptThatFails() {
        assertThat(script("redis.call('MIGRATE', '{t}k', 'a')", "")).endsWith("nothing was changed");
        assertThat(cluster.records).isEmpty();
        assertThat(script("redis.pcall('MIGRATE', '{t}k', 'a') return 7", "")).isEqualTo(":7");
        assertThat(cluster.text("{t}first")).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LPUSH {t}first x", "NOSUCH", "INCRBYFLOAT {t}k 1e5000", "SETBIT {t}k 5000000000 1"})
    void anErrorOfRedisKeepsEarlierWrites(String command) {
        assertThat(script("redis.call(unpack(ARGV))", command)).startsWith("-").doesNotContain("nothing was changed");
        assertThat(cluster.text("{t}first")).isEqualTo("1");
    }
}
