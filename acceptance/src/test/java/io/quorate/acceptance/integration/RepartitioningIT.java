package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.test.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;

/** The two documented ways to move the data to a cluster with more partitions, with either partitioner. */
@Tag("long")
class RepartitioningIT {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final List<Integer> DATABASES = List.of(0, 1);

    /** Enough for several pages. */
    private static final String[] MEMBERS =
            IntStream.range(0, 600).mapToObj(number -> "member-" + number).toArray(String[]::new);

    @ParameterizedTest
    @CsvSource({"sha256, sha256", "sha256, crc16", "crc16, sha256"})
    void byARestoreOrByAMirrorUntilTheSwitch(String before, String after) throws IOException {
        try (TestCluster old = TestCluster.launch(1, "PARTITIONS=4", "PARTITIONER=" + before);
                TestCluster restored = TestCluster.launch(1, "PARTITIONS=32", "PARTITIONER=" + after);
                TestCluster mirrored = TestCluster.launch(1, "PARTITIONS=32", "PARTITIONER=" + after);
                Programs programs = new Programs()) {
            String from = " --controller " + old.address("c1");
            String mirror = "quorate mirror --to " + mirrored.address("c1") + from;
            write(old, "early");
            Process running = programs.start("mirror", Map.of(), Programs.words(mirror));
            programs.run(Programs.words("quorate backup start backups" + from));
            Programs.eventually(() -> assertThat(content(mirrored)).isEqualTo(content(old)));
            running.destroy();
            running.onExit().join();
            write(old, "late");
            try (Jedis redis = redis(old, 1)) {
                redis.del("early:string", "early:set");
                redis.lpop("early:list");
            }
            Map<String, Object> atTheSwitch = content(old);

            programs.run(Programs.words(mirror + " --once"));
            programs.run(Programs.words("quorate backup stop" + from));
            programs.run(List.of(
                    Programs.QUORATE, "restore", "backups", "--prefix", "", "--controller", restored.address("c1")));

            assertThat(atTheSwitch).hasSize(22);
            assertThat(content(mirrored)).isEqualTo(atTheSwitch);
            assertThat(content(restored)).isEqualTo(atTheSwitch);
            for (TestCluster grown : List.of(mirrored, restored)) {
                write(grown, "after");
                assertThat(content(grown)).hasSize(34).containsAllEntriesOf(atTheSwitch);
            }
        }
    }

    private static Jedis redis(TestCluster cluster, int database) {
        Jedis redis = new Jedis(URI.create(cluster.redisAddress("w1")), TIMEOUT_MILLIS);
        redis.select(database);
        return redis;
    }

    private static void write(TestCluster cluster, String name) {
        for (int database : DATABASES) {
            try (Jedis redis = redis(cluster, database)) {
                await("the cluster accepts collections")
                        .atMost(Programs.TIMEOUT)
                        .ignoreExceptionsInstanceOf(JedisDataException.class)
                        .untilAsserted(() -> redis.hset(name + ":hash", "field", "value"));
                redis.set(name + ":string", "text", SetParams.setParams().ex(3_600));
                redis.rpush(name + ":list", MEMBERS);
                redis.sadd(name + ":set", MEMBERS);
                redis.zadd(name + ":zset", 1.5, "member");
                redis.xadd(name + ":stream", StreamEntryID.NEW_ENTRY, Map.of("field", "value"));
                redis.xgroupCreate(name + ":stream", "group", new StreamEntryID(), false);
            }
        }
    }

    /** Returns each key's value and whether it expires, as a Redis client sees them. */
    private static Map<String, Object> content(TestCluster cluster) {
        Map<String, Object> content = new TreeMap<>();
        for (int database : DATABASES) {
            try (Jedis redis = redis(cluster, database)) {
                for (String key : redis.keys("*")) {
                    content.put(database + "/" + key, List.of(value(redis, key), redis.ttl(key) > 0));
                }
            }
        }
        return content;
    }

    private static Object value(Jedis redis, String key) {
        return switch (redis.type(key)) {
            case "hash" -> redis.hgetAll(key);
            case "list" -> redis.lrange(key, 0, -1);
            case "set" -> redis.smembers(key);
            case "zset" -> redis.zrangeWithScores(key, 0, -1);
            case "stream" ->
                redis.xrange(key, "-", "+") + redis.xinfoGroups(key).getFirst().getName();
            default -> redis.get(key);
        };
    }
}
