package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.Quorate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Drains a worker under load. */
class DrainIT {
    private static final int PARTITIONS = 8;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void no_write_fails_or_is_lost_while_a_worker_is_drained() {
        List<String> keys =
                IntStream.range(0, 40).mapToObj(number -> "key" + number).toList();
        try (ClusterUnderTest cluster = ClusterUnderTest.inOneProcess("drain", "--partitions=" + PARTITIONS);
                WriteLoad load = WriteLoad.on(cluster, keys, PARTITIONS, "")) {
            load.awaitAcknowledged(100);

            assertThat(drain(cluster, "w2")).contains("drained: w2; stop it now");

            load.stop();
            assertThat(load.summary()).endsWith(" acknowledged, 0 rejected, 0 unknown");
            cluster.stop("w2");
            await("w2 is forgotten")
                    .atMost(LIMIT)
                    .until(() -> !cluster.get("c1", "/workers").body().contains("\"w2\""));
            keys.forEach(key -> load.assertAllowed(key, cluster.read("w1", key).text("value")));
        }
    }

    private static String drain(ClusterUnderTest cluster, String worker) {
        Quorate.Ended ended = Quorate.run(Map.of(), List.of("drain", worker, "--controller", cluster.address("c1")));
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }
}
