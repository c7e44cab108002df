package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.StoredReplica;
import io.quorate.core.log.Space;
import io.quorate.storage.store.StoreOpenException;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Takes collections, consumer groups and open transactions through everything that copies a replica or a key. A Redis
 * server gets the same commands, and must have the same contents. The stores must have no page without an owner.
 */
@SuppressWarnings("NullAway.Init")
@Tag("extended")
class CollectionRecoveryIT {
    private static final int PARTITIONS = 32;
    private static final int MAX_ROUNDS = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @AutoClose
    private final Programs programs = new Programs();

    private final int redisPort = PortBlock.free();

    @AutoClose
    private ClusterUnderTest cluster;

    private int rounds;

    /** A partition and its workers, the leader first. */
    private record Placement(int partition, List<String> workers) {
        String leader() {
            return workers.getFirst();
        }

        String key(String name) {
            return IntStream.range(0, 10_000)
                    .mapToObj(number -> name + number)
                    .filter(key -> ClusterUnderTest.partition(key, PARTITIONS) == partition)
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** A transaction on two partitions that have one worker in common, which leads neither. */
    private record OpenTransaction(Placement coordinator, Placement participant, String shared) {
        List<String> commands() {
            return List.of(
                    "MULTI",
                    "LPOP " + coordinator.key("popped") + " 100",
                    "SET " + participant.key("replaced") + " text",
                    CollectionLoad.push(participant.key("created"), 1),
                    "EXEC");
        }

        List<String> lostWorkers() {
            return coordinator.workers().stream()
                    .filter(each -> !each.equals(shared))
                    .toList();
        }
    }

    private void fill(ClusterUnderTest started) throws IOException {
        cluster = started;
        programs.start("redis", Map.of(), Programs.words("redis-server --bind 127.0.0.1 --port " + redisPort));
        await().atMost(TIMEOUT).until(() -> programs.printed("redis").contains("Ready to accept"));
        while (rounds < 4) {
            runRound("w1");
        }
    }

    @Test
    void aDrainAndAMirrorUnderLoadKeepEveryElement() throws Exception {
        fill(ClusterUnderTest.inOneProcess("collections-drain", "--partitions=8"));
        try (ClusterUnderTest copy = ClusterUnderTest.inOneProcess(
                "collections-copy", "--workers=1", "--replicas=1", "--write-quorum=1", "--partitions=4")) {
            Process mirror = programs.start("mirror", Map.of(), quorate("mirror --to " + copy.address("c1")));
            assertSameAsRedis(copy, "w1");

            Process drain = programs.start("drain", Map.of(), quorate("drain w2"));
            while (drain.isAlive() && rounds < MAX_ROUNDS) {
                runRound("w1");
            }
            assertThat(programs.printed("drain")).contains("drained: w2");

            assertSameAsRedis(cluster, "w3");
            assertSameAsRedis(copy, "w1");
            mirror.destroyForcibly();
            assertStoresAreClean(copy, List.of("w1"));
            assertStoresAreClean(cluster, List.of("w1", "w3", "w4"));
        }
    }

    @Test
    void anIntentReachesALaggingReplicaInASnapshotAndIsCommittedLater() throws Exception {
        OpenTransaction open = openTransaction();
        Placement participant = open.participant();
        // A replica that was killed before its first flush is only in the log.
        int before = stored(open.shared(), participant)
                .map(replica -> replica.meta().generation())
                .orElse(0);
        // More than a leader retains for a lagging follower.
        send(participant.leader(), Collections.nCopies(200, CollectionLoad.push(participant.key("long"), 1)));
        send(participant.leader(), List.of("DEL " + participant.key("deleted")));

        cluster.start(open.shared());
        String local =
                "/kv/" + URLEncoder.encode(participant.key("long"), StandardCharsets.UTF_8) + "?consistency=local";
        await("the transfer, which a restart would interrupt")
                .atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(cluster.get(open.shared(), local).body()).contains("holds a list"));
        await("a snapshot with the intent").atMost(TIMEOUT).untilAsserted(() -> {
            cluster.stop(open.shared());
            Optional<StoredReplica> after = stored(open.shared(), participant);
            cluster.start(open.shared());
            assertThat(after).hasValueSatisfying(replica -> {
                assertThat(replica.meta().generation()).isGreaterThan(before);
                assertThat(replica.openTransactions()).isOne();
                replica.assertPagesMatchKeys();
            });
        });
        open.lostWorkers().forEach(cluster::start);
        cluster.awaitHealthy(TIMEOUT);

        CollectionLoad.send(redisPort, 0, open.commands());
        runRound(open.shared());
        assertSameAsRedis(cluster, open.shared());
        assertStoresAreClean(cluster, List.of(open.shared(), participant.leader()));
    }

    @Test
    void aSalvageThatLosesADecisionAbortsItsTransaction() throws IOException {
        OpenTransaction open = openTransaction();
        cluster.start(open.shared());
        await("the final plan").atMost(TIMEOUT).untilAsserted(() -> {
            JsonNode plan = cluster.get("c1", "/admin/salvage").json();
            assertThat(plan.toString()).contains("\"problem\":null");
            assertThat(plan.path("gone")).hasSize(2);
        });
        assertThat(metric(open.participant().workers(), "locked_keys")).isEqualTo(2);

        programs.run(quorate("salvage --yes " + String.join(" ", open.lostWorkers())));
        cluster.awaitHealthy(TIMEOUT);

        runRound(open.shared());
        assertSameAsRedis(cluster, open.shared());
        assertStoresAreClean(cluster, open.participant().workers());
    }

