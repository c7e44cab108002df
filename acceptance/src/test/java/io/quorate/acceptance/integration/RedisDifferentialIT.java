package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.api.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends the same {@linkplain RandomRedisSteps random steps} to Quorate and to the {@link Oracle}, and compares the bytes of every
 * reply and message. {@code -Dquorate.redis.seed} and {@code -Dquorate.redis.steps} choose another run.
 */
@Tag("extended")
class RedisDifferentialIT {

    private static final long SEED = Long.getLong("quorate.redis.seed", 1);
    private static final int STEPS = Integer.getInteger("quorate.redis.steps", 300);

    private static final int MAX_REPORTED = 30;

    private static final String END_OF_STEP = "end-of-step";

    /** The steps on a collection at each of its three sizes. */
    private static final int STEPS_AT_SIZE = 10;

    /** The known differences, each with commands whose last replies differ. The random steps avoid them. */
    private static final String DIFFERENCES = """
            DUMP writes the oldest version             | SET a x; DUMP a
            INCRBYFLOAT is decimal                     | SET a 1000.1; INCRBYFLOAT a 0.1
            INCRBYFLOAT takes no hexadecimal number    | INCRBYFLOAT a 0x10
            SAT stores a very low number as the lowest | BITFIELD a OVERFLOW SAT SET i8 0 -9223372036854775808 GET i8 0
            the encoding depends only on the value     | SET a 1; APPEND a 2; OBJECT ENCODING a
            MEMORY USAGE estimates a stored record     | SET a 1; MEMORY USAGE a
            WATCH sees a failed BITFIELD add bytes     | WATCH a; BITFIELD a OVERFLOW FAIL SET u1 0 2; MULTI; EXEC
            WATCH sees a change of a consumer group    | XADD a 1 f v; WATCH a; XGROUP CREATE a g 0; MULTI; EXEC
            a transaction cannot list database 0       | SELECT 0; MULTI; DBSIZE; EXEC
            a transaction cannot flush                 | MULTI; FLUSHDB
            subcommands are checked by EXEC            | MULTI; OBJECT nosuch
            WAIT counts followers                      | WAIT 0 0
            errors quote binary input in hexadecimal   | NOSUCH \u00ff
            HELP lists what Quorate supports           | OBJECT HELP
            COMMAND INFO has fewer flags               | COMMAND INFO get
            """;

    /** The commands with which a step is not wrapped in a transaction, because of known differences there. */
    private static final Set<String> UNWRAPPED = Set.of(
            "MULTI WATCH FLUSHDB FLUSHALL DBSIZE KEYS SCAN SCRIPT FUNCTION CLIENT OBJECT MEMORY SLOWLOG".split(" "));

    private static final Programs PROGRAMS = new Programs();
    private static final ClusterUnderTest CLUSTER =
            ClusterUnderTest.inOneProcess("differential", "--allow-flush", "yes");
    private static final int REDIS_PORT = PortBlock.free();
    private static final int REDIS_8_PORT = PortBlock.free();

    /** One connection to each server. */
    private record Both(RedisConnection redis, RedisConnection quorate) implements AutoCloseable {

        static Both open(int worker, int database, int protocol) throws IOException {
            return open(REDIS_PORT, worker, database, protocol);
        }

        static Both open(int redisPort, int worker, int database, int protocol) throws IOException {
            Both both = new Both(new RedisConnection(redisPort), new RedisConnection(CLUSTER.port() - 1_000 + worker));
            both.redis.callRaw("HELLO " + protocol);
            both.quorate.callRaw("HELLO " + protocol);
            both.compare("SELECT " + database);
            return both;
        }

        void compare(String commands) throws IOException {
            compare(commands, parse(commands));
        }

