package io.quorate.resp;

import static io.quorate.resp.FakeKeyspace.inDatabase;
import static io.quorate.resp.FakeKeyspace.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Database;
import io.quorate.core.key.LongKeys;
import io.quorate.core.port.AccessService;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.transaction.TransactionPlan;
import io.quorate.redis.LeaderCommands;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.execution.RedisSettings;
import io.quorate.resp.protocol.InlineParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A key that is too long reads as missing, and only creating it is an error. The empty key and other unusual ones work. */
class UnstorableKeysTest {
    private static final RedisSettings STRICT = FakeConnection.settings(7_001, true, false, AccessService.OPEN);

    private static final String MISSING = "{t}missing";
    private static final String TOO_LONG = "k".repeat(Limits.MAX_KEY_BYTES + 1);

    /** Each command is tried with all of these. {@code ?} is the key under test, and {@code {t}k} has the command's type. */
    private static final List<String> ARGUMENTS = List.of("""
        ?,? 1,? 0 1,? 1 1 1,? 1 1 m,? {t}k,{t}k ?,? {t}k 1,{t}k ? 1,? {t}k m,{t}k ? m,{t}k v ? v,? - +,? 1-1,\
        ? {t}k LEFT LEFT,{t}k ? LEFT LEFT,? {t}k LEFT LEFT 1,{t}k ? LEFT LEFT 1,? BEFORE m v,? * f v,? MAXLEN 1,\
        1 ?,2 ? {t}k,1 ? v,? 1 {t}k,{t}k 1 ?,2 ? {t}k LEFT,2 ? {t}k MIN,1 2 ? {t}k LEFT,1 2 ? {t}k MIN,1 1 ? LEFT,\
        ? {t}k 0 1,{t}k ? 0 1,OR ? {t}k,OR {t}k ?,? FIELDS 1 f,? 99999999999 FIELDS 1 f,? FIELDS 1 f v,? IFEQ v,\
        ? 1 1 1 km,? m 1 km,? FROMLONLAT 1 1 BYRADIUS 1 km,{t}k ? FROMLONLAT 1 1 BYRADIUS 1 km,{t}k STORE ?,\
        ENCODING ?,USAGE ?,STREAM ?,STREAMS ? 0,GROUP g c STREAMS ? >,CREATE ? g 0 MKSTREAM,? g c 0 0,? g IDS 1 1-1,\
        ? $ 1,? $ 0 1,MEMORY ?,? IDS 1 1-1,? 0 "\\x00\\x01v\\x09\\x00\\x00\\x00\\x00\\x00\\x00\\x00\\x00\\x00"\
        """.split(","));

    /** The errors that do not come from invalid arguments. */
    private static final String ABOUT_THE_KEY =
            "-(NOGROUP|ERR no such key|ERR DUMP payload|ERR could not perform|ERR Path does not).*";

    private record Result(String reply, Set<Bytes> keys) {}

    private static Result run(int database, CommandSpec<?> spec, List<String> lines, String key) {
        FakeKeyspace cluster = new FakeKeyspace();
        FakeConnection connection = new FakeConnection(cluster, STRICT, FakeConnection.newRegistry());
        connection.call("SELECT " + database);
        connection.call(
                switch (spec.family()) {
                    case LIST -> "RPUSH {t}k m";
                    case SET -> "SADD {t}k m";
                    case ZSET, GEO -> "ZADD {t}k 1 m";
                    case HYPERLOGLOG -> "PFADD {t}k m";
                    default -> spec.name().startsWith("SORT") ? "RPUSH {t}k 1" : "SET {t}k v";
                });
        String reply = "";
        for (String line : lines) {
            reply = connection.call(line.replace("?", "'" + key + "'"));
        }
        return new Result(
                reply.replaceAll("'[^']*'|script: [0-9a-f]+|[0-9]{13}-[0-9]+", ""),
                Set.copyOf(cluster.records.keySet()));
    }

