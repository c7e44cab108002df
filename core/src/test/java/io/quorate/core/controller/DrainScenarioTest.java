package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.state.GroupChange;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests moving replicas off workers that are leaving. */
class DrainScenarioTest {
    private static final int PARTITIONS = 8;

    private static TestCluster cluster(int workers) {
        return cluster(workers, 3, 2);
    }

    private static TestCluster cluster(int workers, int replicas, int writeQuorum) {
        return TestCluster.of(PARTITIONS, workers, replicas, writeQuorum).upgraded();
    }

    private static long replicas(TestCluster cluster, String worker) {
        return IntStream.range(0, PARTITIONS)
                .filter(partition -> cluster.members(partition).contains(worker))
                .count();
    }

    @Test
    void aDrainMovesAllReplicasWithoutUnderReplication() {
        TestCluster cluster = cluster(4);
        assertThat(replicas(cluster, "w2")).isPositive();

        assertThat(cluster.drain(true, "w2")).isEmpty();
        cluster.until(60_000, all -> {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                assertThat(all.members(partition)).hasSize(3);
            }
            return replicas(all, "w2") == 0 && all.allHealthy();
        });
        assertThat(IntStream.range(0, PARTITIONS).mapToObj(cluster::leader))
                .doesNotContain(java.util.Optional.of("w2"));

        cluster.kill("w2");
        cluster.until(60_000, all -> all.state().worker("w2").isEmpty());
        assertThat(cluster.state().drained()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 3"})
    void aDrainCompletesWhenTheQuorumNeedsEveryReplica(int replicas, int writeQuorum) {
        TestCluster cluster = cluster(4, replicas, writeQuorum);

        cluster.drain(true, "w2");

        cluster.until(120_000, all -> replicas(all, "w2") == 0 && all.allHealthy());
        assertThat(IntStream.range(0, PARTITIONS).mapToObj(cluster::members)).allMatch(each -> each.size() == replicas);
    }

    @Test
    void aDrainCanBeCancelled() {
        TestCluster cluster = cluster(4);
        cluster.drain(true, "w2");
        cluster.until(60_000, all -> replicas(all, "w2") == 0);

        assertThat(cluster.drain(false, "w2")).isEmpty();

        cluster.until(120_000, all -> replicas(all, "w2") > 0);
    }

    @Test
    void aDrainContinuesAfterAControllerFailover() {
        TestCluster cluster = cluster(4);
        cluster.drain(true, "w2");

        cluster.failOver();

        cluster.until(60_000, all -> replicas(all, "w2") == 0);
    }

    @Test
    void aDrainThatLeavesTooFewWorkersIsRejected() {
        TestCluster cluster = cluster(3);

        assertThat(cluster.drain(true, "w2"))
                .hasValueSatisfying(why -> assertThat(why).contains("2 workers would remain"));
        assertThat(cluster.drain(true, "w9"))
                .hasValueSatisfying(why -> assertThat(why).contains("Worker w9 is not registered"));
    }

    private static TestCluster withDrainedWorker() {
        TestCluster cluster = cluster(4);
        cluster.drain(true, "w2");
        cluster.until(60_000, all -> !all.state().needs("w2"));
        return cluster;
    }

    @Test
    void aDrainedWorkerThatWasOnlySilentIsStillDrained() {
        TestCluster cluster = withDrainedWorker();
        cluster.worker("w2").cut = true;
        cluster.run(10_000);
        assertThat(cluster.controller.maintenance().warnings())
                .singleElement()
                .asString()
                .contains("quorate forget w2");
        cluster.worker("w2").cut = false;
        assertThat(cluster.run(30_000).state().drained()).containsExactly("w2");
        assertThat(replicas(cluster, "w2")).isZero();
    }

    @Test
    void aDrainedWorkerThatShutsDownIsForgottenAlthoughItsPortIsNeverRefused() {
        TestCluster cluster = withDrainedWorker();
        cluster.worker("w2").draining = true;
        cluster.run(400).worker("w2").stop();
        cluster.until(10_000, all -> all.state().worker("w2").isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aForgottenWorkerRejoinsDrainedOnItsFormerDiskAndAsNewOnAnEmptyOne(boolean formerDisk) {
        TestCluster cluster = withDrainedWorker();
        cluster.kill("w2");
        cluster.until(60_000, all -> all.state().worker("w2").isEmpty());
        if (!formerDisk) {
            cluster.worker("w2").loseDisk();
        }
        cluster.restart("w2");
        assertThat(cluster.run(30_000).state().worker("w2")).isPresent();
        assertThat(replicas(cluster, "w2") == 0).isEqualTo(formerDisk);
    }

    @Test
    void aClusterWithoutWorkersAllowsMembershipChangesAndExplainsOtherRejections() {
        TestCluster cluster = TestCluster.withOldData(0, 3, 2).upgraded();
        Software current = new Software("test", FeatureLevel.CURRENT);

        assertThat(cluster.controller.groupProblem(
                        new GroupChange(Set.of("c1", "c2"), Set.of("c1")), Map.of("c1", current, "c2", current)))
                .isEmpty();
        assertThat(cluster.drain(true, "w2").orElseThrow()).contains("w2 is not registered");
    }
}