        /** Returns the replies. */
        List<String> compare(String description, List<List<String>> step) throws IOException {
            List<String> expected = CanonicalReplies.of(step, redis.pipeline(step));
            List<String> actual = CanonicalReplies.of(step, quorate.pipeline(step));
            for (int index = 0; index < step.size(); index++) {
                Object commands = step.get(index).getFirst().matches("EXEC|EVALSHA.*|FCALL.*") ? step : step.get(index);
                String reply =
                        CanonicalReplies.withTimesOf(commands.toString(), expected.get(index), actual.get(index));
                if (!reply.equals(expected.get(index))) {
                    throw new AssertionError("%n%s: the last of %s%n  Redis:   %s%n  Quorate: %s"
                            .formatted(
                                    description,
                                    escaped(step.subList(0, index + 1).toString()),
                                    escaped(expected.get(index)),
                                    escaped(reply)));
                }
            }
            return actual;
        }

        /** Also compares the messages that the step causes. The subscriber must receive the channel {@code {t}end}. */
        List<String> compareWithMessages(String description, List<List<String>> step, Both subscriber)
                throws IOException {
            List<String> replies = compare(description, step);
            redis.callRaw("PUBLISH {t}end " + END_OF_STEP);
            quorate.callRaw("PUBLISH {t}end " + END_OF_STEP);
            assertThat(messages(subscriber.quorate))
                    .as("%s: %s", description, step)
                    .isEqualTo(messages(subscriber.redis));
            return replies;
        }

        @Override
        public void close() throws IOException {
            redis.close();
            quorate.close();
        }
    }

    @BeforeAll
    static void startRedis() throws IOException {
        Oracle.start(PROGRAMS, REDIS_PORT);
        Oracle.startRedis8(PROGRAMS, REDIS_8_PORT);
    }

    @AfterAll
    static void end() {
        PROGRAMS.close();
        CLUSTER.close();
    }

    /** The test of messages compares the replies of the other two combinations. */
    @ParameterizedTest(name = "database {0}, RESP{1}")
    @CsvSource({"0, 3", "1, 2"})
    void repliesAreThoseOfRedis(int database, int protocol) throws IOException {
        RandomRedisSteps steps = new RandomRedisSteps(SEED * 100 + database * 10L + protocol, database);
        try (Both client = Both.open(protocol, database, protocol)) {
            client.compare("FLUSHALL; CONFIG SET notify-keyspace-events ''");
            List<String> differences = new ArrayList<>();
            for (int step = 0; step < STEPS && differences.size() < MAX_REPORTED; step++) {
                try {
                    client.compare("seed " + SEED + ", step " + step, steps.next());
                } catch (AssertionError difference) {
                    differences.add(difference.getMessage());
                    client.compare("FLUSHALL");
                }
            }
            assertThat(differences).as("differences").isEmpty();
        }
    }

    /** The subscriber uses another worker than the publisher. */
    @ParameterizedTest(name = "database {0}, RESP{1}")
    @CsvSource({"0, 2", "1, 3"})
    void messagesAndNotificationsAreThoseOfRedis(int database, int protocol) throws IOException {
        RandomRedisSteps steps = new RandomRedisSteps(-SEED * 100 - protocol, database);
        try (Both client = Both.open(1, database, protocol);
                Both subscriber = Both.open(4, 0, protocol)) {
            client.compare("FLUSHALL; CONFIG SET notify-keyspace-events KEAn");
            subscriber.compare("SUBSCRIBE {t}news; SUBSCRIBE {t}end; SSUBSCRIBE {t}other; PSUBSCRIBE __key*");
            String counts =
                    "PUBSUB NUMSUB {t}news {t}other; PUBSUB SHARDNUMSUB {t}other; PUBSUB NUMPAT; PUBSUB CHANNELS *news";
            awaitOnEveryWorker(counts);
            for (int step = 0; step < STEPS; step++) {
                client.compareWithMessages("seed " + SEED + ", step " + step, steps.next(), subscriber);
            }
            subscriber.compare("PUNSUBSCRIBE; SUNSUBSCRIBE; UNSUBSCRIBE {t}news; UNSUBSCRIBE");
            awaitOnEveryWorker(counts);
        }
    }

