package io.quorate.core.worker;

import static io.quorate.core.key.StoredText.inDatabase;
import static io.quorate.core.key.StoredText.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.api.WatchRequest;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Authorizer;
import io.quorate.core.access.Caller;
import io.quorate.core.access.GrantSyntax;
import io.quorate.core.access.Security;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Budget;
import io.quorate.core.wire.EntryCodecV1;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Flushing and listing Redis databases that share a partition. */
class DatabaseBatchesTest extends RedisScenario {

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void everyReplicaAgreesWithAModelThroughFlushesAndEvictions(long seed) {
        Random random = new Random(seed + Long.getLong("quorate.seed", 0));
        List<Integer> databases = List.of(0, 1, 10, 2);
        List<String> names = List.of(
                "a",
                "b",
                Database.COMMON_PREFIX + "1",
                Database.COMMON_PREFIX + "1~",
                Database.COMMON_PREFIX + "03}a",
                "~");
        Map<Integer, Set<String>> model = new TreeMap<>();
        for (int step = 0; step < 150; step++) {
            int database = databases.get(random.nextInt(databases.size()));
            Set<String> keys = model.computeIfAbsent(database, _ -> new TreeSet<>());
            String key = names.get(random.nextInt(names.size()));
            switch (random.nextInt(10)) {
                case 0 -> {
                    assertThat(call(database, "SET " + key + " 1", "FLUSHDB", "EXISTS " + key))
                            .isEqualTo("OK OK 0");
                    keys.clear();
                }
                case 1 -> run("checkpoint w" + (1 + random.nextInt(3)));
                case 2 -> run("evict w1");
                default -> {
                    call(database, "SET " + key + " 1");
                    keys.add(key);
                }
            }
            assertThat(call(database, "EXISTS " + String.join(" ", names))).isEqualTo("" + keys.size());
            if (database > 0) {
                assertThat(call(database, "KEYS *")).isEqualTo("[" + String.join(" ", keys) + "]");
            }
        }
        run("wait 1s", "settle", "checkpoint w2", "crash w2", "restart w2", "wait 1s", "settle");
        model.forEach((database, keys) -> names.forEach(name -> {
            Bytes stored = new Database(database).stored(Bytes.utf8(name));
            assertThat(cluster.all()).allMatch(worker -> worker.held(stored).isEmpty() != keys.contains(name));
        }));
    }

    @Test
    void aTransactionThatSelectsAnotherDatabaseRunsOnceInItsBatch() {
        assertThat(call(1, "INCR n", "INCR n;SELECT 2;INCR n", "SELECT 2;INCR n", "INCR n"))
                .isEqualTo("1 [2 OK 1] [OK 2] 3");
    }

    @Test
    void aFlushOfDatabaseZeroKeepsADatabaseWhoseFirstWriteIsUncommitted() {
        call(0, "SET a 1");
        call(1, "GET a", "DEL a");
        run("hold w1 loads");
        send(1, "SET a 1");
        send(0, "FLUSHDB");
        run("deliver", "release w1", "deliver", "settle");
        assertThat(call(1, "GET a")).isEqualTo("1");
        assertThat(call(0, "GET a")).isEqualTo("nil");
    }

    @Test
    void aRetriedFlushDoesNotDeleteLaterWrites() {
        call(1, "SET a 1");
        send(1, "FLUSHDB");
        run("deliver w3 w1", "put " + prefixOf(1) + "b=2 at w1", "sync w1", "deliver w1 w2", "sync w2", "crash w1");
        run("fence w2 w3 term 2", "wait 700ms", "settle", "lead w2 term 2", "settle", "wait 100ms", "settle");
        assertThat(replies()).isEqualTo("OK");
        assertThat(call(1, "MGET a b")).isEqualTo("[nil 2]");
        run("expect w2 entry 3 clear,putsystem");
    }

    @Test
    void aFlushEndsOnlyTheWatchesThatItOverlaps() {
        call(1, "SET a 1");
        call(2, "SET a 1");
        call(1, "FLUSHDB");
        assertThat(endedWatches("1-3"))
                .containsExactly("", Database.COMMON_PREFIX.toString(), prefixOf(1), inDatabase(1, "a"));
        assertThat(endsShardedWatch("1-3")).isFalse();
        call(0, "FLUSHDB");
        assertThat(endedWatches("1-4")).containsExactly("", "a", Database.COMMON_PREFIX.toString());
        assertThat(endsShardedWatch("1-4")).isTrue();
    }

    private boolean endsShardedWatch(String after) {
        Bytes prefix = KeyPrefix.of(Database.SHARDED).encode();
        var request = new WatchRequest(0, prefix, Revision.parse(after), 0, 1_000, 0);
        cluster.submit(after, "w1", new ClientRequest.Watch(request), TIMEOUT_NANOS);
        run("settle");
        return cluster.response(after).toString().contains("POSITION_GONE");
    }

    private List<String> endedWatches(String after) {
        return Stream.of(
                        "",
                        "a",
                        Database.COMMON_PREFIX.toString(),
                        prefixOf(1),
                        inDatabase(1, "a"),
                        prefixOf(2),
                        prefixOf(3))
                .filter(prefix -> {
                    run(
                            "watch at w1 " + (prefix.isEmpty() ? "" : "prefix " + prefix + " ") + "after " + after,
                            "settle");
                    assertThat(cluster.result("watch")).containsAnyOf("position-gone", "up-to");
                    return cluster.result("watch").contains("position-gone");
                })
                .toList();
    }

