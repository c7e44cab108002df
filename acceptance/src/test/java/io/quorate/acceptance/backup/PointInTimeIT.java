package io.quorate.acceptance.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;

/** Restores the time before a mistaken size limit, at which clients were sending one large write after another. */
@Tag("extended")
class PointInTimeIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int CLIENTS = 3;
    private static final int COPIES = 16;
    private static final int VALUE_BYTES = 400_000;

    private static ClusterUnderTest cluster(String name) {
        return ClusterUnderTest.inOneProcess(name, "--workers=3", "--partitions=2");
    }

    private static Jedis connect(ClusterUnderTest cluster, int database) {
        Jedis redis = new Jedis("127.0.0.1", cluster.redisPort("w1"), (int) LIMIT.toMillis());
        redis.select(database);
        return redis;
    }

    @Test
    void large_writes_are_whole_and_the_settings_are_those_of_the_restore_point() throws Exception {
        String target = Quorate.freshDirectory("point-in-time").toString();
        String at;
        try (ClusterUnderTest cluster = cluster("mistaken");
                Jedis redis = connect(cluster, 0)) {
            run(cluster, 0, "database", "limit", "1", "1GiB", "--policy=allkeys-lru");
            redis.configSet("notify-keyspace-events", "Ex");
            redis.sendCommand(() -> "QUORATE.READONLY".getBytes(StandardCharsets.UTF_8), "ON", "2", "0");
            redis.select(1);
            redis.rpush("list", Collections.nCopies(3_000, "e".repeat(1_000)).toArray(String[]::new));
            run(cluster, 0, "backup", "start", target);
            at = "--at=" + aRestorePointDuringLargeWrites(cluster);

            redis.configSet("notify-keyspace-events", "");
            run(cluster, 0, "database", "allow-writes");
            run(cluster, 0, "database", "limit", "1", "2MiB");
            assertThat(run(cluster, 1, "restore", target, at, "--db=1", "--prefix=list"))
                    .contains("Nothing was restored", "limit of 2,097,152 bytes", "its limit was 1,024.0 MiB");
            run(cluster, 0, "backup", "stop");
        }
        try (ClusterUnderTest restored = cluster("undone")) {
            run(restored, 0, "restore", target, at);
            try (Jedis redis = connect(restored, 1)) {
                assertThat(redis.info("memory")).contains("maxmemory:" + (1 << 30));
                assertThat(redis.configGet("notify-keyspace-events")).containsValue("xE");
                for (int client = 0; client < CLIENTS; client++) {
                    String generation = redis.get("generation" + client);
                    assertThat(copiesOf(client)
                                    .map(key -> redis.getrange(key, 0, 9).strip()))
                            .containsOnly(generation);
                }
                redis.select(2);
                assertThatThrownBy(() -> redis.set("key", "value")).hasMessageContaining("READONLY");
            }
        }
    }

    private static Stream<String> copiesOf(int client) {
        return IntStream.range(0, COPIES).mapToObj(copy -> "copy" + client + ":" + copy);
    }

    private static Instant aRestorePointDuringLargeWrites(ClusterUnderTest cluster) throws Exception {
        AtomicBoolean isDone = new AtomicBoolean();
        CountDownLatch started = new CountDownLatch(CLIENTS);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<? extends Future<?>> clients = IntStream.range(0, CLIENTS)
                    .mapToObj(client -> threads.submit(() -> write(cluster, client, started, isDone)))
                    .toList();
            Instant point;
            try {
                assertThat(started.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
                Instant since = Instant.now().plusSeconds(1);
                point = await("a restore point").atMost(LIMIT).until(() -> newest(cluster), since::isBefore);
            } finally {
                isDone.set(true);
            }
            for (Future<?> client : clients) {
                client.get();
            }
            return point;
        }
    }

    private static void write(ClusterUnderTest cluster, int client, CountDownLatch started, AtomicBoolean isDone) {
        try (Jedis redis = connect(cluster, 1)) {
            for (int generation = 0; !isDone.get(); generation++) {
                Transaction transaction = redis.multi();
                transaction.set("generation" + client, Integer.toString(generation));
                transaction.set("source" + client, generation + " ".repeat(VALUE_BYTES));
                copiesOf(client).forEach(key -> transaction.copy("source" + client, key, true));
                transaction.exec();
                if (generation == 0) {
                    started.countDown();
                }
            }
        }
    }

    private static Instant newest(ClusterUnderTest cluster) {
        return Instant.parse(
                cluster.get("c1", "/admin/backup").json().at("/backup/newest").asString());
    }

    private static String run(ClusterUnderTest cluster, int exitCode, String... words) {
        StringWriter printed = new StringWriter();
        int code = Main.commandLine()
                .setOut(new PrintWriter(printed))
                .setErr(new PrintWriter(printed))
                .execute(Stream.concat(Stream.of(words), Stream.of("--controller=" + cluster.address("c1")))
                        .toArray(String[]::new));
        assertThat(code).as(printed.toString()).isEqualTo(exitCode);
        return printed.toString();
    }
}