    /** Each step runs in one of three databases. Two keys differ only in their last byte, and a key and a channel are empty. */
    @Test
    void longAndEmptyNamesInSeveralDatabasesBehaveAsInRedis() throws IOException {
        String common = "{t}" + "n".repeat(5_000);
        Random random = new Random(SEED);
        List<RandomRedisSteps> strings = IntStream.range(0, 3)
                .mapToObj(database -> new RandomRedisSteps(SEED + database, database))
                .toList();
        List<RandomCollectionSteps> collections = Stream.of(
                        CollectionCommands.HASH, CollectionCommands.LIST, CollectionCommands.ZSET)
                .map(type -> new RandomCollectionSteps(SEED, type))
                .toList();
        try (Both client = Both.open(1, 0, 2);
                Both subscriber = Both.open(4, 0, 3)) {
            client.compare("FLUSHALL; CONFIG SET notify-keyspace-events KEAn");
            subscriber.compare("SUBSCRIBE ''; SUBSCRIBE {t}end; SSUBSCRIBE " + common + "; PSUBSCRIBE __key*");
            awaitOnEveryWorker("PUBSUB NUMSUB ''; PUBSUB SHARDNUMSUB " + common + "; PUBSUB NUMPAT");
            for (int step = 0; step < STEPS; step++) {
                int database = random.nextInt(3);
                // A script in the sharded database needs the hash tag.
                Map<String, String> names = Map.of(
                        "{t}a",
                        common + "a",
                        "{t}b",
                        common + "b",
                        "{t}c",
                        database == 0 ? common : "",
                        "{t}news",
                        "",
                        "{t}other",
                        common);
                List<List<String>> commands = step % 3 == 0
                        ? collections.get(database).next()
                        : strings.get(database).next();
                client.compare("SELECT " + database);
                client.compareWithMessages("seed " + SEED + ", step " + step, renamed(commands, names), subscriber);
            }
            subscriber.compare("PUNSUBSCRIBE; SUNSUBSCRIBE; UNSUBSCRIBE ''; UNSUBSCRIBE");
        }
    }

    /** Replaces whole arguments, and the literals of the scripts that are not called by their digests. */
    private static List<List<String>> renamed(List<List<String>> commands, Map<String, String> names) {
        boolean hasDigest = commands.getFirst().getFirst().equals("SCRIPT");
        Pattern literal = Pattern.compile("(?<=')\\{t}[a-z]+(?=')");
        return commands.stream()
                // In Valkey, the encoding of a string depends on the length of its key.
                .filter(command -> !command.contains("ENCODING") || !command.contains("{t}a"))
                .map(command -> command.stream()
                        .map(word -> names.getOrDefault(
                                word,
                                hasDigest
                                        ? word
                                        : literal.matcher(word)
                                                .replaceAll(name -> names.getOrDefault(name.group(), name.group()))))
                        .toList())
                .toList();
    }

    @ParameterizedTest(name = "database {0}")
    @ValueSource(ints = {0, 1})
    void theLongestKeyAndTheEmptyOneBehaveAsInRedis(int database) throws IOException {
        String key = "k".repeat(Limits.MAX_KEY_BYTES);
        try (Both client = Both.open(2, database, 2);
                Both subscriber = Both.open(4, 0, 2)) {
            client.compare("FLUSHALL; CONFIG SET notify-keyspace-events KEA");
            subscriber.compare("SUBSCRIBE {t}end; SUBSCRIBE %s; PSUBSCRIBE __key*".formatted(key));
            client.compareWithMessages(
                    "the longest key",
                    parse(
                            ("SET '' v; KEYS *; DEL ''; RPUSH %s a b; KEYS *k; KEYS %<s; BLPOP %<s 0; PEXPIREAT %<s 4000000000000;"
                                            + " WATCH %<s; MULTI; LLEN %<s; EXEC; RANDOMKEY; DBSIZE; DEL %<s")
                                    .formatted(key)),
                    subscriber);
            awaitOnEveryWorker("PUBSUB NUMSUB " + key);
            client.compareWithMessages("the longest channel", parse("PUBLISH " + key + " message"), subscriber);
        }
    }