    /** Leaves an intent at the participant, and stops the coordinator's workers. Only its leader has logged the decision. */
    private OpenTransaction openTransaction() throws IOException {
        // If a killed follower were replaced before the leader stops, the decision would commit.
        fill(ClusterUnderTest.up("collections", "--workers=5", "--heartbeat-timeout=20", "--partitions=" + PARTITIONS));
        cluster.awaitPreferredLeaders();
        OpenTransaction open = choosePartitions();
        String leader = open.coordinator().leader();
        send(
                leader,
                Stream.of(
                                open.coordinator().key("popped"),
                                open.participant().key("replaced"),
                                open.participant().key("deleted"))
                        .map(key -> CollectionLoad.push(key, key.length()))
                        .toList());
        assertSameAsRedis(cluster, leader);
        await("earlier transactions end").atMost(TIMEOUT).until(() -> metric(cluster.workers(), "open") == 0);

        open.coordinator().workers().stream().skip(1).forEach(cluster::kill);
        Thread.ofVirtual()
                .start(new FutureTask<>(() -> CollectionLoad.send(cluster.redisPort(leader), 0, open.commands())));
        await("the decision").atMost(TIMEOUT).until(() -> metric(List.of(leader), "open") == 1);
        // A graceful shutdown syncs the log.
        cluster.stop(leader);
        return open;
    }

    private OpenTransaction choosePartitions() {
        List<Placement> all = new ArrayList<>();
        cluster.partitions()
                .path("partitions")
                .forEach(each ->
                        all.add(new Placement(all.size(), each.path("replicas").findValuesAsString("worker"))));
        for (Placement coordinator : all) {
            for (Placement other : all) {
                List<String> shared = coordinator.workers().stream()
                        .filter(other.workers()::contains)
                        .toList();
                if (shared.size() == 1 && !shared.contains(coordinator.leader()) && !shared.contains(other.leader())) {
                    return new OpenTransaction(coordinator, other, shared.getFirst());
                }
            }
        }
        throw new AssertionError("no two partitions share only a follower: " + all);
    }

    private double metric(List<String> workers, String name) {
        return workers.stream()
                .flatMap(worker -> cluster.get(worker, "/metrics").body().lines())
                .filter(line -> line.startsWith("quorate_transactions_" + name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private List<String> quorate(String command) {
        return Programs.words("quorate " + command + " --controller " + cluster.address("c1"));
    }

    private void runRound(String worker) throws IOException {
        List<String> commands = CollectionLoad.round(rounds++);
        send(worker, commands);
        assertThat(CollectionLoad.send(cluster.redisPort(worker), 1, commands))
                .isEqualTo(CollectionLoad.send(redisPort, 1, commands));
    }

    private void send(String worker, List<String> commands) throws IOException {
        assertThat(CollectionLoad.send(cluster.redisPort(worker), 0, commands))
                .isEqualTo(CollectionLoad.send(redisPort, 0, commands));
    }

    /** Waits, because collections are expiring and a mirror is asynchronous. */
    private void assertSameAsRedis(ClusterUnderTest compared, String worker) {
        await("the contents of Redis").atMost(TIMEOUT).untilAsserted(() -> {
            Map<String, String> expected = CollectionLoad.contents(redisPort);
            assertThat(expected.keySet())
                    .contains("0/stream", "1/stream")
                    .noneMatch(key -> key.contains(CollectionLoad.EXPIRING));
            Map<String, String> actual = CollectionLoad.contents(compared.redisPort(worker));
            assertThat(actual.keySet()).isEqualTo(expected.keySet());
            assertThat(actual.keySet())
                    .as("keys that differ")
                    .filteredOn(key -> !Objects.equals(actual.get(key), expected.get(key)))
                    .isEmpty();
            for (int database : List.of(0, 1)) {
                assertThat(CollectionLoad.send(compared.redisPort(worker), database, List.of("DBSIZE")))
                        .isEqualTo(CollectionLoad.send(redisPort, database, List.of("DBSIZE")));
            }
        });
    }

    private Optional<StoredReplica> stored(String worker, Placement placement) throws StoreOpenException {
        return Optional.ofNullable(
                StoredReplica.readAll(cluster.dataDirectory(worker)).get(placement.partition()));
    }

    /** Stops each worker in turn, and again if it has not yet applied the last removals. */
    private static void assertStoresAreClean(ClusterUnderTest checked, List<String> workers) {
        Map<Integer, StoredReplica> first = new HashMap<>();
        for (String worker : workers) {
            await("the store of " + worker).atMost(TIMEOUT).untilAsserted(() -> {
                checked.stop(worker);
                Map<Integer, StoredReplica> replicas = StoredReplica.readAll(checked.dataDirectory(worker));
                checked.start(worker);
                checked.awaitHealthy(TIMEOUT);
                replicas.values().forEach(replica -> assertIsClean(replica, first));
            });
        }
        assertThat(first.values().stream()
                        .mapToInt(each -> each.in(Space.PAGES).size())
                        .sum())
                .isGreaterThan(100);
    }

    private static void assertIsClean(StoredReplica replica, Map<Integer, StoredReplica> first) {
        replica.assertPagesMatchKeys();
        assertThat(replica.openTransactions()).isZero();
        assertThat(replica.in(Space.KEYS).keySet())
                .noneMatch(key -> key.toString().contains(CollectionLoad.EXPIRING));
        if (replica.meta().present()) {
            StoredReplica other = first.computeIfAbsent(replica.meta().partition(), _ -> replica);
            assertThat(List.of(Space.KEYS, Space.PAGES))
                    .as("the replicas of partition %d are equal", replica.meta().partition())
                    .allMatch(space -> replica.in(space).equals(other.in(space)));
        }
    }
}
