package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.MixedReleaseCluster;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.api.Bytes;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadResult.Found;
import io.quorate.client.WriteResult.Applied;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.server.tls.CertificateAuthority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * A rolling upgrade from an earlier release, including partial rollbacks, under load. All nodes have certificates,
 * which release 0.1.0 ignores.
 */
@SuppressWarnings("deprecation")
@Tag("long")
class MixedReleasesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int COUNTERS = 2;

    /** The pause between a client's requests, which leaves CPU for the starting processes. */
    private static final Duration PACE = Duration.ofMillis(25);

    /** The pause between a Redis client's rounds of commands. */
    private static final Duration REDIS_PACE = Duration.ofMillis(100);

    /** Commands that need the feature level of release 0.3.0. */
    private static final List<String> NEW_REDIS_COMMANDS =
            List.of("EVAL return(1) 0", "PUBLISH news hello", "SETBIT bits 7 1", "SUBSCRIBE news");

    private static final String AWAITS_UPGRADE = "is available once every node has been upgraded";

    private static final String CURL =
            "curl --silent --show-error --fail --noproxy * --retry 60 --retry-delay 1 --retry-all-errors -X POST";

    private final AtomicBoolean continues = new AtomicBoolean(true);
    private final AtomicInteger byClient = new AtomicInteger();
    private final AtomicInteger byCurl = new AtomicInteger();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final List<RedisStringLoad> redisClients = new ArrayList<>();

    @AfterEach
    void endLoad() {
        continues.set(false);
    }

    @Test
    void the_previous_release_is_upgraded_under_load(TestReporter reporter) throws Exception {
        upgrade("0.3.0", "7bc4e7f2", FeatureLevel.V0_3, reporter);
    }

    @Test
    void the_second_release_is_upgraded_under_load(TestReporter reporter) throws Exception {
        upgrade("0.2.0", "767935b0", 3, reporter);
    }

    @Test
    void the_first_release_is_upgraded_under_load(TestReporter reporter) throws Exception {
        upgrade("0.1.0", "59aea36", FeatureLevel.FIRST, reporter);
    }

    private void upgrade(String version, String commit, int level, TestReporter reporter) throws Exception {
        Path earlier = released(commit);
        Path present = Path.of(System.getProperty("quorate.dist"));
        Path certificates = Quorate.freshDirectory("mixed-tls");
        CertificateAuthority authority = CertificateAuthority.create("Test", Duration.ofDays(60));
        for (String id : MixedReleaseCluster.ALL) {
            MixedReleaseCluster.certify(certificates, id, authority, authority);
        }
        MixedReleaseCluster.certify(certificates, MixedReleaseCluster.JOINER, authority, authority);
        try (MixedReleaseCluster parts = new MixedReleaseCluster(earlier, certificates);
                QuorateClient client = QuorateClient.builder()
                        .address(parts.address("c1"))
                        .address(parts.address("c2"))
                        .deadline(Duration.ofSeconds(30))
                        .build()) {
            parts.awaitHealthy();
            await("the level of the earlier release").atMost(TIMEOUT).until(() -> parts.level() == level);

            List<Thread> load = new ArrayList<>();
            for (int i = 0; i < COUNTERS; i++) {
                Bytes counter = counter(i);
                load.add(Thread.ofVirtual().start(() -> count(client, counter)));
            }
            load.add(Thread.ofVirtual().start(() -> curl(parts.address("w1"))));
            if (level != FeatureLevel.FIRST) {
                List.of("w1", "w2", "w3")
                        .forEach(worker -> redisClients.add(new RedisStringLoad(parts, earlier, worker)));
                redisClients.forEach(redis -> load.add(Thread.ofVirtual().start(() -> sendStrings(redis))));
            }

            parts.replace("w1", present);
            if (level == FeatureLevel.V0_3) {
                parts.awaitStatistics();
            }
            List.of("c1", "w2", "c2", "w3").forEach(id -> parts.replace(id, present));
            // The next active controller runs the current release, and the earlier release must read what it commits.
            parts.replace("c3", earlier);
            assertThat(parts.level()).isEqualTo(level);
            List<String> back = List.of("c1", "w1");
            back.forEach(id -> parts.replace(id, earlier));
            back.forEach(id -> parts.replace(id, present));
            parts.replace("c3", present);
            if (level == FeatureLevel.FIRST) {
                replaceTheLast(parts, present);
            } else {
                replaceTheLastDuringABackup(parts, present);
            }

            continues.set(false);
            for (Thread each : load) {
                each.join();
            }
            reporter.publishEntry(byClient + " increments by the Java client, " + byCurl + " by curl");
            assertThat(failures).isEmpty();
            assertThat(List.of(byClient, byCurl)).allMatch(count -> count.get() > 0);
            assertThat(sum(client)).isEqualTo(byClient.get() + byCurl.get());
            if (level < FeatureLevel.CURRENT) {
                assertThat(parts.endOfStart("w1", earlier))
                        .as(version)
                        .contains("has format 2", "start the release that wrote it");
            }
        }
    }

    /** New features are rejected while any node runs the old release, and work afterwards. */
    private static void replaceTheLast(MixedReleaseCluster parts, Path present) throws IOException {
        List<String> features =
                newFeatures(parts.startJoiner(present), relative(Quorate.freshDirectory("mixed-backup")));
        for (String feature : features) {
            Quorate.Ended refused = run(parts, feature);
            assertThat(refused.exitCode()).as(feature).isNotZero();
            assertThat(refused.output()).as(feature).contains("older release");
        }
        finishUpgrade(parts, present);
        features.forEach(feature -> succeed(parts, feature));
        assertThat(run(parts, "user list").output()).contains("ann");
        assertThat(run(parts, "controller list").output()).contains(MixedReleaseCluster.JOINER);
    }

    /** Both releases write to one backup, which continues in the formats of the new feature level. */
    private void replaceTheLastDuringABackup(MixedReleaseCluster parts, Path present) {
        Path backup = relative(Quorate.freshDirectory("mixed-backup"));
        succeed(parts, "backup start " + backup);
        if (parts.level() < FeatureLevel.V0_3) {
            finishUpgradeUnderRedisLoad(parts, present);
        } else {
            parts.awaitStatistics();
            finishUpgrade(parts, present);
            awaitRedisRounds();
        }
        succeed(parts, "backup stop");
        assertThat(Quorate.run(Map.of(), List.of("backup", "verify", backup.toString())))
                .satisfies(verified ->
                        assertThat(verified.exitCode()).as(verified.output()).isZero());
    }

    /** Connections to the upgraded workers stay open while the feature level rises, and gain the new commands. */
    private void finishUpgradeUnderRedisLoad(MixedReleaseCluster parts, Path present) {
        awaitRedisRounds();
        List<Integer> reconnections =
                redisClients.stream().map(RedisStringLoad::reconnections).toList();
        try (Jedis redis = RedisStringLoad.connect(parts, "w1")) {
            for (String command : NEW_REDIS_COMMANDS) {
                assertThatThrownBy(() -> send(redis, command), command).hasMessageContaining(AWAITS_UPGRADE);
            }
            // After a failed SELECT, the connection accepts no command on keys until a SELECT succeeds.
            assertThatThrownBy(() -> redis.select(1)).hasMessageContaining(AWAITS_UPGRADE);
            finishUpgrade(parts, present);
            await("the worker learns the feature level")
                    .atMost(TIMEOUT)
                    .ignoreException(JedisDataException.class)
                    .until(() -> redis.select(1).equals("OK"));
            NEW_REDIS_COMMANDS.forEach(command -> send(redis, command));
        }
        awaitRedisRounds();
        assertThat(redisClients).extracting(RedisStringLoad::reconnections).isEqualTo(reconnections);
    }

    private static void send(Jedis redis, String command) {
        List<String> words = List.of(command.split(" "));
        redis.sendCommand(
                Protocol.Command.valueOf(words.getFirst()),
                words.stream().skip(1).toArray(String[]::new));
    }

    /** Waits until every Redis client has begun and completed a further round. */
    private void awaitRedisRounds() {
        for (RedisStringLoad redis : redisClients) {
            int before = redis.rounds();
            await("Redis commands").atMost(TIMEOUT).until(() -> redis.rounds() > before + 1 || !failures.isEmpty());
        }
        assertThat(failures).isEmpty();
    }

    private void sendStrings(RedisStringLoad redis) {
        try (redis) {
            while (continues.get() && failures.isEmpty()) {
                LockSupport.parkNanos(REDIS_PACE.toNanos());
                redis.runRound();
            }
        } catch (RuntimeException | AssertionError failure) {
            failures.add("Redis at " + redis.worker() + " at " + Instant.now() + ": " + failure);
        }
    }

    private static void finishUpgrade(MixedReleaseCluster parts, Path present) {
        parts.replace("w4", present);
        await("the level of the present release")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(parts.level()).isEqualTo(FeatureLevel.CURRENT));
    }

    /** Waits out an election of the controllers, which a busy machine can cause at any time. */
    private static void succeed(MixedReleaseCluster parts, String command) {
        Quorate.Ended done = await("an active controller")
                .atMost(TIMEOUT.multipliedBy(2))
                .until(() -> run(parts, command), ended -> !ended.output().contains("No controller is active"));
        assertThat(done.exitCode()).as("%s: %s", command, done.output()).isZero();
    }

    /** Returns commands that need a higher feature level than the first release has. */
    private static List<String> newFeatures(String joiner, Path backup) throws IOException {
        Path password = Files.writeString(Quorate.freshDirectory("password").resolve("ann"), "a long password of ann");
        return List.of(
                "user set ann --role admin --password-file " + relative(password),
                "backup start " + backup,
                "drain w3 --plan",
                "drain w3",
                "controller add " + joiner);
    }

    private static Path relative(Path path) {
        return Path.of("").toAbsolutePath().relativize(path);
    }

    private static Quorate.Ended run(MixedReleaseCluster parts, String command) {
        return Quorate.run(Map.of(), List.of((command + " --controller " + parts.address("c1")).split(" ")));
    }

    private static Path released(String commit) throws IOException, InterruptedException {
        Process build = new ProcessBuilder("../quorate", "--released", commit)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String directory = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(build.waitFor()).isZero();
        return Path.of(directory);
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