    /** Now and then, Quorate continues with the stream that Redis has dumped. */
    @ParameterizedTest(name = "database {0}, RESP{1}")
    @CsvSource({"0, 2", "1, 3"})
    void theAdditionsOfRedis8BehaveAsThere(int database, int protocol) throws IOException {
        Redis8Steps steps = new Redis8Steps(SEED * 100 + protocol);
        // The lag of a group is left out, because Redis 8 and Valkey compute it differently after a trim.
        List<List<String>> state =
                parse("XINFO STREAM {t}s; XRANGE {t}s - +; XPENDING {t}s one - + 999; XPENDING {t}s two - + 999");
        try (Both client = Both.open(REDIS_8_PORT, protocol, database, protocol);
                Both subscriber = Both.open(REDIS_8_PORT, 4, 0, protocol)) {
            client.compare("FLUSHALL; CONFIG SET notify-keyspace-events EAn");
            subscriber.compare("SUBSCRIBE {t}end; PSUBSCRIBE __key*");
            for (int step = 0; step < STEPS / 2; step++) {
                String description = "seed " + SEED + ", step " + step;
                client.compareWithMessages(description, steps.next(), subscriber);
                if (step % 10 == 9) {
                    client.compare(description, state);
                    client.compareWithMessages(description, List.of(restoreFromRedis(client, "{t}s")), subscriber);
                    client.compare(description, state);
                }
            }
        }
    }

    /** Each type is dumped in its compact encoding and in its general one. */
    @Test
    void thePayloadsAndDigestsOfRedis8AreUnderstood() throws IOException {
        try (Both client = Both.open(REDIS_8_PORT, 1, 1, 2)) {
            for (String value : List.of("7", "long".repeat(20))) {
                client.compare(
                        "FLUSHALL; SET string %s; RPUSH list %<s; SADD set %<s; ZADD zset 1.5 %<s; HSET hash f %<s g 1;"
                                        .formatted(value)
                                + " HEXPIREAT hash 4000000000 FIELDS 1 f");
                client.redis().callRaw("XADD stream IDMP producer 1 * f " + value);
                for (String key : List.of("string", "list", "set", "zset", "hash", "stream")) {
                    assertThat(client.compare(key, List.of(restoreFromRedis(client, key))))
                            .containsExactly("+OK\r\n");
                }
                client.compare("GET string; LRANGE list 0 -1; SMEMBERS set; ZRANGE zset 0 -1 WITHSCORES; HGETALL hash;"
                        + " HEXPIRETIME hash FIELDS 2 f g; XRANGE stream - +");
            }
            // XXH3 has a method for each of several ranges of lengths, and the last value is stored in chunks.
            Random random = new Random(SEED);
            client.compare(
                    "digests",
                    IntStream.concat(IntStream.rangeClosed(0, 260), IntStream.of(1_024, 1_025, 2_111, 1_100_000))
                            .mapToObj(length ->
                                    new String(random.ints(length, 0, 256).toArray(), 0, length))
                            .flatMap(value -> Stream.of(List.of("SET", "a", value), List.of("DIGEST", "a")))
                            .toList());
        }
    }

    private static List<String> restoreFromRedis(Both client, String key) throws IOException {
        return List.of("RESTORE", key, "0", content(client.redis().callRaw("DUMP " + key)), "REPLACE");
    }

    private static String content(String bulk) {
        return bulk.substring(bulk.indexOf('\n') + 1, bulk.length() - 2);
    }

