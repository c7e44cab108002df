package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.state.GroupChange;
import io.quorate.core.key.Database;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.HeartbeatResponse.Rejected;
import io.quorate.core.port.AdminRequest;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests rolling upgrades: nothing is committed that a node of the older release cannot read. */
class UpgradeScenarioTest {
    private static final Software NEW = new Software("2", FeatureLevel.CURRENT);

    private static final Software PREVIOUS = new Software("0.6.0", FeatureLevel.OLDEST_PEER);

    static void controllersRun(TestCluster cluster, Software... software) {
        Map<String, Software> received = new TreeMap<>();
        for (Software each : software) {
            received.put("c" + (received.size() + 1), each);
        }
        cluster.input(new ControllerInput.ControllersProbed(new TreeMap<>(received)));
    }

    private static void run(TestCluster cluster, String worker, Software software) {
        cluster.worker(worker).software = software;
        cluster.kill(worker);
        cluster.restart(worker);
        cluster.run(1_000);
    }

    @Test
    void theLevelRisesWhenTheLastNodeIsUpgraded() {
        TestCluster cluster = TestCluster.withOldData(3, 3, 2);
        run(cluster, "w3", PREVIOUS);
        controllersRun(cluster, NEW, PREVIOUS);
        assertThat(cluster.run(1_000).state().level()).isEqualTo(FeatureLevel.OLDEST_PEER);

        controllersRun(cluster, NEW, NEW);
        assertThat(cluster.run(1_000).state().level()).isEqualTo(FeatureLevel.OLDEST_PEER);

        run(cluster, "w3", NEW);
        assertThat(cluster.state().level()).isEqualTo(FeatureLevel.CURRENT);
    }

    @Test
    void thePreviousReleaseIsAcceptedAndKeepsTheClusterAtItsLevel() {
        TestCluster cluster = TestCluster.withOldData(3, 3, 2);
        run(cluster, "w3", PREVIOUS);
        controllersRun(cluster, NEW);
        assertThat(cluster.run(1_000).state().level()).isEqualTo(FeatureLevel.V0_6);
        assertThat(cluster.response(cluster.heartbeat(cluster.worker("w3"))))
                .isInstanceOf(HeartbeatResponse.Accepted.class);

        run(cluster, "w3", NEW);
        assertThat(cluster.state().level()).isEqualTo(FeatureLevel.CURRENT);
    }

    @Test
    void anUnreachableControllerBlocksTheLevel() {
        TestCluster cluster = TestCluster.withOldData(3, 3, 2);
        assertThat(cluster.state().level()).isEqualTo(FeatureLevel.OLDEST_PEER);

        controllersRun(cluster, NEW, Software.UNKNOWN);

        assertThat(cluster.run(1_000).state().level()).isEqualTo(FeatureLevel.OLDEST_PEER);
    }

    @Test
    void anOlderReleaseIsRejectedOnceTheLevelHasRisen() {
        TestCluster cluster = TestCluster.withOldData(3, 3, 2);
        controllersRun(cluster, NEW);
        cluster.run(1_000);
        cluster.worker("w1").software = PREVIOUS;
        cluster.kill("w1");
        cluster.worker("w1").start();

        HeartbeatResponse response = cluster.response(cluster.heartbeat(cluster.worker("w1")));

        assertThat(response)
                .isInstanceOfSatisfying(
                        Rejected.class, refused -> assertThat(refused.detail()).contains("w1 runs release 0.6.0"));
    }

    @Test
    void aForgottenWorkerNoLongerBlocksTheLevel() {
        TestCluster cluster = TestCluster.withOldData(4, 3, 2);
        run(cluster, "w4", PREVIOUS);
        controllersRun(cluster, NEW);
        assertThat(cluster.forget("w4"))
                .hasValueSatisfying(reason -> assertThat(reason).contains("not down"));

        cluster.kill("w4");
        cluster.run(10_000).until(20_000, TestCluster::allHealthy);

        assertThat(cluster.state().level()).isEqualTo(FeatureLevel.OLDEST_PEER);
        assertThat(cluster.forget("w4")).isEmpty();
        assertThat(cluster.state().workers()).containsOnlyKeys("w1", "w2", "w3");
        assertThat(cluster.state().level()).isEqualTo(FeatureLevel.CURRENT);
        assertThat(cluster.controller.workers(cluster.now())).hasSize(3);
    }

    @Test
    void aWorkerIsNotForgottenWhileItIsNeeded() {
        TestCluster cluster = TestCluster.withOldData(3, 3, 2);
        controllersRun(cluster, NEW, PREVIOUS);
        cluster.kill("w3");
        cluster.run(10_000);
        assertThat(cluster.forget("w3"))
                .hasValueSatisfying(reason -> assertThat(reason).contains("not been re-replicated"));

        cluster.add("w4");
        cluster.run(1_000).until(20_000, TestCluster::allHealthy);
        cluster.run(10_000);

        assertThat(cluster.forget("w3")).isEmpty();
        assertThat(cluster.forget("w9"))
                .hasValueSatisfying(reason -> assertThat(reason).contains("Worker w9 is not registered"));
    }

    /** The cluster may have moved on without the forgotten worker, so its disk counts only as a new one. */
    @Test
    void aForgottenWorkerThatKeptRunningRejoinsWithAnEmptyDisk() {
        TestCluster cluster = TestCluster.withOldData(4, 3, 2);
        controllersRun(cluster, NEW);
        FakeWorker lost = cluster.worker("w4");
        lost.cut = true;
        cluster.run(10_000).until(20_000, TestCluster::allHealthy);
        assertThat(cluster.forget("w4")).isEqualTo(Optional.empty());
        lost.cut = false;

        cluster.until(
                20_000,
                all -> all.response(all.heartbeat(lost)) instanceof Rejected refused
                        && refused.kind() == Rejected.Kind.OLD_COPY);
        lost.loseDisk();
        lost.start();

        cluster.until(5_000, all -> all.state().workers().containsKey("w4"));
    }

    @Test
    void aNewClusterDoesNotWaitForAMissingController() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        controllersRun(cluster, NEW, NEW, Software.UNKNOWN);

        assertThat(cluster.state().level()).isEqualTo(FeatureLevel.CURRENT);
    }

    @Test
    void aControllerAndAWorkerThatAreLostTogetherAreNamedAndCanBeRemoved() {
        TestCluster cluster = TestCluster.withOldData(4, 3, 2);
        cluster.kill("w4");
        cluster.failOver();
        controllersRun(cluster, NEW, NEW, Software.UNKNOWN);
        cluster.run(20_000).until(20_000, TestCluster::allHealthy);
        RedisConfig ofLevel8 = RedisConfig.NONE.with(new SizeLimit(new Database(1), 200, SizeLimit.Policy.ALLKEYS_LRM));
        assertThat(cluster.submit(new AdminRequest.SetRedis(ofLevel8)).orElseThrow())
                .contains("quorate controller remove c3", "quorate forget w4");
        RedisConfig relaxed = RedisConfig.NONE.withDefaultDurability(Durability.RELAXED);
        assertThat(cluster.submit(new AdminRequest.SetRedis(relaxed)).orElseThrow())
                .contains("must first report that it supports this");

        GroupChange removal = new GroupChange(Set.of("c1", "c2", "c3"), Set.of("c1", "c2"));
        assertThat(cluster.controller.groupProblem(removal, cluster.controller.controllers()))
                .isEmpty();
        controllersRun(cluster, NEW, NEW);
        assertThat(cluster.forget("w4")).isEmpty();
        assertThat(cluster.state().level()).isEqualTo(FeatureLevel.CURRENT);
    }
}