    private static boolean isValid(int database, CommandSpec<?> spec, String line) {
        Arguments arguments = new Arguments(InlineParser.split(Bytes.utf8(line)).orElseThrow());
        if (!spec.acceptsArity(arguments.count()) || !spec.keys(arguments).contains(Bytes.utf8("?"))) {
            return false;
        }
        String reply = run(database, spec, List.of(line), MISSING).reply();
        return !reply.startsWith("-") || reply.matches(ABOUT_THE_KEY);
    }

    /** Returns the command on its own, in a transaction and in a script, each in the partition of {@code {t}k}. */
    private static List<List<String>> callsOf(String line) {
        return List.of(
                List.of(line),
                List.of("MULTI", "TYPE {t}k", line, "EXEC"),
                List.of("EVAL \"return redis.call(unpack(ARGV))\" 2 ? {t}k " + line));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void everyCommandTreatsAnUnusualKeyLikeAnyOther(int database) {
        List<String> keys = List.of(
                "",
                TOO_LONG.substring(new Database(database).prefix().length()),
                database == 0 ? ".quorate-functions" : ".quorate-delivery-leases");
        List<String> failures = new ArrayList<>();
        for (CommandSpec<?> spec : LeaderCommands.all()) {
            // Other tests cover WATCH, and MOVE, which needs a transaction across partitions.
            if (!spec.hasKeys()
                    || spec.family() == CommandFamily.SCRIPT
                    || List.of("WATCH", "MOVE").contains(spec.name())) {
                continue;
            }
            List<String> lines = ARGUMENTS.stream()
                    .map(arguments -> spec.name() + " " + arguments)
                    .filter(line -> isValid(database, spec, line))
                    .limit(4)
                    .toList();
            if (lines.isEmpty()) {
                failures.add("ARGUMENTS has nothing for " + spec.name());
            }
            lines.stream()
                    .flatMap(line -> callsOf(line).stream())
                    .forEach(call -> compare(database, spec, call, keys, failures));
        }
        assertThat(failures).isEmpty();
    }

    private static void compare(
            int database, CommandSpec<?> spec, List<String> call, List<String> keys, List<String> failures) {
        Result ofMissing = run(database, spec, call, MISSING);
        boolean creates = ofMissing.keys().contains(stored(database, MISSING));
        for (String key : keys) {
            Result result = run(database, spec, call, key);
            boolean isRight = new Database(database).canHold(Bytes.utf8(key))
                    ? worksLike(ofMissing, result, stored(database, key), creates)
                    : creates
                            ? result.reply().matches("-ERR the key is longer .*")
                                    && result.keys()
                                            .equals(run(database, spec, List.of(), key)
                                                    .keys())
                            : result.equals(ofMissing);
            if (!isRight) {
                failures.add(call + " with a key of " + key.length() + " bytes: " + result);
            }
        }
    }

    private static Bytes stored(int database, String name) {
        return new Database(database).stored(Bytes.utf8(name));
    }

    /** Such a key has no hash tag, so in the sharded database it may be in another partition than the command's other keys. */
    private static boolean worksLike(Result ofMissing, Result result, Bytes stored, boolean creates) {
        return (Database.of(stored).isSharded() && result.reply().startsWith("-CROSSSLOT"))
                || (result.reply().equals(ofMissing.reply()) && result.keys().contains(stored) == creates);
    }

    @Test
    void internalRecordsAreNeitherReadNorDeletedByTheirNames() {
        FakeKeyspace cluster = new FakeKeyspace();
        FakeConnection connection = new FakeConnection(cluster);
        cluster.store(".quorate-functions", "1");
        cluster.store(inDatabase(1, ".quorate-delivery-leases"), "1");
        cluster.store(prefixOf(1), "1");

        assertThat(connection.call("GETDEL .quorate-functions")).isEqualTo("$-1");
        connection.send("SELECT 1", "SET k v", "DEL '' .quorate-delivery-leases");
        assertThat(connection.replies()).isEqualTo("+OK +OK :0");
        assertThat(cluster.records).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void watchingItNeverAbortsATransaction(int database) {
        FakeConnection connection = new FakeConnection(new FakeKeyspace(), STRICT, FakeConnection.newRegistry());
        assertThat(Stream.of("SELECT " + database, "WATCH " + TOO_LONG, "WATCH k " + TOO_LONG, "SET {k}2 v", "MULTI")
                        .map(connection::call))
                .containsOnly("+OK");
        connection.call("SET k v");
        assertThat(connection.call("EXEC")).isEqualTo("*1 +OK");
        connection.send("WATCH " + TOO_LONG + " k", "SET k w", "MULTI");
        connection.replies();
        assertThat(connection.call("EXEC")).isEqualTo("*-1");
    }

    @Test
    void aScriptWithOnlyALongKeyRunsInThePartitionOfItsHashTag() {
        FakeConnection connection = new FakeConnection(new FakeKeyspace());
        assertThat(connection.call("EVAL \"return redis.call('INCR', '{t}k')\" 1 {t}" + TOO_LONG))
                .isEqualTo(":1");
    }

    @Test
    void noTransactionNamesALongKeyToANodeThatCannotDecodeIt() {
        FakeKeyspace cluster = new FakeKeyspace();
        cluster.level = FeatureLevel.OLDEST_PEER;
        FakeConnection connection = new FakeConnection(cluster);
        String key = "k".repeat(LongKeys.SHORT_BYTES + 1);

        assertThat(Stream.of("WATCH " + key, "MSETNX a 1 b 1 c 1 " + key + " 1", "COPY a " + key.substring(1) + " DB 1")
                        .map(connection::call))
                .containsOnly("-ERR " + Errors.LONG_KEY);
        assertThat(cluster.runs).isEmpty();
    }

    @Test
    void aPatternThatTakesTooLongForALongKeyIsAnError() {
        FakeConnection connection = new FakeConnection(new FakeKeyspace());
        String pattern = "*" + "k".repeat(1_000) + "1*";
        connection.call("SET " + "k".repeat(100_000) + "1 v");

        assertThat(Stream.of("KEYS " + pattern, "SCAN 0 COUNT 999 MATCH " + pattern)
                        .map(connection::call))
                .containsOnly("-" + Glob.TOO_SLOW);
    }

    @Test
    void anMsetThatIsSplitWritesNothing() {
        FakeKeyspace cluster = new FakeKeyspace();
        StringBuilder line = new StringBuilder("MSET " + TOO_LONG + " v");
        for (int key = 0; key < 2_000; key++) {
            line.append(" k").append(key).append(" v");
        }
        assertThat(new FakeConnection(cluster).call(line.toString())).startsWith("-ERR the key is longer than");
        assertThat(cluster.records).isEmpty();
    }

    @Test
    void aRequestAcrossPartitionsNamesOnlyKeysThatCanBeEncoded() {
        FakeKeyspace cluster = new FakeKeyspace();
        FakeConnection connection = new FakeConnection(cluster);
        connection.call("MGET a '' b c " + TOO_LONG);
        connection.send("MULTI", "SET a ''", "SET c ''", "SET d ''", "SREM " + TOO_LONG + " ''", "EXEC");
        connection.send("MULTI", "GET a", "GET c", "GET d", "EVAL 'return 1' 1 " + TOO_LONG, "EXEC");
        connection.send("COPY " + TOO_LONG + " a DB 1", "SELECT 1", "MOVE " + TOO_LONG + " 0");

        assertThat(cluster.runs.stream().filter(run -> run.spansPartitions()))
                .hasSize(4)
                .allSatisfy(run -> {
                    TransactionPlan plan = TransactionPlan.of(
                            LeaderCommands.ENGINE,
                            run.atomicCommands().getFirst(),
                            run.database(),
                            cluster.partitioning,
                            true);
                    assertThat(plan.partitions())
                            .contains(run.partition())
                            .flatMap(plan::uses)
                            .allMatch(use -> !use.key().isEmpty() && use.key().length() <= Limits.MAX_KEY_BYTES);
                });
    }
}