    /**
     * A collection is in turn small, large and sparse. A page holds at most 512 bytes, so a thousand elements need dozens
     * of pages, which are merged when a few dozen elements remain.
     */
    @ParameterizedTest(name = "{0}, database {1}, RESP{2}")
    @CsvSource({
        "HASH, 0, 2",
        "HASH, 1, 3",
        "LIST, 0, 3",
        "LIST, 1, 2",
        "SET, 0, 2",
        "SET, 1, 3",
        "ZSET, 0, 3",
        "ZSET, 1, 2",
        "GEO, 0, 2",
        "GEO, 1, 3",
        "STREAM, 0, 2",
        "STREAM, 1, 3"
    })
    void collectionsBehaveAsInRedis(CollectionCommands type, int database, int protocol) throws IOException {
        RandomCollectionSteps steps = new RandomCollectionSteps(SEED * 100 + database * 10L + protocol, type);
        try (Both client = Both.open(protocol, database, protocol);
                Both subscriber = Both.open(4, 0, protocol)) {
            client.compare("FLUSHALL; CONFIG SET notify-keyspace-events EAn");
            subscriber.compare("SUBSCRIBE {t}end; PSUBSCRIBE __key*");
            for (int round = 0; round < Math.ceilDiv(STEPS, 10 * STEPS_AT_SIZE); round++) {
                String description = "seed " + SEED + ", round " + round;
                client.compareWithMessages(description, parse("DEL {t}a"), subscriber);
                for (int step = 0; step < 3 * STEPS_AT_SIZE; step++) {
                    if (step == STEPS_AT_SIZE || step == 2 * STEPS_AT_SIZE) {
                        assertThat(length(client.compareWithMessages(description, steps.grow(), subscriber)))
                                .isGreaterThan(1_000);
                    }
                    if (step == 2 * STEPS_AT_SIZE) {
                        assertThat(length(client.compareWithMessages(description, steps.thin(), subscriber)))
                                .isBetween(20, 60);
                    }
                    client.compareWithMessages(description + ", step " + step, steps.next(), subscriber);
                }
            }
        }
    }

    /** Each step runs in a transaction whose coordinator is another partition, which has to fetch the pages of the collections. */
    @ParameterizedTest
    @EnumSource
    void transactionsAcrossPartitionsBehaveAsInRedis(CollectionCommands type) throws IOException {
        RandomCollectionSteps collections = new RandomCollectionSteps(SEED, type);
        RandomRedisSteps strings = new RandomRedisSteps(SEED + type.name().hashCode(), 0);
        assertThat(ClusterUnderTest.partition("home", 64)).isNotEqualTo(ClusterUnderTest.partition("t", 64));
        try (Both client = Both.open(2, 0, 3)) {
            client.compare("FLUSHALL; CONFIG SET notify-keyspace-events ''");
            for (int number = 0; number < STEPS / 5; number++) {
                List<List<String>> step =
                        number % 30 == 5 ? collections.grow() : number % 3 == 0 ? strings.next() : collections.next();
                if (step.stream()
                        .noneMatch(
                                command -> UNWRAPPED.contains(command.getFirst().toUpperCase(Locale.ROOT))
                                        || command.toString().matches("(?s).*\\{t}[wh]\\*.*")
                                        || (command.size() > 1 && command.get(1).equals("nosuch")))) {
                    step = Stream.of(parse("MULTI; INCR home"), step, parse("EXEC"))
                            .flatMap(List::stream)
                            .toList();
                }
                client.compare("seed " + SEED + ", step " + number, step);
            }
        }
    }

    private static int length(List<String> replies) {
        return Integer.parseInt(replies.getFirst().strip().substring(1));
    }

    /** Workers learn of each other's subscriptions asynchronously. */
    private static void awaitOnEveryWorker(String commands) throws IOException {
        for (int worker = 1; worker <= CLUSTER.workers().size(); worker++) {
            try (Both client = Both.open(worker, 0, 2)) {
                Programs.eventually(() -> client.compare(commands));
            }
        }
    }

    @ParameterizedTest(name = "RESP{0}")
    @ValueSource(ints = {2, 3})
    void subscriptionsAreConfirmedAsByRedis(int protocol) throws IOException {
        try (Both client = Both.open(2, 0, protocol)) {
            client.compare(
                    "UNSUBSCRIBE; PUNSUBSCRIBE; SUNSUBSCRIBE; UNSUBSCRIBE a; SUBSCRIBE; SUBSCRIBE a; SUBSCRIBE a;"
                            + " PSUBSCRIBE b*; SSUBSCRIBE c; PING; PING x; GET none; NOSUCH; UNSUBSCRIBE b; UNSUBSCRIBE;"
                            + " SUNSUBSCRIBE c; PING; RESET; PING; GET none");
        }
    }

