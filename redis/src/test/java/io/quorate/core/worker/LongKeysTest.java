package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LongKeysTest extends RedisScenario {
    private static final String COMMON = "k".repeat(Limits.MAX_KEY_BYTES - 1);

    /** Replaces a question mark with all but the last byte of the longest name. */
    private String callLong(int database, String... lines) {
        return call(
                database,
                Stream.of(lines).map(line -> line.replace("?", COMMON)).toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 255})
    void everyTypeIsStoredUnderTheLongestName(int database) {
        assertThat(callLong(
                        database,
                        "SET ?a v",
                        "HSET ?b f v",
                        "RPUSH ?c v",
                        "SADD ?d v",
                        "ZADD ?e 1 v",
                        "XADD ?f 1 f v",
                        "JSON.SET ?g $ 1"))
                .isEqualTo("OK 1 1 1 1 1-0 OK");
        assertThat(callLong(
                        database, "RENAME ?b ?h", "HGET ?h f", "EXISTS ?a ?b ?c ?d ?e ?f ?g", "GET ?aa", "SET ?aa v"))
                .startsWith("OK v 6 nil ERR the key is longer than 1048576 bytes");
    }

    @Test
    void manyLongKeysDoNotRunOnTheEventLoop() {
        String keys = IntStream.range(0, 9).mapToObj(last -> COMMON + last).collect(Collectors.joining(" "));

        assertThat(callWithLong(1, 1, "EXISTS " + keys)).isEqualTo("0");
    }

    @Test
    void aScanDoesNotCopyLongKeysOnTheEventLoop() {
        callLong(0, "SET ?a v", "SET ?b v");
        int flushes = cluster.worker("w1").flushes();
        run("scan at w1", "settle");

        assertThat(cluster.worker("w1").flushes()).isEqualTo(flushes + 1);
    }

    @Test
    void theSweeperRemovesMoreLongKeysThanOneSearchFinds() {
        for (int last = 0; last < 10; last++) {
            callLong(0, "SET ?" + last + " v PX 2000");
        }
        run("wait 3s", "settle");
        for (int step = 0; step < 10; step++) {
            run("wait 10ms", "settle");
        }

        assertThat(IntStream.range(0, 10).mapToObj(last -> cluster.worker("w2").held(Bytes.utf8(COMMON + last))))
                .containsOnly(cluster.worker("w2").held(Bytes.utf8("never")));
    }
}
