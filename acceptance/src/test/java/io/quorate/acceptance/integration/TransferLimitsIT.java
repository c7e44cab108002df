package io.quorate.acceptance.integration;

import static io.quorate.acceptance.integration.Programs.eventually;
import static io.quorate.acceptance.integration.SourceServers.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.integration.SourceServers.Release;
import io.quorate.api.Problem;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Transfers whose target evicts, is full or rejects a key, and cutovers that cannot complete. */
@Tag("extended")
class TransferLimitsIT {
    private static final ClusterUnderTest CLUSTER = ClusterUnderTest.inOneProcess(
            "transfer-limits", "--allow-flush", "yes", "--partitions", "4", "--script-steps", "999999999");
    private static final int QUORATE = CLUSTER.redisPort("w1");
    private static final String CONTROLLER = " --controller " + CLUSTER.address("c1");
    private static final int HASHES = 400;

    /** Writes 3 MB. */
    private static final String FILL =
            "for i = 1, %d do redis.call('HSET', 'h' .. i, 'a', string.rep('x', 8000)) end".formatted(HASHES);

    private final Programs programs = new Programs();
    private final int redis = PortBlock.free();
    private final String sides = " redis://127.0.0.1:%d redis://127.0.0.1:%d".formatted(redis, QUORATE);
    private String state = " --state " + programs.directory.resolve("state");

    @BeforeEach
    void startRedis() throws IOException {
        programs.start(
                "server",
                Map.of(),
                Programs.words("%s --bind 127.0.0.1 --port %d --dbfilename %2$d.rdb --repl-diskless-sync-delay 0"
                        .formatted(Release.ORACLE.program(), redis)));
        eventually(() -> assertThat(call(redis, "PING")).contains("PONG"));
    }

    @AfterEach
    void reset() throws IOException {
        programs.close();
        call(QUORATE, "SCRIPT KILL");
        limit("none");
        run(0, "database allow-writes" + CONTROLLER);
        assertThat(call(QUORATE, "FLUSHALL")).contains("OK");
    }

    @AfterAll
    static void end() {
        CLUSTER.close();
    }

    @Test
    void anEvictedKeyIsCopiedAgainWhenItChangesEvenIfTheLimitHasGone() throws Exception {
        script(redis, FILL);
        CommandRun migration = follow("in sync");
        limit("1MiB --policy allkeys-random");
        eventually(() -> {
            call(redis, "SELECT 1; INCR writes");
            assertThat(call(QUORATE, "SELECT 1; DBSIZE")).matches(":1?\\d\\d\\s+");
        });
        String compared = new CommandRun("migrate compare" + sides + state).awaitExit(0);
        limit("none");
        script(redis, "for i = 1, %d do redis.call('HSET', 'h' .. i, 'b', 1) end".formatted(HASHES));

        String cutover = cutOver(0, "1m");
        assertThat(lengths(QUORATE)).containsOnly(":2\r\n");
        assertThat(compared).containsPattern("no differences, \\d+ evicted");
        assertThat(cutover).containsPattern("Quorate has evicted \\d+ keys");
        assertThat(migration.awaitExit(0)).contains("size limit");
    }

    @Test
    void aKeyThatIsEvictedBetweenItsPartsStaysAbsent() throws Exception {
        limit("1MiB --policy allkeys-random");
        script(redis, "for i = 1, 600 do redis.call('RPUSH', 'list', string.rep('x', 8000)) end");
        // A list that lacks its beginning would fit.
        script(redis, "for i = 1, 5000 do redis.call('RPUSH', 'list', i) end");
        assertThat(run(0, "migrate check" + sides)).contains("will stop");
        assertThat(run(1, "migrate follow" + sides + state)).contains("'quorate database limit 1 5MiB'");
        assertThat(call(QUORATE, "SELECT 1; EXISTS list")).isEqualTo(":0\r\n");
        follow(" --accept-loss", "in sync");
        call(redis, "SELECT 3; SET later 1");
        assertThat(cutOver(0, "1m")).contains("evicted");
        assertThat(call(QUORATE, "SELECT 1; LLEN list")).isEqualTo(":0\r\n");
        assertThat(call(QUORATE, "SELECT 3; EXISTS later")).isEqualTo(":1\r\n");
    }