    @Test
    void theManualListsEveryCommandThatIsMissing() throws IOException {
        String section = Files.readString(Path.of("../docs/redis-commands.md"))
                .split("## Missing commands", 2)[1]
                .split("\n#", 2)[0];
        List<String> listed = section.lines()
                .filter(line -> line.startsWith("| `"))
                .flatMap(line -> Stream.of(line.split("\\|", -1)[1]
                        .replace("`", "")
                        .strip()
                        .toLowerCase(Locale.ROOT)
                        .split(" ")))
                .toList();
        try (Both client = Both.open(1, 0, 2);
                RedisConnection redis8 = new RedisConnection(REDIS_8_PORT)) {
            List<String> own = client.quorate().callRaw("COMMAND LIST").lines().toList();
            assertThat((client.redis().callRaw("COMMAND LIST") + redis8.callRaw("COMMAND LIST"))
                            .toLowerCase(Locale.ROOT)
                            .lines()
                            .distinct()
                            .filter(line -> line.matches("[a-z_-]+") && !own.contains(line)))
                    .containsExactlyInAnyOrderElementsOf(listed);
        }
    }

    /** The bytes of a counter and the payload of libraries from either server work at the other. */
    @Test
    void countersAndLibrariesCanBeExchanged() throws IOException {
        try (Both client = Both.open(1, 1, 2)) {
            client.compare("FLUSHALL; FUNCTION FLUSH");
            for (int count : List.of(1, 40, 700, 2_000, 60_000)) {
                client.compare("PFADD h "
                        + IntStream.range(0, count)
                                .mapToObj(number -> count + ":" + number * 31L * number)
                                .collect(Collectors.joining(" "))
                        + "; PFCOUNT h");
                exchange(client, "GET h", "SET h <payload>");
                client.compare("PFCOUNT h; PFMERGE all h; PFCOUNT all");
            }
            String source = "#!lua name=long\nredis.register_function('text', function() return '"
                    + "repeated ".repeat(99) + "' end)";
            client.compare("load", List.of(List.of("FUNCTION", "LOAD", source)));
            exchange(client, "FUNCTION DUMP", "FUNCTION RESTORE <payload> FLUSH");
            client.compare(
                    "FCALL text 0; FUNCTION LIST WITHCODE; FLUSHALL; SELECT 0; FLUSHDB; DBSIZE; FUNCTION DELETE long");
        }
    }

    /** Each server continues with the value that the other has dumped, in turn small, large and sparse. */
    @ParameterizedTest
    @EnumSource
    void dumpedCollectionsCanBeExchanged(CollectionCommands type) throws IOException {
        RandomCollectionSteps steps = new RandomCollectionSteps(SEED, type);
        try (Both client = Both.open(2, 1, 2)) {
            client.compare("FLUSHALL");
            for (int step = 0; step < STEPS / 10; step++) {
                String description = "seed " + SEED + ", step " + step;
                client.compare(
                        description,
                        step % 30 == 10 || step % 30 == 19
                                ? steps.grow()
                                : step % 30 == 20 ? steps.thin() : steps.next());
                if (client.compare(description, parse("EXISTS {t}a")).contains(":1\r\n")) {
                    exchange(client, "DUMP {t}a", "RESTORE {t}a 0 <payload> REPLACE");
                    client.compare(
                            description,
                            parse("HGETALL {t}a; LRANGE {t}a 0 -1; SMEMBERS {t}a; ZRANGE {t}a 0 -1 WITHSCORES;"
                                    + " XINFO STREAM {t}a FULL COUNT 0"));
                }
            }
        }
    }

