package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** Kills the active controller under load, then a worker, which rejoins at the end. */
@Tag("alone")
class RereplicationIT {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @Test
    void a_killed_controller_and_a_killed_worker_lose_nothing_and_the_worker_rejoins_with_nothing_stale(
            TestReporter reporter) {
        try (ClusterUnderTest cluster = ClusterUnderTest.up("rereplication", "--controllers", "3")) {
            WorkerLoss loss = new WorkerLoss(cluster, reporter);
            String active = cluster.activeController();

            loss.killUnderLoad(active);
            await("another controller is active")
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(cluster.activeController()).isNotEqualTo(active));

            String victim = loss.aLeader();
            String other = victim.equals("w1") ? "w2" : "w1";
            loss.killUnderLoad(victim);
            loss.awaitReplaced(victim);
            loss.writeAll("after", other);
            loss.assertInAllReplicas("after");

            cluster.start(victim);
            loss.assertNothingStale(victim, "after");
            await("rejoined").atMost(LIMIT).until(() -> cluster.status(victim).equals("up"));
            loss.assertNothingStale(victim, "after");
            cluster.awaitHealthy(Duration.ofSeconds(30));
        }
    }
}
