package io.quorate.acceptance.integration;

import static io.quorate.acceptance.integration.Programs.eventually;
import static io.quorate.acceptance.integration.SourceServers.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.integration.SourceServers.Release;
import io.quorate.api.Bytes;
import io.quorate.client.ElementsResult;
import io.quorate.test.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reverse migrations and exports while the data changes, with failures on each side. */
@Tag("extended")
class WayBackIT {
    private static final long SEED = Long.getLong("quorate.redis.seed", 1);
    private static final ClusterUnderTest CLUSTER =
            ClusterUnderTest.inOneProcess("way-back", "--allow-flush", "yes", "--partitions", "8", "--redeliver", "1");
    private static final int QUORATE = CLUSTER.redisPort("w3");
    private static final String LIBRARY = "#!lua name=l\nredis.register_function('seven', function() return 7 end)";
    private static final String CONTROLLER = " --controller " + CLUSTER.address("c1");

    private final Programs programs = new Programs();
    private final int redis = PortBlock.free();
    private final String state = " --reverse --state " + programs.directory.resolve("state");
    private final String sides = " redis://127.0.0.1:%d redis://127.0.0.1:%d,redis://127.0.0.1:%d"
                    .formatted(redis, CLUSTER.redisPort("w1"), CLUSTER.redisPort("w2"))
            + state;
    private String follower = "follow";

    @AfterEach
    void reset() throws IOException {
        programs.close();
        run(0, "database allow-writes" + CONTROLLER);
        assertThat(call(QUORATE, "FUNCTION FLUSH; FLUSHALL")).contains("OK");
    }

    @AfterAll
    static void end() {
        CLUSTER.close();
    }

    @Test
    void randomCommandsArriveThroughFailuresOfAllThreeParts() throws Exception {
        Process server = server(Release.ORACLE);
        List<Supplier<List<List<String>>>> generators =
                new ArrayList<>(List.of(new RandomRedisSteps(SEED, 0)::next, new RandomRedisSteps(-SEED, 1)::next));
        Stream.of(CollectionCommands.values())
                .forEach(type -> generators.add(new RandomCollectionSteps(SEED, type)::next));
        CLUSTER.awaitPreferredLeaders();
        write(generators);
        call(QUORATE, "SELECT 15; SETRANGE large 100000 x; SET gone 1");
        Process follow = follow("");
        call(QUORATE, "SELECT 15; APPEND large y");
        follow.destroyForcibly().waitFor();
        call(QUORATE, "SELECT 15; DEL gone");
        write(generators);
        follow("");
        assertThat(programs.printed(follower)).doesNotContain("again");
        assertEqual();

        CLUSTER.stop("w1");
        write(generators);
        assertEqual();
        CLUSTER.start("w1");
        server.destroyForcibly().waitFor();
        server(Release.ORACLE);
        eventually(() -> assertThat(programs.printed(follower)).contains("Redis has restarted"));
        write(generators);
        eventually(() -> assertThat(call(redis, "SELECT 15; STRLEN large")).contains("100002"));
        call(QUORATE, "SELECT 15; FLUSHDB");
        run(0, "migrate cutover --timeout 1m" + state);
        assertEqual();
    }

    @Test
    void aDocumentStopsTheCopyToAServerWithoutItsModule() throws Exception {
        server(Release.ORACLE);
        call(QUORATE, "JSON.SET document $ [1]");
        assertThat(run(1, "migrate follow" + sides)).contains("'document'", "needs the JSON module");
    }