    /** The lengths are those at which the encoding of a listpack changes. */
    @Test
    void dumpedStringsAndEntriesOfEveryLengthCanBeExchanged() throws IOException {
        try (Both client = Both.open(3, 0, 2)) {
            for (int length : List.of(1, 63, 64, 125, 126, 4_095, 4_096, 16_377, 16_378, 16_379, 2_097_146)) {
                client.compare("DEL b; SET a %s; XADD b 1-9 f %<s; XADD b 99999-0 g -1".formatted("7".repeat(length)));
                exchange(client, "DUMP a", "RESTORE a 0 <payload> REPLACE");
                exchange(client, "DUMP b", "RESTORE b 0 <payload> REPLACE");
                client.compare("GET a; XREVRANGE b + -; XRANGE b - +");
            }
        }
    }

    private static void exchange(Both client, String read, String write) throws IOException {
        Map<RedisConnection, String> received = Map.of(
                client.quorate(),
                client.redis().callRaw(read),
                client.redis(),
                client.quorate().callRaw(read));
        for (Map.Entry<RedisConnection, String> each : received.entrySet()) {
            String payload = content(each.getValue());
            assertThat(each.getKey()
                            .pipeline(List.of(Stream.of(write.split(" "))
                                    .map(word -> word.replace("<payload>", payload))
                                    .toList())))
                    .containsExactly("+OK\r\n");
        }
    }

    @ParameterizedTest
    @EnumSource
    void collectionsMoveBetweenDatabasesAndPartitions(CollectionCommands type) throws IOException {
        RandomCollectionSteps steps = new RandomCollectionSteps(SEED, type);
        try (Both client = Both.open(3, 1, 3)) {
            client.compare("FLUSHALL");
            client.compare("grow", steps.grow());
            client.compare(
                    "EXPIREAT {t}a 4000000000; COPY {t}a copy DB 0; MULTI; MOVE {t}a 2; DBSIZE; EXEC; SELECT 2; MOVE {t}a 0;"
                            + " SELECT 0; RENAME copy {t}b; EXPIRETIME {t}b; DBSIZE");
            for (int step = 0; step < STEPS_AT_SIZE; step++) {
                client.compare("seed " + SEED + ", step " + step, steps.next());
            }
        }
    }

    @Test
    void watchSeesAKeyThatCameAndWentButNoOtherRemoval() throws IOException {
        try (Both client = Both.open(1, 0, 2)) {
            for (String watched : List.of("a", "home a")) {
                for (String removed : List.of("a", "{a}other")) {
                    client.compare("FLUSHALL; WATCH %s; SET %s 1; DEL %<s; MULTI; SET home 1; SET {a}new 1; EXEC"
                            .formatted(watched, removed));
                }
            }
        }
    }

    @Test
    void theKnownDifferencesStillExist() throws IOException {
        for (String line : DIFFERENCES.lines().toList()) {
            List<List<String>> commands = parse(line.substring(line.indexOf('|') + 2));
            try (Both client = Both.open(1, 3, 2)) {
                client.compare("FLUSHDB");
                assertThat(client.quorate().pipeline(commands).getLast())
                        .as(line)
                        .isNotEqualTo(client.redis().pipeline(commands).getLast());
            }
        }
    }

    /** Parses commands that are separated by semicolons; {@code ''} is an empty argument. */
    private static List<List<String>> parse(String commands) {
        return Stream.of(commands.split("; "))
                .map(command -> List.of(command.replace("''", "").split(" ", -1)))
                .toList();
    }

    private static String escaped(String text) {
        return text.replaceAll("n{200,}", "n…")
                .replace("\r", "\\r")
                .replace("\n", "\\n")
                .replace("\0", "\\0");
    }

    private static List<String> messages(RedisConnection subscriber) throws IOException {
        List<String> messages = new ArrayList<>();
        do {
            // For a TTL in the past, Valkey publishes "expired", and Redis "del".
            messages.add(subscriber.readRaw().replaceAll("\\$\\d+\r\n(__keyevent@\\d+__:)?(expired|del)\r", "$1del\r"));
        } while (!messages.getLast().contains(END_OF_STEP));
        return messages;
    }
}
