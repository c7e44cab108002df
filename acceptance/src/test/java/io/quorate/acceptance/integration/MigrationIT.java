package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.api.Bytes;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.core.key.Database;
import io.quorate.platform.tls.CertificateAuthority;
import io.quorate.platform.tls.Subject;
import io.quorate.test.Quorate;
import io.quorate.test.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/** Imports from a real Redis server and from the export of a real etcd. */
@Quorate(workers = 1)
@Tag("extended")
class MigrationIT {
    private static final int KEYS = 10_000;

    private static TestCluster cluster;

    private final int port = PortBlock.free();

    @BeforeAll
    static void share(TestCluster started) {
        cluster = started;
    }

    @Test
    void importsRedisValuesAndTtls() throws IOException {
        try (Programs programs = new Programs()) {
            programs.start(
                    "redis",
                    Map.of(),
                    Programs.words("redis-server --bind 127.0.0.1 --requirepass secret --port " + port));
            Programs.eventually(() -> assertThat(programs.printed("redis")).containsIgnoringCase("ready to accept"));
            long endMillis = System.currentTimeMillis() + 3_600_000;
            Map<Bytes, Bytes> wanted = fill(endMillis);
            String command = "import redis://:secret@127.0.0.1:" + port + " --controller " + cluster.address("c1");

            assertThat(printed(command + " --as-json", 0))
                    .contains("Database 3 also has keys")
                    .doesNotContain("secret");
            assertThat(values("")).isEqualTo(wanted);
            assertThat(cluster.client().list(ListOptions.of(Bytes.EMPTY)).stream()
                            .flatMapToLong(each -> each.expiresMillis().stream()))
                    .hasSize(KEYS / 2)
                    .allMatch(millis -> Math.abs(millis - endMillis) < 30_000);

            assertEveryTypeAndDatabaseIsImported(command);
            assertDatabasesAreMappedAndLossesReported(command);
        }
    }

    private void assertEveryTypeAndDatabaseIsImported(String command) throws IOException {
        try (Jedis source = new Jedis("127.0.0.1", port);
                Jedis copy =
                        new Jedis(HostAndPort.from(cluster.redisAddress("w1").replace("redis://", "")))) {
            source.auth("secret");
            source.flushDB();
            source.select(3);
            source.eval("""
                for i = 1, 1200 do
                  redis.call('HSET', 'hash', i, '\\255' .. i)
                  redis.call('RPUSH', 'list', i)
                  redis.call('SADD', 'set', i)
                  redis.call('ZADD', 'zset', i / 8, i)
                  redis.call('XADD', 'stream', i, 'f', i)
                end
                redis.call('EXPIRE', 'list', 3600)
                redis.call('XGROUP', 'CREATE', 'stream', 'g', 0)
                redis.call('XREADGROUP', 'GROUP', 'g', 'c', 'COUNT', 1100, 'STREAMS', 'stream', '>')
                redis.call('XDEL', 'stream', 7, 1200)
                """);
            printed(command, 0);

            copy.select(3);
            for (String read : List.of(
                    "GET other",
                    "HLEN hash",
                    "HGET hash 1200",
                    "LRANGE list 0 -1",
                    "SCARD set",
                    "ZRANGE zset 0 -1 WITHSCORES",
                    "XRANGE stream - +",
                    "XPENDING stream g",
                    "XINFO GROUPS stream",
                    "XADD stream 1200-* f v")) {
                String script = "return redis.call('" + read.replace(" ", "','") + "')";
                assertThat(copy.eval(script)).as(read).isEqualTo(source.eval(script));
            }
            assertThat(copy.ttl("list")).isBetween(3_000L, 3_700L);
            copy.select(0);
            assertThat(copy.keys("other")).isEmpty();
        }
    }

