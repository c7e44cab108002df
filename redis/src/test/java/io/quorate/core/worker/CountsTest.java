package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader's key counts include every applied entry, flushed or not. */
class CountsTest extends RedisScenario {

    /** Returns the database, the keys and the keys with a TTL of each prefix. */
    private List<String> count(int database) {
        cluster.submit("count", "w3", new ClientRequest.Count(0, new Database(database), true), TIMEOUT_NANOS);
        run("settle");
        return ((ClientReply.Counted) cluster.response("count"))
                .counts().orElseThrow().stream()
                        .map(each -> each.database().code() + " " + each.keys() + " " + each.expiring())
                        .toList();
    }

    private void set(int from, int to) {
        call(
                0,
                IntStream.range(from, to)
                        .mapToObj(each -> " k" + each + " v")
                        .collect(Collectors.joining("", "MSET", "")));
    }

    private int storedKeys() {
        return cluster.worker("w1")
                .disk
                .recordsFrom(0, Bytes.EMPTY, Integer.MAX_VALUE)
                .size();
    }

    @Test
    void aCountOfFewChangesFlushesNothing() {
        call(0, "SET a 1", "SET b 1 EX 100", "SET c 1", "DEL c");
        call(1, "RPUSH list x");

        assertThat(count(0)).containsExactly("0 2 1", "1 1 0");
        assertThat(count(1)).containsExactly("1 1 0");
        assertThat(storedKeys()).isZero();
    }

    @Test
    void changesAndClearsOverrideFlushedKeys() {
        set(0, 600);
        assertThat(count(0)).containsExactly("0 600 0");
        assertThat(storedKeys()).isEqualTo(600);

        call(0, "DEL k1", "EXPIRE k2 100", "SET k3 w");
        assertThat(count(0)).containsExactly("0 599 1");
        call(0, "FLUSHDB");
        call(0, "SET k4 w");
        assertThat(count(0)).containsExactly("0 1 0");
    }

    @Test
    void newerTablesOverrideThoseThatAwaitTheirFlush() {
        set(0, 1);
        run("hold w1 store");
        set(0, 600);
        assertThat(count(0)).containsExactly("0 600 0");
        call(0, "DEL k1", "EXPIRE k2 100");

        assertThat(count(0)).containsExactly("0 599 1");
        assertThat(storedKeys()).isZero();
    }

    @Test
    void theStoreIsAskedAgainOnlyAfterAChange() {
        set(0, 3);
        assertThat(count(0)).containsExactly("0 3 0");
        run("hold w1 loads");
        assertThat(count(0)).containsExactly("0 3 0");
        run("release w1");
        call(0, "DEL k1");
        assertThat(count(0)).containsExactly("0 2 0");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5_000})
    void aTransactionCountsItsOwnChanges(int keys) {
        call(
                1,
                IntStream.range(0, keys)
                        .mapToObj(each -> " k" + each + " v")
                        .collect(Collectors.joining("", "MSET", "")));
        assertThat(call(1, "DBSIZE;SET k0 w;SET new 1;DBSIZE;DEL k1 k2 none;DBSIZE;RENAME new k0;DBSIZE"))
                .isEqualTo("[%d OK OK %d 2 %d OK %d]".formatted(keys, keys + 1, keys - 1, keys - 2));
    }

    @Test
    void aTransactionListsFewKeysOnceAndManyNever() {
        call(1, "SET a 1");
        assertThat(call(1, "GET a" + ";DBSIZE".repeat(200))).endsWith(" 1 1]");
        assertThat(cluster.worker("w1").longRequests()).isZero();

        call(
                1,
                IntStream.range(0, 5_000)
                        .mapToObj(each -> " k" + each + " v")
                        .collect(Collectors.joining("", "MSET", "")));
        call(1, "SET b 1 PX 1", "SET c 1 PX 1");
        run("wait 2ms");
        // Only a maintained count includes an expired key, until a command finds it.
        assertThat(call(1, "DBSIZE;GET b;DBSIZE")).isEqualTo("[5003 nil 5002]");
    }

    @Test
    void theLeaderFlushesEarlyOnlyWhileKeysAreNew() {
        for (int round = 0; round < 3; round++) {
            for (int from = 0; from < 4_500; from += 500) {
                set(from, from + 500);
            }
            assertThat(storedKeys()).isEqualTo(4_500);
        }
        // The third flush has shown that the second added no keys, so these remain in memory.
        for (int from = 4_500; from < 9_000; from += 500) {
            set(from, from + 500);
        }
        assertThat(storedKeys()).isEqualTo(4_500);
    }
}