    @Test
    void theLeaderChecksTheGrants() {
        call(1, "MSET a 1 jobs:1 1");
        grant("write-db:1:jobs:");
        assertThat(call(1, "KEYS jobs:*")).isEqualTo("[jobs:1]");
        for (String line : List.of("KEYS *", "DBSIZE", "SCAN 0 MATCH j*", "FLUSHDB")) {
            assertThat(call(1, line)).startsWith("NOPERM");
        }
        grant("write:");
        assertThat(call(0, "FLUSHDB")).startsWith("NOPERM");
        assertThat(call(1, "DBSIZE")).isEqualTo("2");
    }

    private void grant(String grant) {
        Authorizer roles = new Authorizer();
        roles.update(AccessRules.NONE
                .withRole(
                        "role",
                        List.of(GrantSyntax.parse(grant, Numbering.DEFAULT).orElseThrow()))
                .withUser("ann", new AccessRules.User("", List.of("role")))
                .with(Security.REQUIRED));
        granted = roles.permissionsOf(Caller.delegated("ann", ""), 0);
    }

    @Test
    void aListingIncludesWhatChangedWhileItsPageWasLoaded() {
        call(1, "MSET a 1 b 1", "SET e 1 PX 50");
        run("checkpoint w1", "evict w1", "hold w1 loads");
        send(1, "KEYS *");
        run(
                "settle",
                "delete " + prefixOf(1) + "a at w1",
                "put " + prefixOf(1) + "c=1 at w1",
                "put " + prefixOf(2) + "c=1 at w1",
                "settle");
        run("wait 60ms", "put " + prefixOf(1) + "d=1 at w1", "release w1", "deliver");
        assertThat(isPending()).as("waits for the uncommitted write").isTrue();
        run("settle");
        assertThat(replies()).isEqualTo("[b c d]");
    }

    @Test
    void aScanContinuesFromItsCursorWhileKeysAreDeleted() {
        List<String> keys =
                IntStream.range(0, 2_500).mapToObj(i -> "k%04d".formatted(i)).toList();
        call(1, "MSET " + String.join(" 1 ", keys) + " 1");
        List<String> found = new ArrayList<>();
        String cursor = "0";
        int calls = 0;
        do {
            List<String> words = List.of(call(1, "SCAN " + cursor + " MATCH k*")
                    .replaceAll("[\\[\\]]", "")
                    .split(" ", -1));
            cursor = words.getFirst();
            found.addAll(words.subList(1, words.size()));
            call(1, "DEL " + words.get(1));
            calls++;
        } while (!cursor.equals("0"));
        assertThat(found).isEqualTo(keys);
        assertThat(calls).isEqualTo(3);
        assertThat(call(1, "SCAN x")).isEqualTo("ERR invalid cursor");
        assertThat(call(0, "SCAN 0")).startsWith("ERR a script or transaction cannot list the keys of the sharded");
    }

    @Test
    void aListingThatMustWaitLoadsTheKeysOfLaterCommands() {
        call(1, "SET a 1");
        assertThat(call(1, "KEYS b;KEYS b", "GET a")).isEqualTo("[[] []] 1");
    }

    @Test
    void aRepeatedListingReadsItsPageOnce() {
        int times = 2 * Budget.MAX_LISTED_PAGES;
        call(1, "MSET a 1 b 1");
        assertThat(call(1, "KEYS b;" + "KEYS *;".repeat(times) + "DEL a;SET c 1;KEYS *;KEYS b"))
                .isEqualTo("[[b] " + "[a b] ".repeat(times) + "1 OK [b c] [b]]");
        assertThat(cluster.worker("w1").longRequests()).isZero();
    }

    @Test
    void aTransactionListsBeyondTheShortBudget() {
        for (String stem : List.of("a", "b")) {
            call(
                    1,
                    IntStream.range(0, Budget.MAX_KEYS / 2)
                            .mapToObj(i -> " " + stem + i + " 1")
                            .collect(Collectors.joining("", "MSET", "")));
        }
        assertThat(call(1, "DBSIZE")).isEqualTo("" + Budget.MAX_KEYS);
        assertThat(call(1, "SET c 1;DBSIZE")).isEqualTo("[OK 16385]");
        assertThat(call(1, "SET c 1" + ";KEYS c;KEYS d".repeat(Budget.MAX_LISTED_PAGES)))
                .isEqualTo("[OK" + " [c] []".repeat(Budget.MAX_LISTED_PAGES) + "]");
    }

    @Test
    void theStoredRepliesOfConcurrentRetriesDoNotOverfillAnEntry() {
        call(1, "SET a " + "v".repeat(1 << 20));
        for (int i = 0; i < 5; i++) {
            send(1, "SET a new NX GET");
        }
        run("hold w1 loads", "wait 2100ms", "deliver w3 w1", "turn w1 begins", "release w1", "turn w1 ends", "settle");
        assertThat(cluster.worker("w1").disk.entries().values())
                .map(EntryCodecV1::upperBoundBytes)
                .filteredOn(bytes -> bytes > 1 << 20)
                .hasSize(6);
    }
}