    private void assertDatabasesAreMappedAndLossesReported(String command) throws IOException {
        try (Jedis source = new Jedis("127.0.0.1", port);
                Jedis copy =
                        new Jedis(HostAndPort.from(cluster.redisAddress("w1").replace("redis://", "")))) {
            source.auth("secret");
            source.set("string", "v");
            source.rpush("queue", "job");
            source.pexpireAt("string", Long.MAX_VALUE / 2);
            source.pexpireAt("queue", Long.MAX_VALUE);

            assertThat(printed(command + " --db 0:1 --strict", 0))
                    .contains("--db 3:3")
                    .doesNotContain("sharded");

            assertThat(copy.exists("queue")).isFalse();
            copy.select(1);
            assertThat(copy.keys("*")).containsExactlyInAnyOrder("string", "queue");
            for (String key : List.of("string", "queue")) {
                assertThat(source.pexpireTime(key) - copy.pexpireTime(key)).isBetween(-30_000L, 30_000L);
            }

            source.set(new Database(3).prefix() + "x", "v");
            source.functionLoad("#!lua name=library\nredis.register_function('f', function() end)");
            assertThat(printed(command + " --dry-run --strict", 2))
                    .contains("use 'x' with --db 3", "function libraries", "--db 0:1,3:3");
        }
    }

    private Map<Bytes, Bytes> fill(long endMillis) {
        Map<Bytes, Bytes> wanted = new HashMap<>();
        Random random = new Random(1);
        try (Jedis redis = new Jedis("127.0.0.1", port)) {
            redis.auth("secret");
            try (var pipeline = redis.pipelined()) {
                for (int i = 0; i < KEYS; i++) {
                    byte[] key = new byte[12];
                    byte[] value = new byte[i % 100];
                    random.nextBytes(key);
                    random.nextBytes(value);
                    pipeline.set(key, value, i % 2 == 0 ? new SetParams() : new SetParams().pxAt(endMillis));
                    wanted.put(Bytes.wrap(key), Bytes.wrap(value));
                }
            }
            redis.hset("hash", "a", "ü");
            redis.rpush("list", "b", "a");
            redis.sadd("set", "b", "a");
            redis.zadd("zset", 1.5, "a");
            redis.select(3);
            redis.set("other", "database");
        }
        Map.of("hash", "{'a':'ü'}", "list", "['b','a']", "set", "['a','b']", "zset", "{'a':1.5}")
                .forEach((key, json) -> wanted.put(Bytes.utf8(key), Bytes.utf8(json.replace('\'', '"'))));
        return wanted;
    }

    private static Map<Bytes, Bytes> values(String prefix) {
        return cluster.client().list(ListOptions.of(Bytes.utf8(prefix)).withValues()).stream()
                .collect(Collectors.toMap(
                        ListedKey::key, each -> each.value().orElseThrow().bytes()));
    }

    @Test
    void importsARedisShardOverMutualTlsWithAWarning() throws IOException, GeneralSecurityException {
        try (Programs programs = new Programs()) {
            writeCertificates(programs.directory);
            Files.writeString(programs.directory.resolve("hosts"), "127.0.0.1 shop_cache_1 shop_cache_2 other\n");
            programs.start(
                    "redis",
                    Map.of(),
                    Programs.words("redis-server --bind 127.0.0.1 --port 0 --tls-port " + port
                            + " --tls-cert-file server.pem --tls-key-file server.pem --tls-ca-cert-file ca.pem"
                            + " --cluster-enabled yes --tls-cluster yes --cluster-port " + (port + 1)
                            + " --user reader on >secret ~* +@read"));
            Programs.eventually(() -> assertThat(programs.printed("redis")).containsIgnoringCase("ready to accept"));
            String command = "import --dry-run rediss://reader:secret@%s:" + port + " %s";
            String ca = "--redis-ca " + programs.directory.resolve("ca.pem");
            String certificate = "--redis-cert " + programs.directory.resolve("client.pem");
            String both = ca + " " + certificate;
            String hosts = "-Djdk.net.hosts.file=hosts -XX:TieredStopAtLevel=1";

            assertThat(printed(programs, hosts, command.formatted("shop_cache_1", both), 4))
                    .contains("one node of a Redis Cluster", "the input has no keys");
            for (String host : List.of("shop_cache_2", "other")) {
                assertThat(printed(programs, hosts, command.formatted(host, both), 2))
                        .contains("certificate is not valid for " + host);
            }
            assertThat(printed(command.formatted("127.0.0.1", certificate), 2)).contains("with --redis-ca");
            assertThat(printed(command.formatted("127.0.0.1", ca), 2)).contains("with --redis-cert");
        }
    }

