package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.MixedReleaseCluster;
import io.quorate.api.Bytes;
import io.quorate.client.QuorateClient;
import io.quorate.client.WriteResult.Applied;
import io.quorate.core.cluster.FeatureLevel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import tools.jackson.databind.JsonNode;

/** A cluster of release 0.2.0 moves to the current release, and loses a controller and a worker on the way. */
@SuppressWarnings("deprecation")
@Tag("alone")
@Tag("extended")
class SkippedReleaseIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int LEVEL_OF_0_2 = 3;
    private static final String ADVICE = "install 0.6.0 on every node first";
    private static final List<String> KEYS =
            IntStream.range(0, 32).mapToObj(number -> "k" + number).toList();

    private final Path present = Path.of(System.getProperty("quorate.dist"));

    @Test
    void old_peers_are_refused_and_old_data_is_served_without_the_lost_nodes() throws Exception {
        Path earlier = MixedReleaseCluster.released("767935b0");
        try (MixedReleaseCluster cluster = MixedReleaseCluster.of(earlier)) {
            cluster.awaitHealthy();
            await("the level of 0.2.0").atMost(TIMEOUT).until(() -> cluster.level() == LEVEL_OF_0_2);
            incrementOverHttp(cluster);

            assertThat(cluster.endOfStart("w4", present)).contains("below feature level 7", ADVICE);
            cluster.restart("c1", present);
            cluster.awaitPrinted("c1", "Controller c2 runs release 0.2.0");
            List.of("c3", "w1", "w2").forEach(cluster::kill);
            cluster.restart("c2", present);
            await("the active controller refuses w3")
                    .atMost(TIMEOUT)
                    .until(() ->
                            (cluster.printed("c1") + cluster.printed("c2")).contains("worker w3 runs release 0.2.0"));

            assertThat(cluster.level()).isEqualTo(LEVEL_OF_0_2);
            List.of("w1", "w2", "w3").forEach(id -> cluster.restart(id, present));
            cluster.awaitHealthy();
            incrementOverHttp(cluster);
            assertThat(cluster.level()).isEqualTo(FeatureLevel.OLDEST_PEER);
            try (Jedis redis = RedisLoad.connect(cluster, "w1")) {
                assertThat(redis.mget(KEYS.toArray(String[]::new))).containsOnly("2");

                cluster.run("controller", "remove", "c3");
                await("w4 is down")
                        .atMost(TIMEOUT)
                        .until(() -> cluster.get("c1", "/workers")
                                .path("workers")
                                .valueStream()
                                .anyMatch(worker -> worker.path("id").asString().equals("w4")
                                        && worker.path("status").asString().equals("down")));
                cluster.run("forget", "w4");
                await("the new level").atMost(TIMEOUT).until(() -> cluster.level() == FeatureLevel.CURRENT);
            }
            await("the Redis addresses of the workers")
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.get("w2", "/map").findValues("standalone"))
                            .hasSize(3)
                            .allMatch(JsonNode::isString));
            assertThat(cluster.endOfStart("w1", earlier)).contains("has format 6");
        }
    }

    private static void incrementOverHttp(MixedReleaseCluster cluster) {
        try (QuorateClient client = QuorateClient.builder()
                .address(cluster.address("c1"))
                .deadline(TIMEOUT)
                .build()) {
            KEYS.forEach(key -> assertThat(client.add(Bytes.utf8(key), 1)).isInstanceOf(Applied.class));
        }
    }
}