    @Test
    void otherDataIsReplacedOnlyOnRequestAndDifferencesAreFound() throws Exception {
        server(Release.ORACLE);
        call(QUORATE, "MSET missing 1 value 1");
        call(redis, "SELECT 3; SET theirs 1");
        assertThat(run(1, "migrate follow" + sides)).contains("'theirs'", "--overwrite");
        assertThat(call(redis, "INFO keyspace")).contains("db3:keys=1").doesNotContain("db0");
        follow(" --overwrite").destroyForcibly().waitFor();
        assertThat(call(redis, "INFO keyspace")).contains("db0:keys=2").doesNotContain("db3");

        CLUSTER.awaitPreferredLeaders();
        Process follow = follow("");
        call(redis, "DEL missing; MSET value 2 extra 1");
        assertThat(run(5, "migrate compare" + sides).lines())
                .contains("missing\t0\tmissing", "value\t0\tvalue", "extra\t0\textra");
        call(QUORATE, "SET extra 2");
        assertThat(follow.onExit()).succeedsWithin(Programs.TIMEOUT);
        assertThat(call(redis, "GET extra")).endsWith("\n1\r\n");
        assertThat(run(2, "migrate follow --resync" + sides.replace(" --reverse", "")))
                .contains("belongs to");
    }

    @Test
    void aCutoverStopsEveryWriterAndPutsBackUnconfirmedJobs() throws Exception {
        server(Release.ORACLE);
        call(QUORATE, "SELECT 1; RPUSH jobs done open waiting; FT.CREATE books SCHEMA tag TAG");
        follow(" --db 1:1");
        eventually(() -> assertThat(programs.printed(follower)).contains("'books' is not copied: unknown command"));
        eventually(() -> assertThat(metrics()).containsPattern("quorate_migrations.*reverse.*following.* 1"));
        try (RedisConnection consumer = new RedisConnection(QUORATE);
                RedisConnection blocked = new RedisConnection(QUORATE)) {
            consumer.call("FUNCTION", "LOAD", LIBRARY);
            consumer.call("SELECT", "1");
            consumer.call("LPOP", "jobs");
            consumer.call("LPOP", "jobs");
            blocked.call("SELECT", "1");
            blocked.send(1, "BLPOP", "empty", "0");
            eventually(() -> assertThat(call(QUORATE, "INFO clients")).contains("blocked_clients:1"));

            run(0, "migrate cutover --timeout 1m" + state);
            assertThat(blocked.readRaw()).startsWith("-READONLY");
        }
        assertThat(call(redis, "SELECT 1; LRANGE jobs 0 -1")).isEqualTo(RedisConnection.encode("open", "waiting"));
        assertThat(call(redis, "FCALL seven 0")).isEqualTo(":7\r\n");
        eventually(() -> assertThat(metrics()).containsPattern("quorate_redis_read_only_databases\\S* 1"));

        CLUSTER.losePower();
        CLUSTER.startAgain();
        assertThat(run(9, "put a 1 --db 1" + CONTROLLER))
                .contains("allow-writes")
                .doesNotContain("role");
        for (String key : List.of("a", "b", "c")) {
            String batch =
                    "{'op':'put','key':'%s','value':'1'}{'op':'put','db':1,'key':'a','value':'1'}".formatted(key);
            Path file = Files.writeString(programs.directory.resolve("batch"), batch.replace('\'', '"'));
            assertThat(run(9, "batch --atomic " + file + CONTROLLER)).contains("read-only");
        }
        assertThat(call(QUORATE, "MSETNX a 1 b 1 c 1")).isEqualTo(":1\r\n");
        run(0, "database allow-writes 1" + CONTROLLER);
        assertThat(call(QUORATE, "SELECT 1; INCR a")).isEqualTo(":1\r\n");
    }