    private static void writeCertificates(Path directory) throws IOException, GeneralSecurityException {
        Duration life = Duration.ofDays(1);
        CertificateAuthority authority = CertificateAuthority.create("test", life);
        Files.writeString(
                directory.resolve("ca.pem"),
                pem("CERTIFICATE", authority.certificate().getEncoded()));
        for (String name : List.of("server", "client")) {
            CertificateAuthority.Issued issued =
                    authority.issue(new Subject(Subject.Kind.WORKER, name), List.of("shop_cache_1", "127.0.0.1"), life);
            Files.writeString(
                    directory.resolve(name + ".pem"),
                    pem("CERTIFICATE", issued.certificate().getEncoded())
                            + pem("PRIVATE KEY", issued.key().getEncoded()));
        }
    }

    private static String pem(String label, byte[] der) {
        return "-----BEGIN %s-----\n%s\n-----END %1$s-----\n"
                .formatted(label, Base64.getMimeEncoder().encodeToString(der));
    }

    private static String printed(String command, int exitCode) {
        return new CommandRun(command).awaitExit(exitCode);
    }

    /** Runs a command that needs a JVM with options of its own. */
    private static String printed(Programs programs, String javaOptions, String command, int exitCode)
            throws IOException {
        String name = "run" + Integer.toHexString(command.hashCode());
        Process process =
                programs.start(name, Map.of("QUORATE_JAVA_OPTS", javaOptions), Programs.words("quorate " + command));
        assertThat(process.onExit().join().exitValue())
                .as(() -> programs.printed(name))
                .isEqualTo(exitCode);
        return programs.printed(name);
    }

    @Test
    void aBatchFileMayBeLargerThanTheHeap() throws IOException {
        try (Programs programs = new Programs()) {
            String item = "{\"op\":\"put\",\"key\":\"k\",\"value\":\"" + "v".repeat(1_000) + "\"}\n";
            Files.writeString(programs.directory.resolve("items"), item.repeat(40_000) + "{}");

            assertThat(printed(programs, "-Xmx32m", "batch items --controller " + cluster.address("c1"), 2))
                    .contains("Item 40000", "Nothing was sent.");
        }
    }

    @Test
    void importsAnEtcdExport() throws IOException {
        try (Programs programs = new Programs()) {
            String at = "http://127.0.0.1:" + port;
            programs.start(
                    "etcd",
                    Map.of("ETCD_UNSUPPORTED_ARCH", "arm64"),
                    Programs.words(
                            "etcd --listen-client-urls %s --advertise-client-urls %1$s --listen-peer-urls http://127.0.0.1:%d"
                                    .formatted(at, port + 1)));
            Programs.eventually(() -> programs.run(Programs.words("etcdctl put /a/b c --endpoints " + at)));
            Files.writeString(
                    programs.directory.resolve("etcd.json"),
                    programs.run(Programs.words("etcdctl get / --prefix -w json --endpoints " + at)));

            String command = "import --controller " + cluster.address("c1") + " ";
            printed(command + programs.directory.resolve("etcd.json"), 0);

            Files.writeString(
                    programs.directory.resolve("keys.json"),
                    programs.run(Programs.words("etcdctl get / --prefix --keys-only -w json --endpoints " + at)));
            assertThat(printed(command + programs.directory.resolve("keys.json"), 2))
                    .contains("--keys-only");

            assertThat(values("/a/")).isEqualTo(Map.of(Bytes.utf8("/a/b"), Bytes.utf8("c")));
            cluster.client().delete(Bytes.utf8("/a/b"));
        }
    }
}
