package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.search.SearchProtocol.SearchCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Nodes of {@code quorate serve} grow into a cluster, replace each other, and are recovered. */
class GrowthIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration WRITE_PAUSE = Duration.ofMillis(10);
    private static final String COUNTER = "counter";

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final List<ServedNode> nodes = new ArrayList<>();
    private long acknowledged;

    @AfterEach
    void killNodes() {
        nodes.forEach(ServedNode::kill);
        http.close();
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
            assertThat(redis.sendCommand(SearchCommand.SEARCH, "index @color:{red} LIMIT 0 0".split(" "))).isEqualTo(List.of(1L));
        }
        assertCounter(b);
    }

    @Test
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

    /** Waits until the cluster is healthy and has these settings and nodes, of which the voters have an asterisk. */
    private static boolean hasIndex(ServedNode node) {
        return Stream.ofNullable(node.directory().resolve("worker/.quorate/search").toFile().list()).anyMatch(partitions -> partitions.length > 0);
    }

    private void awaitCluster(ServedNode asked, String expected) {
        await().atMost(LIMIT)
                .pollInterval(POLL)
                .untilAsserted(() -> assertThat(describe(asked)).isEqualTo(expected));
    }

    private String describe(ServedNode asked) throws InterruptedException {
        JsonNode summary = get(asked, "/partitions").path("summary");
        if (summary.path("underReplicated").asInt(1)
                        + summary.path("leaderless").asInt(1)
                        + summary.path("behind").asInt(1)
                > 0) {
            return "unhealthy: " + summary;
        }
        StringBuilder text =
                new StringBuilder(summary.path("replicas") + " replicas, quorum " + summary.path("writeQuorum") + ":");
        for (JsonNode worker : get(asked, "/workers").path("workers")) {
            text.append(' ')
                    .append(worker.path("id").asString())
                    .append(worker.path("voter").asBoolean(false) ? "*" : "");
        }
        return text.toString();
    }

    /** Returns a missing node while the port is closed. */
    private JsonNode get(ServedNode node, String path) throws InterruptedException {
        try {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create(node.address() + path)).build();
            return JsonMapper.shared()
                    .readTree(http.send(request, HttpResponse.BodyHandlers.ofString())
                            .body());
        } catch (IOException starting) {
            return JsonMapper.shared().missingNode();
        }
    }

    private static String run(String... arguments) {
        Quorate.Ended ended = Quorate.run(Map.of(), List.of(arguments));
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }
}