    @Test
    void aMigrationNamesAFullDatabaseAndContinuesWhenItHasRoom() throws Exception {
        limit("1MiB --policy noeviction");
        script(redis, FILL);
        follow("quorate database limit 1");
        limit("none");
        assertThat(cutOver(0, "1m")).doesNotContain("evicted");
        assertThat(lengths(QUORATE)).containsOnly(":1\r\n");
    }

    @Test
    void anImportIntoADatabaseThatEvictsStopsOrLeavesWholeKeys() throws Exception {
        limit("1MiB --policy allkeys-random");
        script(redis, "for i = 1, 1200 do redis.call('HSET', 'h' .. (i % 4 + 1), i, string.rep('x', 8000)) end");
        String command = "import redis://127.0.0.1:" + redis + CONTROLLER;
        assertThat(run(Problem.DISK_FULL.exitCode(), command)).contains("'quorate database limit 1 10MiB'");
        assertThat(lengths(QUORATE)).containsOnly(":0\r\n");
        assertThat(run(0, command + " --accept-loss")).contains("0 rejected");
        assertThat(lengths(QUORATE)).isSubsetOf(":0\r\n", ":300\r\n");
    }

    @Test
    void checkReadsTheParametersUsersAndClientsOfTheSource() throws Exception {
        assertThat(run(0, "migrate check" + sides)).doesNotContain("timeout", "denies", "Users", "renamed");
        call(redis, "CONFIG SET timeout 300; ACL SETUSER app on >secret ~* +get");
        assertThat(run(0, "migrate check" + sides)).contains("after 300 s", "Create app with ACL SETUSER");
        call(redis, "ACL SETUSER default -acl -client");
        assertThat(run(0, "migrate check" + sides)).contains("denies ACL LIST, CLIENT LIST");
    }

    @Test
    void aCanceledCutoverRestoresASourceThatDoesNotAnswerIt() throws Exception {
        follow("in sync");
        call(redis, "CLIENT PAUSE 600000 WRITE");
        assertThat(cutOver(7, "2s")).contains("canceled");
        assertThat(call(redis, "INFO errorstats")).contains("NOREPLICAS");
        assertThat(call(redis, "CONFIG GET min-replicas-to-write")).endsWith("\n0\r\n");
        call(redis, "CLIENT UNPAUSE");
        cutOver(0, "1m");
    }

    @Test
    void theWayBackRefusesToLeaveANewDatabaseBehind() throws Exception {
        state += " --reverse";
        CommandRun migration = follow("in sync");
        call(QUORATE, "SELECT 20; SET late 1");
        assertThat(cutOver(2, "1m")).contains("canceled", "database 20");
        eventually(() -> assertThat(migration.printed()).contains("database 20"));

        assertThat(call(QUORATE, "SELECT 20; MOVE late 5")).isEqualTo(":1\r\n");
        cutOver(0, "1m");
        assertThat(call(redis, "SELECT 5; EXISTS late")).isEqualTo(":1\r\n");
        assertThat(call(QUORATE, "SELECT 21; SET later 1")).startsWith("-READONLY");
    }

    @Test
    void aCutoverThatAScriptDelaysAllowsAllWritesAgainInTime() throws Exception {
        state += " --reverse";
        follow("in sync");
        try (RedisConnection script = new RedisConnection(QUORATE)) {
            script.call("SELECT", "1");
            List<String> before = longRequests();
            script.send(1, "EVAL", "redis.call('SET', KEYS[1], 1) while true do end", "1", "held");
            eventually(() -> assertThat(longRequests()).isNotEqualTo(before));
            assertThat(cutOver(6, "2s")).contains("canceled", "database 1", "script");
            for (int database = 0; database < 16; database++) {
                assertThat(call(QUORATE, "SELECT " + database + "; SET a 1")).contains("OK");
            }
            assertThat(call(QUORATE, "SCRIPT KILL")).contains("OK");
        }
        cutOver(0, "1m");
    }

