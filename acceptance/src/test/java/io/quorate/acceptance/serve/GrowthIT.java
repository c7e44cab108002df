package io.quorate.acceptance.serve;

import static io.quorate.acceptance.serve.ClusterStatus.awaitCluster;
import static io.quorate.acceptance.serve.ClusterStatus.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.search.SearchProtocol.SearchCommand;
import tools.jackson.databind.JsonNode;

/** Nodes of {@code quorate serve} grow into a cluster, replace each other, and are recovered. */
class GrowthIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration WRITE_PAUSE = Duration.ofMillis(10);
    private static final String COUNTER = "counter";

    private final List<ServedNode> nodes = new ArrayList<>();
    private long acknowledged;

    @AfterEach
    void killNodes() {
        nodes.forEach(ServedNode::kill);
    }

    private ServedNode serve(String... flags) {
        nodes.add(ServedNode.serve(flags));
        return nodes.getLast();
    }

    @Test
    void oneNodeGrowsToThreeWhichSurviveItsLossAndMoveTheVoteOfADrainedNode() {
        ServedNode a = serve("--id=a", "--partitions=8").awaitReady();
        try (Jedis redis = a.redis()) {
            redis.sendCommand(SearchCommand.CREATE, "index PREFIX 1 item: SCHEMA color TAG".split(" "));
            redis.hset("item:1", "color", "red");
        }
        ServedNode b = serve("--id=b", "--join=" + a.address());
        whileWriting(a, () -> {
            awaitCluster(b, "2 replicas, quorum 1: a* b");
            // The second node has no vote, and still admits others.
            serve("--id=c", "--join=" + b.address());
            awaitCluster(b, "3 replicas, quorum 2: a* b* c*");
        });
        assertThat(a.output()).doesNotContain("whose value applies");

        a.kill();
        ServedNode d = serve("--id=d", "--join=" + b.address());
        awaitCluster(b, "3 replicas, quorum 2: b* c* d*");

        a.restart();
        awaitCluster(a, "3 replicas, quorum 2: a b* c* d*");
        whileWriting(d, () -> {
            assertThat(run("drain", "b", "--controller=" + b.address())).contains("drained: b");
            assertThat(run("controller", "list", "--controller=" + d.address()))
                    .contains("\na.", "\nc.", "\nd.")
                    .doesNotContain("\nb.");
        });
        b.process().await(LIMIT, () -> b.output().contains("continues as a spare"));
        // A new replica builds its index before any search asks for it.
        await().atMost(LIMIT).until(() -> hasIndex(d) && !hasIndex(b));
        try (Jedis redis = b.redis()) {
            assertThat(redis.sendCommand(SearchCommand.SEARCH, "index @color:{red} LIMIT 0 0".split(" ")))
                    .isEqualTo(List.of(1L));
        }
        assertCounter(b);
    }

    @Test
    @Tag("extended")
    void theSecondNodeIsRecoveredAfterTheOnlyVoterIsLost() {
        ServedNode a = serve("--id=a", "--partitions=4").awaitReady();
        ServedNode b = serve("--id=b", "--join=" + a.address());
        awaitCluster(b, "2 replicas, quorum 1: a* b");
        try (Jedis redis = a.redis()) {
            acknowledged = redis.incr(COUNTER);
            assertThat(redis.waitAOF(1, 1, LIMIT.toMillis()).getValue()).isOne();
        }
        b.close();
        String directory = b.directory().toString();
        assertThat(Quorate.run(Map.of(), List.of("controller", "recover", directory, "--yes"))
                        .output())
                .contains("is still running");

        a.kill();
        assertThat(run("controller", "recover", directory, "--yes")).contains("is now a single-member group");
        b.restart();
        await().atMost(LIMIT).pollInterval(POLL).until(() -> {
            JsonNode plan = get(b, "/admin/salvage");
            return plan.has("losses") && !plan.hasNonNull("problem");
        });
        run("salvage", "--yes", "--controller=" + b.address());
        assertCounter(b.awaitReady());
    }

    /** Increments a counter meanwhile. Any error, and any increment that is lost or applied twice, fails the test. */
    private void whileWriting(ServedNode node, Runnable change) {
        AtomicBoolean isDone = new AtomicBoolean();
        long before = acknowledged;
        CompletableFuture<Void> writes = CompletableFuture.runAsync(
                () -> {
                    try (Jedis redis = node.redis()) {
                        while (!isDone.get()) {
                            assertThat(redis.incr(COUNTER)).isEqualTo(++acknowledged);
                            LockSupport.parkNanos(WRITE_PAUSE.toNanos());
                        }
                    }
                },
                Thread::startVirtualThread);
        try {
            change.run();
        } finally {
            isDone.set(true);
        }
        writes.join();
        assertThat(acknowledged).isGreaterThan(before);
    }

    private void assertCounter(ServedNode node) {
        try (Jedis redis = node.redis()) {
            assertThat(redis.get(COUNTER)).isEqualTo(Long.toString(acknowledged));
        }
    }

    private static boolean hasIndex(ServedNode node) {
        return Stream.ofNullable(
                        node.directory().resolve(".quorate/search").toFile().list())
                .anyMatch(partitions -> partitions.length > 0);
    }

    private static String run(String... arguments) {
        Quorate.Ended ended = Quorate.run(Map.of(), List.of(arguments));
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }
}
