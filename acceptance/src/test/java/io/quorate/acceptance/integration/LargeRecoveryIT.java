package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.StoredReplica;
import io.quorate.client.QuorateClient;
import io.quorate.client.Watch;
import io.quorate.client.WatchEvent;
import io.quorate.client.WatchOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/**
 * Takes long requests through a watch, a mirror, a backup, and workers that have too little memory to accept them.
 * {@code -Dquorate.divisor=1} selects the production sizes.
 */
@Tag("extended")
class LargeRecoveryIT {
    private static final int DIVISOR = Integer.getInteger("quorate.divisor", 10);
    private static final int KEYS = 1_000_000 / DIVISOR;
    private static final int KEPT_ELEMENTS = 1_000;
    private static final int READ_BYTES = 1 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(40).dividedBy(DIVISOR);

    /** The heap of a machine with 512 MiB. */
    private static final String SMALL_HEAP = "204m";

    private final byte[] content = new byte[(64 << 20) / DIVISOR];

    @AutoClose
    private final Programs programs = new Programs();

    @AutoClose
    private final ClusterUnderTest cluster =
            ClusterUnderTest.inOneProcess("large-recovery", "--workers=2", "--replicas=2", "--partitions=1");

    private final int smallPort = PortBlock.free();

    LargeRecoveryIT() {
        new Random(1).nextBytes(content);
    }

    @Test
    void aSmallWorkerReplicatesRecoversAndRestoresThem() throws Exception {
        String leader = leader();
        Process small = startSmallWorker();
        await().atMost(TIMEOUT).until(() -> cluster.status("w3").equals("up"));
        programs.run(quorate(cluster, "drain " + (leader.equals("w1") ? "w2" : "w1")));
        assertThat(leader()).isEqualTo(leader);
        Path backup = programs.directory.resolve("backup").toAbsolutePath();
        programs.run(quorate(cluster, "backup start " + backup));

        write();
        programs.run(quorate(cluster, "backup stop"));
        assertThat(small.isAlive()).as(programs.printed("small")).isTrue();
        small.destroyForcibly().onExit().join();
        startSmallWorker();
        Programs.eventually(() -> Programs.get("http://127.0.0.1:" + smallPort + "/readyz"));
        programs.run(quorate(cluster, "config set write-quorum 1"));
        programs.run(quorate(cluster, "config set replicas 1"));
        programs.run(quorate(cluster, "drain " + leader));

        assertThat(leader()).isEqualTo("w3");
        assertHasAll(smallPort + 1);
        try (ClusterUnderTest restored = ClusterUnderTest.withHeap("large-restored", SMALL_HEAP, "--partitions=1")) {
            programs.run(quorate(restored, "restore " + backup));
            assertHasAll(restored.redisPort("w1"));
            restored.stop("w1");
            assertThat(StoredReplica.readAll(restored.dataDirectory("w1")).values())
                    .isNotEmpty()
                    .allSatisfy(StoredReplica::assertPagesMatchKeys);
        }
    }

    @Test
    void aWatchAndAMirrorReceiveThem() throws Exception {
        try (ClusterUnderTest copy = ClusterUnderTest.inOneProcess(
                        "large-copy", "--workers=1", "--replicas=1", "--write-quorum=1", "--partitions=1");
                QuorateClient client =
                        QuorateClient.builder().address(cluster.address("c1")).build();
                Watch watch = client.database(1).watch(WatchOptions.of("key"))) {
            programs.start("mirror", Map.of(), quorate(cluster, "mirror --to " + copy.address("c1")));
            cluster.putEventually("w1", "first", "value");
            await().atMost(TIMEOUT).until(() -> copy.read("w1", "first").isSuccess());
            Iterator<WatchEvent> events = watch.iterator();
            assertThat(events.next()).isInstanceOf(WatchEvent.Progress.class);
            var watched = CompletableFuture.supplyAsync(() -> Stream.generate(events::next)
                    .filter(WatchEvent.Change.class::isInstance)
                    .limit(KEYS)
                    .map(event -> ((WatchEvent.Change) event).key())
                    .distinct()
                    .count());

            write();

            assertThat(watched).succeedsWithin(TIMEOUT).isEqualTo((long) KEYS);
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertHasAll(copy.redisPort("w1")));
        }
    }

    private Process startSmallWorker() throws IOException {
        return programs.start(
                "small",
                Map.of("QUORATE_JAVA_OPTS", "-XX:MaxRAM=512m -Xmx" + SMALL_HEAP),
                quorate(
                        cluster,
                        "worker --id w3 --data-dir small --port " + smallPort + " --redis-port " + (smallPort + 1)));
    }

    private String leader() {
        return cluster.partitions().path("partitions").path(0).path("leader").asString("");
    }

    private void write() {
        try (Jedis redis = connect(cluster.redisPort(leader()))) {
            redis.set(bytes("string"), content);
            redis.rpush(bytes("list"), content);
            redis.setbit("bits", (1L << 32) - 1, true);
            redis.eval("for i = 1, ARGV[1] do redis.call('SET', 'key' .. i, i) end", 0, Integer.toString(KEYS));
            // Last, so that a backup can end while the detached pages are still being deleted.
            redis.rpush(
                    "trimmed",
                    IntStream.range(0, KEYS).mapToObj("%050d"::formatted).toArray(String[]::new));
            redis.ltrim("trimmed", -KEPT_ELEMENTS, -1);
        }
    }

    private void assertHasAll(int port) {
        try (Jedis redis = connect(port)) {
            assertThat(redis.get("key" + KEYS)).isEqualTo(Integer.toString(KEYS));
            assertThat(redis.dbSize()).isEqualTo(KEYS + 4);
            assertThat(redis.llen("trimmed")).isEqualTo(KEPT_ELEMENTS);
            assertThat(redis.llen("list")).isOne();
            assertThat(redis.getbit("bits", (1L << 32) - 1)).isTrue();
            for (int from = 0; from < content.length; from += READ_BYTES) {
                int to = Math.min(content.length, from + READ_BYTES);
                byte[] read = redis.getrange(bytes("string"), from, to - 1);
                assertThat(Arrays.mismatch(read, 0, read.length, content, from, to))
                        .isEqualTo(-1);
            }
        }
    }

    private static Jedis connect(int port) {
        Jedis redis = new Jedis("127.0.0.1", port, (int) TIMEOUT.toMillis());
        redis.select(1);
        return redis;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static List<String> quorate(ClusterUnderTest target, String command) {
        return Programs.words("quorate " + command + " --controller " + target.address("c1"));
    }
}