    @Test
    void theWayBackEndsAlthoughRedisEvicts() throws Exception {
        state += " --reverse";
        script(QUORATE, FILL);
        call(redis, "CONFIG SET maxmemory 3mb maxmemory-policy noeviction");
        CommandRun migration = follow("Raise its maxmemory");
        call(redis, "CONFIG SET maxmemory-policy allkeys-lru");
        assertThat(run(0, "migrate compare" + sides + state)).containsPattern("no differences, \\d+ evicted");
        assertThat(cutOver(0, "1m")).containsPattern("Redis has evicted \\d+ keys");
        assertThat(migration.awaitExit(0)).doesNotContain("Copying all keys again");
        assertThat(lengths(redis)).containsOnly(":0\r\n", ":1\r\n");
    }

    @Test
    void theWayBackNamesAKeyThatRedisCannotReceive() throws Exception {
        state += " --reverse";
        call(QUORATE, "SELECT 1; SETRANGE large 20000000 x");
        for (String parameter : List.of("proto-max-bulk-len", "client-query-buffer-limit")) {
            call(redis, "CONFIG SET " + parameter + " 1mb");
            assertThat(run(1, "migrate follow" + sides + state)).contains("'large'", parameter);
            call(redis, "CONFIG SET " + parameter + " 100mb");
        }
        call(redis, "CONFIG SET proto-max-bulk-len 1mb; ACL SETUSER default -config");
        follow("proto-max-bulk-len");
        call(QUORATE, "SELECT 1; DEL large");
        cutOver(0, "1m");
    }

    private CommandRun follow(String awaited) {
        return follow("", awaited);
    }

    private CommandRun follow(String options, String awaited) {
        CommandRun run = new CommandRun("migrate follow" + sides + state + options);
        await().atMost(Programs.TIMEOUT)
                .untilAsserted(() -> assertThat(run.printed()).contains(awaited));
        return run;
    }

    private String cutOver(int exitCode, String timeout) {
        return run(exitCode, "migrate cutover --timeout " + timeout + state);
    }

    /** Returns when the workers have the limit of database 1. */
    private static void limit(String arguments) {
        run(0, "database limit 1 " + arguments + CONTROLLER);
        for (String worker : CLUSTER.workers()) {
            eventually(() -> assertThat(call(CLUSTER.redisPort(worker), "SELECT 1; CONFIG GET maxmemory"))
                    .endsWith(arguments.equals("none") ? "\n0\r\n" : "\n1048576\r\n"));
        }
    }

    private static List<String> longRequests() {
        return CLUSTER.workers().stream()
                .flatMap(worker -> CLUSTER.get(worker, "/metrics").body().lines())
                .filter(line -> line.startsWith("quorate_redis_long_requests_total"))
                .toList();
    }

    private static List<String> lengths(int port) throws IOException {
        try (RedisConnection client = new RedisConnection(port)) {
            client.call("SELECT", "1");
            return client.pipeline(IntStream.rangeClosed(1, HASHES)
                    .mapToObj(key -> List.of("HLEN", "h" + key))
                    .toList());
        }
    }

    private static void script(int port, String text) throws IOException {
        try (RedisConnection client = new RedisConnection(port)) {
            assertThat(client.pipeline(List.of(List.of("SELECT", "1"), List.of("EVAL", text, "0"))))
                    .endsWith("$-1\r\n");
        }
    }

    private static String run(int exitCode, String command) {
        return new CommandRun(command).awaitExit(exitCode);
    }
}
