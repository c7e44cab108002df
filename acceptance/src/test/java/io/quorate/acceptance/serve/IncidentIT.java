package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/** What an operator looks for in an incident, on one node with a password. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IncidentIT {
    private static final String PASSWORD = "incident-password";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private ServedNode node;

    @BeforeAll
    void start() {
        node = ServedNode.serve("--password=" + PASSWORD, "--partitions=4").awaitReady();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private Jedis admin() {
        Jedis redis = node.redis();
        redis.auth(PASSWORD);
        return redis;
    }

    private String run(String... words) {
        Quorate.Ended ended = Quorate.run(Map.of("CONTROLLER", node.address(), "PASSWORD", PASSWORD), List.of(words));
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }

    private static String call(Jedis redis, String name, String... words) {
        return String.valueOf(SafeEncoder.encodeObject(redis.sendCommand(() -> SafeEncoder.encode(name), words)));
    }

    @Test
    void onlyWhatRedisWouldRunIsReportedAsRefused() {
        try (Jedis redis = admin()) {
            redis.clientSetname("shop");
            redis.set("text", "a");
            assertThatThrownBy(() -> redis.incr("text")).isInstanceOf(JedisException.class);
            assertThatThrownBy(() -> call(redis, "NO-SUCH-COMMAND")).isInstanceOf(JedisException.class);
            assertThatThrownBy(() -> call(redis, "TS.ADD", "series", "*", "1")).isInstanceOf(JedisException.class);
        }

        assertThat(run("top", "--once"))
                .containsPattern("1 +TS.ADD +unsupported +default .*shop")
                .doesNotContain("NO-SUCH", "integer");
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(run("status")).contains("Refused in the last hour, unlike in Redis: TS.ADD."));
    }

    @Test
    void aDeniedKeyIsLoggedAndTheUsersRealRightsAreShown() {
        try (Jedis admin = admin();
                Jedis app = node.redis()) {
            admin.aclSetUser("app", "on", ">secret", "~app:*", "+@all", "-@dangerous");
            app.auth("app", "secret");
            app.set("app:1", "v");
            assertThatThrownBy(() -> app.get("billing:7")).hasMessageStartingWith("NOPERM");

            assertThat(call(admin, "ACL", "LOG", "1")).contains("key", "billing:7", "app");
            assertThat(run("top", "--once")).containsPattern("GET +key +app .*billing:7");
            assertThat(run("role", "list").lines().filter(line -> line.contains("app:")))
                    .singleElement()
                    .asString()
                    .contains("-@dangerous")
                    .doesNotContain("admin");
        }
    }

    @Test
    void aSlowScriptIsNamedWithItsKeys() {
        try (Jedis redis = admin()) {
            redis.configSet("slowlog-log-slower-than", "0");
            String sha = redis.scriptLoad("for i = 1, 3e6 do end return redis.call('GET', KEYS[1])");
            redis.evalsha(sha, 1, "report:9");

            assertThat(call(redis, "SLOWLOG", "GET", "1")).contains(sha, "report:9");
            redis.configSet("slowlog-log-slower-than", "100000");
            assertThat(run("top", "--once")).contains(sha);
        }
    }

    @Test
    void theLargestAndTheHottestKeyAreFound() {
        try (Jedis redis = admin()) {
            redis.select(3);
            IntStream.range(0, 1_200)
                    .forEach(number -> redis.getClient().sendCommand(Protocol.Command.SET, "small:" + number, "x"));
            redis.getClient().getMany(1_200);
            redis.rpush("log:all", Collections.nCopies(500, "x".repeat(1_000)).toArray(String[]::new));
            IntStream.range(0, 500).forEach(_ -> redis.get("small:7"));

            assertThat(run("top", "--largest", "--db", "3"))
                    .containsPattern("KEY\\s+\\S+ KiB +list +3 +log:all")
                    .containsPattern("1200 +3 +small:");
            assertThat(redis.objectFreq("small:7")).isGreaterThan(redis.objectFreq("small:8"));
        }
    }

    @Test
    void aSearchIsExplainedAndProfiled() {
        try (Jedis redis = admin()) {
            redis.select(4);
            redis.hset("book:1", "title", "dune");
            redis.set("other", "x");
            call(redis, "FT.CREATE", "books", "PREFIX", "1", "book:", "SCHEMA", "title", "TEXT");

            assertThat(call(redis, "FT.EXPLAIN", "books", "dune | emma")).contains("UNION", "dune", "emma");
            assertThat(call(redis, "FT.PROFILE", "books", "SEARCH", "QUERY", "dune"))
                    .contains("book:1", "Total profile time");
        }
    }

    @Test
    void oneKeyIsRestoredAndADryRunChangesNothing() {
        String target = Quorate.freshDirectory("backup").toString();
        try (Jedis redis = admin()) {
            redis.select(5);
            redis.mset("user:42", "Ada", "user:420", "erased");
            run("backup", "start", target);
            await().atMost(LIMIT).until(() -> run("backup", "status").contains("restorable up to"));
            run("backup", "stop");
            redis.del("user:42", "user:420");

            assertThat(run("restore", target, "--db", "5", "--prefix", "user:42", "--dry-run"))
                    .contains("user:420", "2 to create");
            assertThat(redis.dbSize()).isZero();
            run("restore", target, "--db", "5", "--key", "user:42");
            assertThat(redis.mget("user:42", "user:420")).containsExactly("Ada", null);
        }
    }

    @Test
    void aBackupWhoseTargetIsEmptiedSaysSoAndCanStartOver() throws IOException {
        Path target = Quorate.freshDirectory("backup").resolve("target");
        try (Jedis redis = admin()) {
            redis.select(6);
            redis.set("early", "v");
            run("backup", "start", target.toString());
            await().atMost(LIMIT).until(() -> run("backup", "status").contains("restorable up to"));
            Files.move(target, target.resolveSibling("gone"));
            Files.createDirectories(target);
            redis.set("late", "v");

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(run("status"))
                            .contains("has no backup any more")
                            .doesNotContain("restorable"));
            run("backup", "start", target.toString());
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .untilAsserted(() ->
                            assertThat(run("history", "early", "--db", "6")).contains("put"));
            run("backup", "stop");
        }
    }
}
