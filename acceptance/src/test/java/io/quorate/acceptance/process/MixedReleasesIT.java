package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.MixedReleaseCluster;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.StoredReplica;
import io.quorate.api.Bytes;
import io.quorate.client.ListOptions;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadResult.Found;
import io.quorate.client.WriteResult;
import io.quorate.client.WriteResult.Applied;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.log.Space;
import io.quorate.storage.store.StoreOpenException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import redis.clients.jedis.Jedis;

/** A rolling upgrade from the previous release, with a rollback halfway, under load and during a backup. */
@SuppressWarnings("deprecation")
@Tag("alone")
class MixedReleasesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int COUNTERS = 2;
    private static final int KEPT_ELEMENTS = 1_000;

    /** About 2,000 pages, so that a trim detaches subtrees. */
    private static final List<String> ELEMENTS =
            IntStream.range(0, 16_000).mapToObj("%050d"::formatted).toList();

    /** The pause between a client's requests, which leaves CPU for the starting processes. */
    private static final Duration PACE = Duration.ofMillis(100);

    /** The pause between a Redis client's rounds of commands. */
    private static final Duration REDIS_PACE = Duration.ofMillis(250);

    private static final String CURL =
            "curl --silent --show-error --fail --noproxy * --retry 60 --retry-delay 1 --retry-all-errors -X POST";

    private final AtomicBoolean continues = new AtomicBoolean(true);
    private final AtomicInteger byClient = new AtomicInteger();
    private final AtomicInteger byCurl = new AtomicInteger();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final List<RedisLoad> redisClients = new ArrayList<>();

    @AfterEach
    void endLoad() {
        continues.set(false);
    }

    @Test
    void the_previous_release_is_upgraded_under_load(TestReporter reporter) throws Exception {
        Path earlier = MixedReleaseCluster.released();
        Path present = Path.of(System.getProperty("quorate.dist"));
        try (MixedReleaseCluster cluster = MixedReleaseCluster.of(earlier);
                QuorateClient client = QuorateClient.builder()
                        .address(cluster.address("c1"))
                        .address(cluster.address("c2"))
                        .deadline(Duration.ofSeconds(30))
                        .build()) {
            cluster.awaitHealthy();

            List<Thread> load = new ArrayList<>();
            for (int i = 0; i < COUNTERS; i++) {
                Bytes counter = counter(i);
                load.add(Thread.ofVirtual().start(() -> count(client, counter)));
            }
            load.add(Thread.ofVirtual().start(() -> curl(cluster.address("w1"))));
            List.of("w1", "w2", "w3").forEach(worker -> redisClients.add(new RedisLoad(cluster, worker)));
            redisClients.forEach(redis -> load.add(Thread.ofVirtual().start(() -> sendRounds(redis))));

            fillList(cluster);

            assertThat(client.database(1).delete("expiring"))
                    .isInstanceOfSatisfying(
                            WriteResult.NotApplied.class,
                            refused -> assertThat(refused.why().detail()).contains("Upgrade the workers"));

            upgrade(cluster, client, earlier, present);

            continues.set(false);
            for (Thread each : load) {
                each.join();
            }
            reporter.publishEntry(byClient + " increments by the Java client, " + byCurl + " by curl");
            assertThat(failures).isEmpty();
            assertThat(List.of(byClient, byCurl)).allMatch(count -> count.get() > 0);
            assertThat(sum(client)).isEqualTo(byClient.get() + byCurl.get());
            checkEarlierData(cluster);
            checkPages(cluster);
        }
    }

    private static void fillList(MixedReleaseCluster cluster) {
        try (Jedis redis = RedisLoad.connect(cluster, "w4")) {
            redis.select(1);
            redis.rpush("list", ELEMENTS.toArray(String[]::new));
            redis.setex("expiring", 3_600, "value");
        }
    }

    /** The client finds a worker that can select the database, whichever release leads it. */
    private static void checkDatabase(QuorateClient database) {
        database.put("written", "v").orThrow();
        assertThat(database.delete("written").orThrow().existed()).isTrue();
        assertThat(database.get("expiring").text()).contains("value");
        assertThat(database.count("").orThrow()).isEqualTo(2);
        assertThat(database.list(ListOptions.of("")))
                .extracting(each -> each.key().toString())
                .containsExactly("expiring", "list");
    }

    /** The earlier release would take the keys of a database without a marker for sharded ones, and flush them with those. */
    private static void checkNewDatabases(MixedReleaseCluster cluster, QuorateClient client) {
        IntStream.range(2, 10)
                .forEach(each -> client.database(each).put("over HTTP", "v").orThrow());
        try (Jedis redis = RedisLoad.connect(cluster, "w4")) {
            assertThat(redis.keys("*over HTTP")).isEmpty();
        }
    }

    /** Counts the keys that the earlier release has written, and trims its list. */
    private static void checkEarlierData(MixedReleaseCluster cluster) {
        try (Jedis redis = RedisLoad.connect(cluster, "w1")) {
            assertThat(redis.dbSize()).isPositive().isEqualTo(redis.keys("*").size());
            redis.select(1);
            redis.ltrim("list", -KEPT_ELEMENTS, -1);
            assertThat(redis.lrange("list", 0, -1))
                    .isEqualTo(ELEMENTS.subList(ELEMENTS.size() - KEPT_ELEMENTS, ELEMENTS.size()));
            assertThat(redis.keys("*")).containsExactlyInAnyOrder("list", "expiring");
            assertThat(redis.dbSize()).isEqualTo(2);
        }
    }

    /** Any two workers have a replica of every partition between them. */
    private static void checkPages(MixedReleaseCluster cluster) throws StoreOpenException {
        List<StoredReplica> replicas = new ArrayList<>();
        for (String worker : List.of("w1", "w2")) {
            replicas.addAll(StoredReplica.readAll(cluster.shutDown(worker)).values());
        }
        assertThat(replicas)
                .anyMatch(replica -> !replica.in(Space.PAGES).isEmpty())
                .allSatisfy(StoredReplica::assertPagesMatchKeys);
    }

    private void upgrade(MixedReleaseCluster cluster, QuorateClient client, Path earlier, Path present) {
        replace(cluster, present, "w1");
        checkDatabase(client.database(1));
        checkNewDatabases(cluster, client);
        cluster.awaitStatistics();
        replace(cluster, present, "c1", "c2", "c3", "w2");
        checkDatabase(client.database(1));
        cluster.awaitStatistics();

        // The earlier release must read what the current one has stored, and what it commits from now on.
        replace(cluster, earlier, "c1", "w1");
        replace(cluster, present, "c1", "w1", "w3");

        // Both releases write to one backup.
        String backup = Quorate.freshDirectory("mixed-backup").toString();
        cluster.run("backup", "start", backup);
        assertThat(cluster.level()).isEqualTo(FeatureLevel.V0_6);
        replace(cluster, present, "w4");
        await("the level of the current release").atMost(TIMEOUT).until(() -> cluster.level() == FeatureLevel.CURRENT);
        cluster.run("backup", "stop");
        cluster.run("backup", "verify", backup);
    }

    private void replace(MixedReleaseCluster cluster, Path dist, String... ids) {
        for (String id : ids) {
            cluster.replace(id, dist);
            awaitRedisRounds();
        }
    }

    /** Waits until every Redis client has begun and completed a further round. */
    private void awaitRedisRounds() {
        for (RedisLoad redis : redisClients) {
            int before = redis.rounds();
            await("Redis commands").atMost(TIMEOUT).until(() -> redis.rounds() > before + 1 || !failures.isEmpty());
        }
        assertThat(failures).isEmpty();
    }

    private void sendRounds(RedisLoad redis) {
        try (redis) {
            while (continues.get() && failures.isEmpty()) {
                LockSupport.parkNanos(REDIS_PACE.toNanos());
                redis.runRound();
            }
        } catch (RuntimeException | AssertionError failure) {
            failures.add("Redis at " + redis.worker() + " at " + Instant.now() + ": " + failure);
        }
    }

    private static Bytes counter(int number) {
        return Bytes.utf8("counter-" + number);
    }

    private void count(QuorateClient client, Bytes counter) {
        while (continues.get() && failures.isEmpty()) {
            LockSupport.parkNanos(PACE.toNanos());
            var outcome = client.add(counter, 1);
            if (outcome instanceof Applied) {
                byClient.incrementAndGet();
            } else {
                failures.add(outcome.toString());
            }
        }
    }

    /** Increments counters through one worker, even while it is being upgraded. */
    private void curl(String worker) {
        while (continues.get() && failures.isEmpty()) {
            LockSupport.parkNanos(2 * PACE.toNanos());
            List<String> command = new ArrayList<>(List.of(CURL.split(" ")));
            command.addAll(List.of(
                    "-H",
                    "Idempotency-Key: " + UUID.randomUUID(),
                    worker + "/kv/counter-" + byCurl.get() % COUNTERS + "?add=1"));
            try {
                Process curl =
                        new ProcessBuilder(command).redirectErrorStream(true).start();
                String printed = new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                if (curl.waitFor() == 0) {
                    byCurl.incrementAndGet();
                } else {
                    failures.add(printed);
                }
            } catch (IOException | InterruptedException e) {
                failures.add(e.toString());
            }
        }
    }

    private static int sum(QuorateClient client) {
        int sum = 0;
        for (int i = 0; i < COUNTERS; i++) {
            Found found = (Found) client.get(counter(i));
            sum += Integer.parseInt(found.value().bytes().asUtf8().orElseThrow());
        }
        return sum;
    }
}
