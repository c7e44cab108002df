package io.quorate.core.controller;

import static io.quorate.core.controller.UpgradeScenarioTest.controllersRun;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.state.GroupChange;
import io.quorate.core.controller.state.MetadataCommand;
import io.quorate.core.controller.state.MetadataRecord.LevelRaised;
import io.quorate.core.message.HeartbeatResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A controller starts on the metadata of a release before 0.6.0. */
class LevelMigrationTest {
    private static final Software NEW = new Software("2", FeatureLevel.CURRENT);
    private static final Software OLD = new Software("0.4.0", 5);

    private final TestCluster cluster = TestCluster.atLevel(OLD.level(), TestCluster.of(4, 3, 2));
    private final int oldCommands = cluster.log.size();

    private List<MetadataCommand> newCommands() {
        return cluster.log.subList(oldCommands, cluster.log.size());
    }

    private String refusalOf(String worker) {
        return ((HeartbeatResponse.NotReady) cluster.response(cluster.heartbeat(cluster.worker(worker)))).reason();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
    void everyOldLevelRisesAsSoonAsAllNodesHaveReported(int level) {
        TestCluster old = TestCluster.atLevel(level, TestCluster.of(4, 3, 2));
        old.failOver();
        controllersRun(old, NEW, NEW, NEW);

        old.until(1_000, all -> all.state().level() == FeatureLevel.CURRENT);
        old.until(1_000, TestCluster::allHealthy);
    }

    @Test
    void anOldWorkerIsToldWhatToInstallAndNothingChangesUntilItIsUpgraded() {
        cluster.worker("w1").software = OLD;
        controllersRun(cluster, NEW);
        cluster.run(60_000);

        assertThat(List.of(refusalOf("w1"), refusalOf("w2")))
                .allSatisfy(reason -> assertThat(reason).contains("w1 runs release 0.4.0", "install 0.6.0"));
        assertThat(cluster.logLines)
                .filteredOn(line -> line.contains("install 0.6.0"))
                .hasSize(1);
        assertThat(cluster.drain(true, "w2")).contains(LevelMigration.PENDING);
        assertThat(cluster.controller.groupProblem(
                        new GroupChange(Set.of("c1", "c2"), Set.of("c1")), Map.of("c1", NEW)))
                .contains(LevelMigration.PENDING);
        assertThat(newCommands()).isEmpty();

        cluster.worker("w1").software = NEW;
        cluster.run(1_000);
        assertThat(cluster.state().level()).isEqualTo(FeatureLevel.CURRENT);
        assertThat(newCommands().getFirst().records()).containsExactly(new LevelRaised(FeatureLevel.OLDEST_PEER));
        assertThat(cluster.logLines).noneMatch(line -> line.contains("down"));
    }

    @Test
    void nothingChangesBeforeTheControllersHaveReportedOrWhileOneIsTooOld() {
        cluster.run(60_000);
        controllersRun(cluster, NEW, NEW, OLD);
        cluster.run(60_000);

        assertThat(refusalOf("w1")).contains("controller c3 runs release 0.4.0");
        assertThat(newCommands()).isEmpty();
    }

    @Test
    void aControllerThatIsStartedAloneChangesNothing() {
        cluster.workers.values().forEach(FakeWorker::stop);
        controllersRun(cluster, NEW);
        cluster.run(60_000);

        assertThat(newCommands()).isEmpty();
    }

    @Test
    void silentNodesDelayTheClusterByOneTimeoutAndCanThenBeRemoved() {
        cluster.worker("w4").software = OLD;
        controllersRun(cluster, NEW, NEW, Software.UNKNOWN);
        cluster.run(1_000).kill("w4");
        cluster.run(5_000);
        assertThat(newCommands()).isEmpty();

        cluster.until(2_000, all -> all.state().level() == FeatureLevel.OLDEST_PEER);
        cluster.run(20_000).until(20_000, TestCluster::allHealthy);
        controllersRun(cluster, NEW, NEW);
        assertThat(cluster.forget("w4")).isEmpty();
        assertThat(cluster.state().level()).isEqualTo(FeatureLevel.CURRENT);
    }

    @Test
    void aWorkerThatStartsALittleLaterIsWaitedFor() {
        cluster.kill("w4");
        controllersRun(cluster, NEW);
        cluster.run(5_000).worker("w4").software = OLD;
        cluster.restart("w4");
        cluster.run(60_000);

        assertThat(newCommands()).isEmpty();
    }
}
