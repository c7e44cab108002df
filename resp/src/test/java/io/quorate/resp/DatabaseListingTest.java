package io.quorate.resp;

import static io.quorate.resp.FakeKeyspace.inDatabase;
import static io.quorate.resp.FakeKeyspace.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Authorizer;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.GrantSyntax;
import io.quorate.core.access.Permissions;
import io.quorate.core.access.Security;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.port.AccessService;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.RedisOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SCAN, KEYS, RANDOMKEY, DBSIZE, INFO keyspace and FLUSHDB in several databases. */
class DatabaseListingTest {
    private final FakeKeyspace cluster = new FakeKeyspace();
    private final FakeConnection connection = connect(AccessService.OPEN);

    private FakeConnection connect(AccessService access) {
        return new FakeConnection(
                cluster, FakeConnection.settings(7_001, false, true, access), FakeConnection.newRegistry());
    }

    private String in(int database, String line) {
        assertThat(connection.call("SELECT " + database)).isEqualTo("+OK");
        return connection.call(line);
    }

    /** The bulk strings of a reply. */
    private static List<String> strings(String reply) {
        assertThat(reply).doesNotStartWith("-");
        return Pattern.compile("\\$\\d+ (\\S+)")
                .matcher(reply)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private List<String> scanAll(int database, String options) {
        List<String> keys = new ArrayList<>();
        String cursor = "0";
        do {
            List<String> reply = strings(in(database, "SCAN " + cursor + " " + options));
            cursor = reply.getFirst();
            keys.addAll(reply.subList(1, reply.size()));
        } while (!cursor.equals("0"));
        return keys;
    }

    private List<String> info() {
        return Pattern.compile("db\\d+:keys=\\d+,expires=\\d+")
                .matcher(connection.call("INFO keyspace"))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void eachDatabaseListsAndFlushesOnlyItsOwnKeys(long seed) {
        Random random = new Random(seed + Long.getLong("quorate.seed", 0));
        // With the neighbors of the stored prefixes in key order.
        List<String> stems = List.of(
                "a",
                "z",
                "~",
                Database.COMMON_PREFIX + "1",
                Database.COMMON_PREFIX + "1~",
                Database.COMMON_PREFIX + "01}",
                Database.COMMON_PREFIX + "256}",
                "{t}");
        List<Integer> databases = List.of(0, 0, 1, 2, 10, 11, 25, 100, 255);
        Map<Integer, Set<String>> model = new TreeMap<>();
        for (int step = 0; step < 400; step++) {
            int database = databases.get(random.nextInt(databases.size()));
            Set<String> keys = model.computeIfAbsent(database, _ -> new TreeSet<>());
            String stem = stems.get(random.nextInt(stems.size()));
            String key = stem + random.nextInt(9);
            int dice = random.nextInt(200);
            if (dice == 0) {
                assertThat(in(database, "FLUSHALL")).isEqualTo("+OK");
                assertThat(cluster.records).isEmpty();
                model.values().forEach(Set::clear);
            } else if (dice < 10) {
                assertThat(in(database, "FLUSHDB")).isEqualTo("+OK");
                keys.clear();
            } else {
                assertThat(in(database, "SET " + key + " v")).isEqualTo("+OK");
                keys.add(key);
            }
            assertThat(in(database, "DBSIZE")).isEqualTo(":" + keys.size());
            assertThat(strings(in(database, "KEYS *"))).containsExactlyElementsOf(keys);
            assertThat(scanAll(database, "COUNT 3")).containsExactlyInAnyOrderElementsOf(keys);
            assertThat(scanAll(database, "MATCH " + stem + "*"))
                    .containsExactlyInAnyOrderElementsOf(
                            keys.stream().filter(each -> each.startsWith(stem)).toList());
            assertThat(strings(in(database, "RANDOMKEY")))
                    .hasSize(Math.min(1, keys.size()))
                    .isSubsetOf(keys);
            assertThat(info())
                    .containsExactlyElementsOf(model.entrySet().stream()
                            .filter(each -> !each.getValue().isEmpty())
                            .map(each -> "db" + each.getKey() + ":keys="
                                    + each.getValue().size() + ",expires=0")
                            .toList());
        }
    }

    @Test
    void maintainedCountsEqualAScanAndReadNoKey() {
        in(0, "MSET a v '' v .quorate-functions v");
        cluster.store(inDatabase(2, "unmarked"), "1");
        cluster.store(prefixOf(3), "1");
        in(0, "SET b v EX 100");
        in(1, "MSET a v b v c v");
        Supplier<List<String>> counts =
                () -> List.of(in(0, "DBSIZE"), in(1, "DBSIZE"), in(4, "DBSIZE"), in(0, "INFO keyspace"));

        List<String> maintained = counts.get();

        assertThat(cluster.scanned).isZero();
        assertThat(maintained).startsWith(":4", ":3", ":0");
        assertThat(maintained.getLast()).contains("db0:keys=4,expires=1", "db1:keys=3,expires=0");
        assertThat(List.of(in(2, "DBSIZE"), in(3, "DBSIZE"))).containsExactly(":1", ":0");
        cluster.knowsCounts = false;
        assertThat(counts.get()).isEqualTo(maintained);
        assertThat(cluster.scanned).isPositive();
    }

    @Test
    void databaseZeroDoesNotReadTheKeysOfOtherDatabases() {
        IntStream.range(0, 500).forEach(i -> in(1, "SET k" + i + " v"));
        cluster.knowsCounts = false;
        for (String line : List.of(
                "DBSIZE",
                "KEYS *",
                "KEYS " + Database.COMMON_PREFIX + "1*",
                "SCAN 0 MATCH " + Database.COMMON_PREFIX + "*",
                "RANDOMKEY")) {
            cluster.scanned = 0;
            assertThat(in(0, line)).isIn(":0", "*0", "*2 $1 0 *0", "$-1");
            assertThat(cluster.scanned).as(line).isZero();
        }
    }

    @Test
    void theStoredSpellingIsAnErrorThatNamesTheDatabase() {
        in(1, "SET a v");

        for (String line : List.of(
                "GET " + prefixOf(1) + "a",
                "MGET x " + prefixOf(1) + "a y",
                "DEL x " + prefixOf(1) + "a y",
                "BLPOP " + prefixOf(1) + "a 1",
                "WATCH " + prefixOf(1) + "a",
                "WATCH x " + prefixOf(1) + "a",
                "KEYS " + prefixOf(1) + "a*",
                "SCAN 0 MATCH " + prefixOf(1) + "a*",
                "EVAL \"return redis.call('GET', '" + prefixOf(1) + "a')\" 0")) {
            assertThat(in(0, line)).as(line).startsWith("-ERR").contains("use 'a' with SELECT 1");
        }
        assertThat(in(1, "GET a")).isEqualTo("$1 v");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theEmptyKeyIsListedOnce(int database) {
        in(database, "MSET '' v \"\\x00a\" v a v");

        assertThat(in(database, "KEYS *")).startsWith("*3 ").containsOnlyOnce("$0");
        assertThat(in(database, "KEYS ''")).startsWith("*1 $0");
        assertThat(in(database, "KEYS ?*")).startsWith("*2 ").doesNotContain("$0");
        assertThat(in(database, "SCAN 0 COUNT 100")).contains("*3 ").containsOnlyOnce("$0");
        assertThat(in(database, "DBSIZE")).isEqualTo(":3");
    }

    @Test
    void aFailedFlushIsReported() {
        in(1, "SET a v");
        cluster.nextRuns.add(new RedisOutcome.NotServed(Problem.NO_QUORUM, "two are away"));
        cluster.nextRuns.add(new RedisOutcome.Unknown());
        cluster.nextRuns.add(new RedisOutcome.Done(List.of(Errors.failure("NOPERM no")), 0, 0, false));
        assertThat(connection.call("FLUSHDB")).startsWith("-NOREPLICAS");
        assertThat(connection.call("FLUSHDB")).startsWith("-UNKNOWN");
        assertThat(connection.call("FLUSHDB")).isEqualTo("-NOPERM no");
    }

    @Test
    void aPatternThatIsTooLongWithThePrefixMatchesNothing() {
        String longest = "k".repeat(Limits.MAX_KEY_BYTES - prefixOf(1).length());
        in(1, "SET " + longest + " v");
        assertThat(strings(in(1, "KEYS " + longest))).containsExactly(longest);
        assertThat(in(1, "KEYS k" + longest)).isEqualTo("*0");
        assertThat(scanAll(1, "MATCH k" + longest)).isEmpty();
    }

    @Test
    void aGrantOnADatabaseCountsAndFlushesOnlyThatDatabase() {
        List.of(0, 1, 10).forEach(database -> in(database, "SET a v EX 100"));
        Authorizer roles = new Authorizer();
        roles.update(AccessRules.NONE
                .withRole(
                        "one",
                        List.of(GrantSyntax.parse("write-db:1", Numbering.DEFAULT)
                                .orElseThrow()))
                .withUser("ann", new AccessRules.User("", List.of("one")))
                .with(Security.REQUIRED));
        FakeConnection ann = connect(new AccessService() {
            @Override
            public Permissions of(Caller caller) {
                return roles.permissionsOf(caller, 0);
            }

            @Override
            public void authenticate(Credentials credentials, String source, Consumer<AuthResult> callback) {
                callback.accept(new AuthResult.Authenticated(Caller.delegated(credentials.user(), source)));
            }
        });
        ann.call("AUTH ann x");
        assertThat(ann.call("INFO keyspace")).contains("db1:keys=1,expires=1").doesNotContain("db0", "db10");
        assertThat(ann.call("FLUSHDB")).startsWith("-NOPERM");
        ann.call("SELECT 10");
        assertThat(ann.call("FLUSHDB")).startsWith("-NOPERM");
        ann.call("SELECT 1");
        assertThat(ann.call("FLUSHDB")).isEqualTo("+OK");
        assertThat(info()).containsExactly("db0:keys=1,expires=1", "db10:keys=1,expires=1");
    }

    @Test
    void aTransactionListsKeysUnlessItsDatabaseSpansPartitions() {
        in(2, "SET other v");
        in(1, "MSET a v b v");
        connection.send("MULTI", "DEL a", "SET c v", "KEYS *", "DBSIZE", "SCAN 0 MATCH c*", "EXEC");
        assertThat(connection.replies()).endsWith("*5 :1 +OK *2 $1 b $1 c :2 *2 $1 0 *1 $1 c");
        in(0, "MULTI");
        assertThat(connection.call("KEYS *")).startsWith("-ERR KEYS is not possible in a transaction");
    }

    @Test
    void aScriptDeletesTheKeysThatMatchAPattern() {
        in(2, "SET job:1 v");
        in(1, "MSET job:1 v job:2 v other v");
        String script = "EVAL \"return redis.call('del', unpack(redis.call('keys', 'job:*')))\" 0";
        assertThat(connection.call(script)).isEqualTo(":2");
        assertThat(connection.call("EVAL \"return redis.call('scan', 0)\" 0")).isEqualTo("*2 $1 0 *1 $5 other");
        assertThat(connection.call("EVAL \"return redis.call('flushdb')\" 0")).startsWith("-NOPERM");
        assertThat(info()).containsExactly("db1:keys=1,expires=0", "db2:keys=1,expires=0");
        assertThat(in(0, script)).startsWith("-ERR a script or transaction cannot list the keys of the sharded");
    }
}
