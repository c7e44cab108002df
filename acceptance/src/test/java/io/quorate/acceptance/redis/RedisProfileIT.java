package io.quorate.acceptance.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.harness.RedisConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** What {@code up --redis-profile} promises, with clients that name no database. */
@SuppressWarnings("deprecation")
class RedisProfileIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The profile's ports would be outside the test's block. */
    private static ClusterUnderTest up(String name) {
        int ports = PortBlock.free();
        return ClusterUnderTest.inOneProcess(
                name, "--redis-profile", "--partitions=8", "--redis-port=" + ports, "--sentinel-port=" + (ports + 100));
    }

    private static String url(ClusterUnderTest cluster, String worker) {
        return "redis://"
                + ClusterUnderTest.stream(cluster.get("c1", "/workers").json().path("workers"))
                        .filter(each -> each.path("id").asString().equals(worker))
                        .findFirst()
                        .orElseThrow()
                        .at("/redis/standalone")
                        .asString();
    }

    private static Jedis connect(ClusterUnderTest cluster, String worker) {
        return new Jedis(URI.create(url(cluster, worker)), (int) TIMEOUT.toMillis());
    }

    private static String run(ClusterUnderTest cluster, int exitCode, String line) {
        Quorate.Ended ended = Quorate.run(Map.of("CONTROLLER", cluster.address("c1")), List.of(line.split(" ")));
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(exitCode);
        return ended.output();
    }

    @Test
    void frameworksDoTheirJobs() throws Exception {
        try (ClusterUnderTest cluster = up("profile-frameworks")) {
            List<String> urls = cluster.workers().stream()
                    .map(worker -> url(cluster, worker))
                    .toList();
            for (String program :
                    List.of("bullmq.cjs", "sidekiq_jobs.rb", "celery_tasks.py", "rq_jobs.py", "php_frameworks.php")) {
                ExternalPrograms.run(program, urls);
            }
            try (JavaLibraries libraries = new JavaLibraries(urls)) {
                libraries.checkSpringSession();
            }
            Prerequisites.require(System.getenv("DJANGO_HOME") != null, "DJANGO_HOME is not set");
            ProcessBuilder django = ExternalPrograms.program("django_cache.py", urls);
            django.command().set(0, System.getenv("DJANGO_HOME") + "/bin/python");
            ExternalPrograms.execute(django, TIMEOUT);
        }
    }

    @Test
    @Tag("extended")
    void toolsUseTheClientsNumbersAndABackupRestoresTheSettings() throws IOException {
        Path backup = Quorate.freshDirectory("profile-backup").toAbsolutePath();
        try (ClusterUnderTest cluster = up("profile");
                Jedis redis = connect(cluster, "w2")) {
            run(cluster, 0, "put greeting hello --db 0");
            assertThat(redis.get("greeting")).isEqualTo("hello");
            assertThat(run(cluster, 0, "scan --db 0").lines()).containsExactly("greeting");
            redis.sendCommand(() -> "FT.CREATE".getBytes(UTF_8), "none", "SCHEMA", "tag", "TAG");
            assertThat(run(cluster, 0, "search none *")).contains("Results: 0 of 0.");
            assertThat(run(cluster, 2, "indexes --db 16")).contains("Database 16 spans all partitions");
            redis.sendCommand(() -> "FT.DROPINDEX".getBytes(UTF_8), "none");
            assertThat(run(cluster, 0, "role set app write-db:0 read-db:2:a/")).contains("write-db:0, read-db:2:a/");
            Path rdb = Quorate.freshDirectory("profile-export").toAbsolutePath().resolve("dump.rdb");
            run(cluster, 0, "export " + rdb + " --format rdb --db 0:3");
            redis.flushDB();
            run(cluster, 0, "import " + rdb + " --db 3:0");
            anUnreadPopComesBack(cluster, redis);
            assertThat(run(cluster, 0, "database limit 5 1MiB --policy allkeys-lru"))
                    .containsPattern("5 +\\d +0 .*1.0 MiB +allkeys-lru");
            evictionsAreAnnouncedAndCounted(cluster, redis);
            scriptsCleanUpAFullDatabase(cluster, redis);
            assertThat(run(cluster, 2, "config set redis-profile no")).contains("Database 0 is not empty");
            run(cluster, 0, "backup start " + backup);
        }
        try (ClusterUnderTest restored =
                        ClusterUnderTest.inOneProcess("profile-restored", "--partitions=8", "--allow-flush=no");
                Jedis redis = connect(restored, "w3")) {
            redis.ping();
            run(restored, 0, "restore " + backup);
            assertThat(redis.get("greeting")).isEqualTo("hello");
            assertThatThrownBy(redis::flushDB).hasMessageContaining("is off");
            redis.select(5);
            assertThat(redis.info("memory")).contains("maxmemory:1048576", "maxmemory_policy:allkeys-lru");
            assertThat(run(restored, 0, "config")).contains("REDIS_PROFILE=yes", "ALLOW_FLUSH=yes");
        }
    }

    private static void anUnreadPopComesBack(ClusterUnderTest cluster, Jedis redis) throws IOException {
        redis.select(200);
        try (Socket consumer = new Socket(
                InetAddress.getLoopbackAddress(), URI.create(url(cluster, "w1")).getPort())) {
            consumer.getOutputStream()
                    .write("CLIENT SETINFO LIB-NAME test\r\nSELECT 200\r\nBRPOP jobs 0\r\n".getBytes(UTF_8));
            consumer.setSoLinger(true, 0);
            redis.rpush("jobs", "job");
            await().atMost(TIMEOUT).until(() -> redis.llen("jobs") == 0);
        }
        await().atMost(TIMEOUT).until(() -> redis.llen("jobs") == 1);
    }

    private static void evictionsAreAnnouncedAndCounted(ClusterUnderTest cluster, Jedis redis) throws IOException {
        // The leader learns the limit with a heartbeat. Until then, it would accept keys that are evicted first.
        for (String worker : cluster.workers()) {
            try (Jedis each = connect(cluster, worker)) {
                each.select(5);
                await().atMost(TIMEOUT).until(() -> each.info("memory").contains("maxmemory:1048576"));
            }
        }
        redis.select(5);
        redis.configSet("notify-keyspace-events", "Ee");
        try (RedisConnection subscriber =
                new RedisConnection(URI.create(url(cluster, "w1")).getPort())) {
            subscriber.call("SUBSCRIBE", "__keyevent@5__:evicted");
            redis.set("cached:large", "v".repeat(3 << 20));
            IntStream.range(0, 300).forEach(number -> redis.set("cached:" + number, "v".repeat(10_000)));
            assertThat(subscriber.read()).contains("cached:large");
        }
        assertThat(redis.dbSize()).isBetween(94L, 115L);
        assertThat(Long.parseLong(redis.info("memory").replaceAll("(?s).*?used_memory:(\\d+).*", "$1")))
                .isBetween(900_000L, 1_200_000L);
        assertThat(cluster.get("c1", "/metrics").body())
                .contains("quorate_redis_database_limit_bytes{database=\"5\",policy=\"allkeys-lru\"} 1048576")
                .containsPattern("quorate_redis_database_bytes\\{database=\"5\"} (9\\d{5}|1[01]\\d{5})\\.");
        assertThat(run(cluster, 0, "database list")).containsPattern("allkeys-lru +(9\\d|10\\d)%");
        assertThat(cluster.workers())
                .anySatisfy(worker -> assertThat(cluster.get(worker, "/metrics").body())
                        .containsPattern("quorate_redis_evicted_keys_total [1-9]"));
    }

    private static void scriptsCleanUpAFullDatabase(ClusterUnderTest cluster, Jedis redis) {
        redis.select(6);
        redis.set("large", "v".repeat(2 << 20));
        run(cluster, 0, "database limit 6 1MiB");
        String write = "return redis.call('SET', 'note', 1)";
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThatThrownBy(() -> redis.eval(write)).hasMessageStartingWith("OOM"));
        assertThat(redis.eval("redis.call('DEL', 'old') " + write)).isEqualTo("OK");
        assertThat(redis.eval("#!lua flags=allow-oom\n" + write)).isEqualTo("OK");
        redis.functionLoad("#!lua name=full\nredis.register_function{function_name='note', flags={'allow-oom'},"
                + " callback=function() " + write + " end}");
        assertThat(redis.fcall("note", List.of(), List.of())).isEqualTo("OK");
        try (Jedis other = connect(cluster, "w1")) {
            other.select(200);
            other.set("moved", "1");
            assertThat(run(cluster, 0, "database list")).doesNotContainPattern("(?ms)^6 +(\\d) .*^200 +\\1 ");
            redis.unlink("large");
            assertThat(other.move("moved", 6))
                    .as("a write from another partition")
                    .isOne();
        }
    }

    @Test
    void anExistingClusterGetsTheProfileOnlyIfNoKeyWouldBeHidden() {
        try (ClusterUnderTest cluster = ClusterUnderTest.inOneProcess("profile-later", "--partitions=8");
                Jedis redis = connect(cluster, "w1")) {
            assertThatThrownBy(() -> redis.eval("return 1", 4, "a", "b", "c", "d"))
                    .hasMessageContainingAll("CROSSSLOT", "REDIS_PROFILE");
            assertThatThrownBy(() -> setInOneTransaction(redis)).hasMessageContaining("REDIS_PROFILE");
            redis.set("old", "1");
            int port = PortBlock.free();
            assertThat(run(
                            cluster,
                            1,
                            "worker --id w9 --redis-profile --sentinel-port off --port %d --redis-port %d --data-dir %s"
                                    .formatted(
                                            port,
                                            port + 1,
                                            Quorate.freshDirectory("w9").toAbsolutePath())))
                    .contains("REDIS_PROFILE is refused: Database 0 is not empty");
            redis.move("old", 1);
            await().atMost(TIMEOUT).untilAsserted(() -> run(cluster, 0, "config set redis-profile yes"));
            await().atMost(TIMEOUT).until(() -> redis.info("server").contains("quorate_redis_profile:1"));
            setInOneTransaction(redis);
            redis.select(1);
            assertThat(redis.get("old")).isEqualTo("1");
        }
    }

    private static void setInOneTransaction(Jedis redis) {
        try (var transaction = redis.multi()) {
            IntStream.range(0, 1_100).forEach(number -> transaction.set("key:" + number, "1"));
            assertThat(transaction.exec()).hasSize(1_100);
        }
    }
}