    @Test
    void writesAreAllowedAgainAfterACutoverThatFailsOrIsKilled() throws Exception {
        server(Release.ORACLE);
        Process follow = follow(" --db 1:1");
        try (RedisConnection consumer = new RedisConnection(QUORATE)) {
            // The cutover puts this job back, which Redis then refuses.
            consumer.pipeline(
                    List.of(List.of("SELECT", "1"), List.of("RPUSH", "jobs", "a", "b"), List.of("LPOP", "jobs")));
            eventually(() -> assertThat(call(redis, "SELECT 1; LLEN jobs")).isEqualTo(":1\r\n"));
            call(redis, "CONFIG SET min-replicas-to-write 1");
            assertThat(run(6, "migrate cutover --timeout 3s" + state)).contains("canceled");
            call(redis, "CONFIG SET min-replicas-to-write 0");
            assertThat(consumer.callRaw("RPUSH jobs c d")).isEqualTo(":4\r\n");

            consumer.call("LPOP", "jobs");
            eventually(() -> assertThat(call(redis, "SELECT 1; LLEN jobs")).isEqualTo(":3\r\n"));
            call(redis, "CONFIG SET min-replicas-to-write 1");
            CommandRun cutover = new CommandRun("migrate cutover --timeout 1m" + state);
            eventually(() -> assertThat(call(QUORATE, "SELECT 1; LLEN jobs")).isEqualTo(":4\r\n"));
            follow.destroyForcibly().waitFor();
            cutover.awaitExit(7);
            assertThat(consumer.callRaw("INCR a")).startsWith("-READONLY");
            call(redis, "CONFIG SET min-replicas-to-write 0");
            follow(" --db 1:1");
            assertThat(consumer.callRaw("INCR a")).isEqualTo(":1\r\n");
        }
    }

