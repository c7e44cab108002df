package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.PortBlock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.resps.LibraryInfo;

/** Takes the TTLs of fields, and functions, through everything that copies data. */
@Tag("extended")
class FieldExpiryTransferIT {
    private static final long EXPIRY_MILLIS = 4_000_000_000_000L;
    private static final String LIBRARY = "#!lua name=app\nredis.register_function('one', function() return 1 end)";

    @AutoClose
    private final Programs programs = new Programs();

    private static ClusterUnderTest cluster(String name) {
        return ClusterUnderTest.inOneProcess(
                name, "--workers=1", "--replicas=1", "--write-quorum=1", "--partitions=2", "--allow-flush=yes");
    }

    private static Jedis jedis(int port) {
        return new Jedis("127.0.0.1", port, 30_000);
    }

    private static List<String> quorate(ClusterUnderTest cluster, String command) {
        return Programs.words("quorate " + command + " --controller " + cluster.address("c1"));
    }

    private static void fill(Jedis redis) {
        redis.hset("hash", "lasting", "value");
        redis.eval(
                "for n = 1, 1200 do redis.call('HSETEX', KEYS[1], 'PXAT', ARGV[1] + n, 'FIELDS', 1, n, n) end",
                1,
                "hash",
                "" + EXPIRY_MILLIS);
    }

    private static void assertIsFilled(Jedis redis) {
        assertThat(redis.hlen("hash")).isEqualTo(1_201);
        assertThat(redis.hpexpireTime("hash", "lasting", "1", "1200"))
                .containsExactly(-1L, EXPIRY_MILLIS + 1, EXPIRY_MILLIS + 1_200);
    }

    private static void assertIsCompleteAndFlush(Jedis redis) {
        assertIsFilled(redis);
        redis.flushAll();
        Programs.eventually(() -> assertThat(redis.functionList()).hasSize(1));
        assertThat(redis.fcall("one", List.of(), List.of())).isEqualTo(1L);
        redis.functionFlush();
    }

    @Test
    void backupsExportsImportsAndMirrorsKeepThem(@TempDir Path directory) throws IOException {
        try (ClusterUnderTest source = cluster("fields-source");
                ClusterUnderTest target = cluster("fields-target");
                Jedis copy = jedis(target.redisPort("w1"))) {
            try (Jedis redis = jedis(source.redisPort("w1"))) {
                fill(redis);
                redis.functionLoad(LIBRARY);
            }
            source.stop("w1");
            source.start("w1");
            source.awaitHealthy(Duration.ofMinutes(1));
            programs.run(quorate(source, "backup start " + directory.resolve("backup")));
            try (Jedis redis = jedis(source.redisPort("w1"))) {
                redis.hset("brief", Map.of("lasting", "value", "expiring", "value"));
                redis.hexpire("brief", 3, "expiring");
                programs.run(quorate(source, "backup stop"));
                Programs.eventually(() -> assertThat(redis.hlen("brief")).isOne());
            }
            programs.run(Programs.words("quorate backup verify --drill " + directory.resolve("backup")));
            programs.run(quorate(target, "restore " + directory.resolve("backup")));
            assertIsCompleteAndFlush(copy);

            programs.run(Stream.concat(
                            quorate(target, "restore " + directory.resolve("backup")).stream(),
                            Stream.of("--prefix", ""))
                    .toList());
            assertIsCompleteAndFlush(copy);

            programs.run(quorate(source, "export " + directory.resolve("keys.ndjson")));
            programs.run(quorate(target, "import " + directory.resolve("keys.ndjson")));
            assertIsCompleteAndFlush(copy);

            programs.run(quorate(target, "import redis://127.0.0.1:" + startFilledValkey()));
            assertIsFilled(copy);
            copy.flushAll();

            copy.functionLoad(LIBRARY.replace("name=app", "name=conflicting"));
            String mirror = "mirror --to " + target.address("c1");
            Process once = programs.start("once", Map.of(), quorate(source, mirror + " --once"));
            assertThat(once.onExit()).succeedsWithin(Programs.TIMEOUT);
            assertThat(once.exitValue()).isEqualTo(2);
            assertThat(programs.printed("once")).contains("Function one already exists");

            copy.functionLoadReplace(
                    LIBRARY.replace("name=app", "name=conflicting").replace("'one'", "'own'"));
            programs.start("mirror", Map.of(), quorate(source, mirror));
            Programs.eventually(() -> assertThat(copy.functionList()).hasSize(2));
            assertIsFilled(copy);
            try (Jedis redis = jedis(source.redisPort("w1"))) {
                redis.hpersist("hash", "1");
                redis.hpexpire("hash", 1, "2");
                redis.functionDelete("app");
            }
            Programs.eventually(() -> assertThat(copy.functionList())
                    .extracting(LibraryInfo::getLibraryName)
                    .containsExactly("conflicting"));
            Programs.eventually(() -> assertThat(copy.httl("hash", "1", "2")).containsExactly(-1L, -2L));
        }
    }

    /** Returns its port. */
    private int startFilledValkey() throws IOException {
        int port = PortBlock.free();
        Oracle.start(programs, port);
        try (Jedis valkey = jedis(port)) {
            fill(valkey);
        }
        return port;
    }
}
