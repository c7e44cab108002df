package io.quorate.acceptance.serve;

import static io.quorate.acceptance.serve.ClusterStatus.awaitCluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.MixedReleaseCluster;
import io.quorate.acceptance.cluster.ServedNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Three nodes of {@code quorate serve} are upgraded from the previous release one by one, and move their directories. */
@Tag("extended")
class ServeUpgradeIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Path PRESENT = Path.of(System.getProperty("quorate.dist"));

    private final List<ServedNode> nodes = new ArrayList<>();
    private long acknowledged;

    @AfterEach
    void killNodes() {
        nodes.forEach(ServedNode::kill);
    }

    @Test
    void aNodeCanBeRolledBackUntilTheLevelRisesAndMovesItsFilesAfterwards() throws Exception {
        Path earlier = MixedReleaseCluster.released();
        nodes.add(ServedNode.serve(earlier, "--id=a", "--partitions=4", "--maxmemory=64MiB"));
        ServedNode a = nodes.getFirst().awaitReady();
        nodes.add(ServedNode.serve(earlier, "--id=b", "--join=" + a.address()));
        nodes.add(ServedNode.serve(earlier, "--id=c", "--join=" + a.address()));
        awaitServing(nodes.getLast());

        awaitServing(a.restart(PRESENT));
        awaitServing(a.restart(earlier));
        for (ServedNode node : nodes) {
            awaitServing(node.restart(PRESENT));
            assertThat(node.directory().resolve(".quorate")).doesNotExist();
        }

        for (ServedNode node : List.of(a, nodes.getLast())) {
            Path identity = node.directory().resolve("worker/.quorate/identity");
            await().atMost(LIMIT).until(() -> Files.readString(identity).startsWith("format=6"));
            awaitServing(node.restart());
            assertThat(node.directory().toFile().list()).containsExactly(".quorate");
        }

        assertThat(a.restart(earlier).process().awaitExit(LIMIT)).isTrue();
        assertThat(a.output()).contains("Choose another with --data-dir");
    }

    private void awaitServing(ServedNode node) {
        awaitCluster(node.awaitReady(), "3 replicas, quorum 2: a* b* c*");
        try (Jedis redis = node.redis()) {
            assertThat(redis.incr("counter")).isEqualTo(++acknowledged);
            assertThat(redis.configGet("maxmemory")).isEqualTo(Map.of("maxmemory", Integer.toString(64 << 20)));
        }
    }
}