    @Test
    void aUserOfOneDatabaseNeedsAccessToFunctionsOnlyIfThereAreAny() throws Exception {
        server(Release.ORACLE);
        Path password = Files.writeString(Files.createTempFile(programs.directory, "password", ""), "a-long-password");
        Path credentials = Files.writeString(
                Files.createTempFile(programs.directory, "credentials", ""), "user=app\npassword=a-long-password\n");
        run(0, "role set app write-db:1" + CONTROLLER);
        run(0, "user set app --role app --password-file " + password + CONTROLLER);
        run(0, "config set security optional" + CONTROLLER);
        try (RedisConnection client = new RedisConnection(QUORATE)) {
            eventually(() ->
                    assertThat(call(QUORATE, "AUTH app a-long-password; GET a")).startsWith("-NOPERM"));
            String options = " --db 1:1 --credentials " + credentials;
            Process follow = follow(options);
            client.call("FUNCTION", "LOAD", LIBRARY);
            assertThat(follow.onExit()).succeedsWithin(Programs.TIMEOUT);
            assertThat(programs.printed(follower)).contains("NOPERM");

            run(0, "role set app write-db:1 read-functions" + CONTROLLER);
            call(QUORATE, "SELECT 1; SET a 1");
            follow(options);
            run(0, "migrate cutover --timeout 1m" + state);
            assertThat(call(redis, "SELECT 1; EXISTS a")).isEqualTo(":1\r\n");
            assertThat(call(redis, "FCALL seven 0")).isEqualTo(":7\r\n");
        } finally {
            run(0, "config set security off" + CONTROLLER);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6_2", "REDIS_8"})
    void eachReleaseGetsItsOwnEncodings(Release release) throws Exception {
        server(release);
        call(
                QUORATE,
                "XADD s 1 f v; XADD s 2 f v; XGROUP CREATE s g 0; XREADGROUP GROUP g c STREAMS s >; XDEL s 1; XADD s 3 f "
                        + "x".repeat(16_378));
        call(QUORATE, "HSET h a 1 b 2; " + (release == Release.REDIS_8 ? "HEXPIRE h 999 FIELDS 1 a" : "EXPIRE h 999"));
        follow("");
        assertThat(call(redis, "XREVRANGE s + -")).isEqualTo(call(QUORATE, "XREVRANGE s + -"));
        assertEqual();
    }

    @Test
    void anExportDuringTransfersHasTheRightTotalInValkey() throws Exception {
        int accounts = 20_000;
        script(
                QUORATE,
                "for i = 1, %d do redis.call('SET', 'account:' .. i, 100) redis.call('RPUSH', 'a', i, -i, i + 0.5) end"
                        .formatted(accounts));
        CommandRun export =
                new CommandRun("export " + programs.directory.resolve(redis + ".rdb") + " --format rdb" + CONTROLLER);
        Random random = new Random(SEED);
        int transfers = 0;
        for (; !export.hasEnded(); transfers++) {
            assertThat(call(
                            QUORATE,
                            "SELECT 1; MULTI; DECRBY account:%d %d; INCRBY account:%d %2$d; LMOVE a z LEFT LEFT; EXEC"
                                    .formatted(
                                            1 + random.nextInt(accounts),
                                            random.nextInt(99),
                                            1 + random.nextInt(accounts))))
                    .startsWith("*3");
        }
        assertThat(export.awaitExit(0)).doesNotContain("Warning");
        assertThat(transfers).isGreaterThan(10);

        server(Release.ORACLE);
        assertThat(script(
                        redis,
                        "local sum = 0 for i = 1, %d do sum = sum + redis.call('GET', 'account:' .. i) end return sum"
                                .formatted(accounts)))
                .isEqualTo(":" + 100 * accounts + "\r\n");
        assertThat(script(redis, "return redis.call('LLEN', 'a') + redis.call('LLEN', 'z')"))
                .isEqualTo(":" + 3 * accounts + "\r\n");
    }

    @Test
    void aMirrorCopiesALargeKeyThatKeepsChanging() throws Exception {
        script(QUORATE, "for i = 1, 30000 do redis.call('RPUSH', 'a', i, -i) end");
        try (TestCluster other = TestCluster.launch(1)) {
            programs.start(
                    "mirror", Map.of(), Programs.words("quorate mirror --to " + other.address("c1") + CONTROLLER));
            await().atMost(Programs.TIMEOUT).pollInterval(Duration.ofMillis(1)).until(() -> {
                call(QUORATE, "SELECT 1; LMOVE a a LEFT RIGHT");
                return other.client().database(1).elements(Bytes.utf8("a"), Optional.empty(), 1)
                                instanceof ElementsResult.Page page
                        && page.summary().length() == 60_000;
            });
        }
    }

    private static String script(int port, String text) throws IOException {
        try (RedisConnection client = new RedisConnection(port)) {
            return client.pipeline(List.of(List.of("SELECT", "1"), List.of("EVAL", text, "0")))
                    .getLast();
        }
    }

    private static void write(List<Supplier<List<List<String>>>> generators) throws IOException {
        try (RedisConnection client = new RedisConnection(QUORATE)) {
            for (int step = 0; step < 25 * generators.size(); step++) {
                client.callRaw("SELECT " + step % generators.size());
                client.pipeline(generators.get(step % generators.size()).get().stream()
                        .filter(command -> !command.getFirst().matches("(?i)FLUSH.*"))
                        .toList());
            }
        }
    }

    private Process server(Release release) throws IOException {
        Process server = programs.start(
                "server",
                Map.of(),
                Programs.words(
                        "%s --bind 127.0.0.1 --port %d --dbfilename %2$d.rdb".formatted(release.program(), redis)));
        eventually(() -> assertThat(call(redis, "PING")).contains("PONG"));
        return server;
    }

    private Process follow(String options) throws IOException {
        follower += "+";
        Process process =
                programs.start(follower, Map.of(), Programs.words("quorate migrate follow" + sides + options));
        await().atMost(Programs.TIMEOUT)
                .until(() -> !process.isAlive() || programs.printed(follower).contains("in sync"));
        assertThat(programs.printed(follower)).contains("in sync");
        return process;
    }

    private static String metrics() {
        return CLUSTER.workers().stream()
                .map(worker -> CLUSTER.get(worker, "/metrics").body())
                .collect(Collectors.joining());
    }

    private void assertEqual() {
        assertThat(run(0, "migrate compare" + sides)).contains("no differences");
    }

    private static String run(int exitCode, String command) {
        return new CommandRun(command).awaitExit(exitCode);
    }
}
