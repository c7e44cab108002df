package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.backup.BackupState;
import io.quorate.core.cluster.Level;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.state.GroupChange;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers give their replicas away before they leave. */
class DrainScenarioTest {
    private static final int PARTITIONS = 8;

    private static Stage cluster(int workers) {
        return cluster(workers, 3, 2);
    }

    private static Stage cluster(int workers, int replicas, int writeQuorum) {
        return Stage.of(PARTITIONS, workers, replicas, writeQuorum).upgraded();
    }

    private static long replicas(Stage stage, String worker) {
        return IntStream.range(0, PARTITIONS)
                .filter(partition -> stage.members(partition).contains(worker))
                .count();
    }

    @Test
    void aDrainedWorkerGivesEverythingAwayWhileEveryPartitionKeepsItsReplicas() {
        Stage stage = cluster(4);
        assertThat(replicas(stage, "w2")).isPositive();

        assertThat(stage.drain(true, "w2")).isEmpty();
        stage.until(60_000, all -> {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                assertThat(all.members(partition)).hasSize(3);
            }
            return replicas(all, "w2") == 0 && all.allHealthy();
        });
        assertThat(IntStream.range(0, PARTITIONS).mapToObj(stage::leader)).doesNotContain(java.util.Optional.of("w2"));

        stage.kill("w2");
        stage.until(60_000, all -> all.state().worker("w2").isEmpty());
        assertThat(stage.state().drained()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 3"})
    void itGivesAwayWhatOnlyAllTogetherCanKeep(int replicas, int writeQuorum) {
        Stage stage = cluster(4, replicas, writeQuorum);

        stage.drain(true, "w2");

        stage.until(120_000, all -> replicas(all, "w2") == 0 && all.allHealthy());
        assertThat(IntStream.range(0, PARTITIONS).mapToObj(stage::members)).allMatch(each -> each.size() == replicas);
    }

    @Test
    void aWorkerMayStayAfterAll() {
        Stage stage = cluster(4);
        stage.drain(true, "w2");
        stage.until(60_000, all -> replicas(all, "w2") == 0);

        assertThat(stage.drain(false, "w2")).isEmpty();

        stage.until(120_000, all -> replicas(all, "w2") > 0);
    }

    @Test
    void aNewControllerGoesOnWithIt() {
        Stage stage = cluster(4);
        stage.drain(true, "w2");

        stage.failOver();

        stage.until(60_000, all -> replicas(all, "w2") == 0);
    }

    @Test
    void nobodyLeavesWhoCannotBeSpared() {
        Stage stage = cluster(3);

        assertThat(stage.drain(true, "w2"))
                .hasValueSatisfying(why -> assertThat(why).contains("2 workers would be left"));
        assertThat(stage.drain(true, "w9"))
                .hasValueSatisfying(why -> assertThat(why).contains("no worker w9"));
        assertThat(Stage.of(4, 3, 2).drain(true, "w2"))
                .hasValueSatisfying(why -> assertThat(why).contains("older release"));
    }

    private static Stage withDrainedWorker() {
        Stage stage = cluster(4);
        stage.drain(true, "w2");
        stage.until(60_000, all -> !all.state().needs("w2"));
        return stage;
    }

    @Test
    void aDrainedWorkerThatWasOnlySilentIsStillDrained() {
        Stage stage = withDrainedWorker();
        stage.worker("w2").cut = true;
        stage.run(10_000);
        assertThat(stage.controller.upkeep().warnings())
                .singleElement()
                .asString()
                .contains("quorate forget w2");
        stage.worker("w2").cut = false;
        assertThat(stage.run(30_000).state().drained()).containsExactly("w2");
        assertThat(replicas(stage, "w2")).isZero();
    }

    @Test
    void aDrainedWorkerThatShutsDownIsForgottenAlthoughItsPortIsNeverRefused() {
        Stage stage = withDrainedWorker();
        stage.worker("w2").draining = true;
        stage.run(400).worker("w2").stop();
        stage.until(10_000, all -> all.state().worker("w2").isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aForgottenWorkerIsDrainedOnItsFormerDiskAndNewOnAnEmptyOne(boolean formerDisk) {
        Stage stage = withDrainedWorker();
        stage.kill("w2");
        stage.until(60_000, all -> all.state().worker("w2").isEmpty());
        if (!formerDisk) {
            stage.worker("w2").loseDisk();
        }
        stage.restart("w2");
        assertThat(stage.run(30_000).state().worker("w2")).isPresent();
        assertThat(replicas(stage, "w2") == 0).isEqualTo(formerDisk);
    }

    @Test
    void aControllerThatWasNeverStartedIsNamedAndCanBeRemoved() {
        Stage stage = Stage.of(4, 3, 2);
        Software current = new Software("test", Level.CURRENT);
        SortedMap<String, Software> heard = new TreeMap<>(Map.of("c1", current, "c2", current, "c3", Software.UNKNOWN));
        stage.input(new ControllerInput.ControllersHeard(heard));

        assertThat(List.of(stage.drain(true, "w2"), stage.controller.lacking(BackupState.LEVEL)))
                .allSatisfy(why -> assertThat(why.orElseThrow())
                        .contains("controller c3 does not answer", "quorate controller remove c3")
                        .doesNotContain("older release"));
        GroupChange removal = new GroupChange(heard.keySet(), Set.of("c1", "c2"));
        assertThat(stage.controller.groupProblem(removal, heard)).isEmpty();

        Map<String, Software> oldLeaver = Map.of("c1", current, "c2", current, "c3", Software.FIRST_RELEASE);
        assertThat(stage.controller.groupProblem(removal, oldLeaver).orElseThrow())
                .contains("c3 runs an older release");

        stage.worker("w1").software = Software.FIRST_RELEASE;
        assertThat(stage.run(400).controller.groupProblem(removal, heard).orElseThrow())
                .contains("worker w1 runs an older release, 0.1.0");
    }

    @Test
    void aClusterWithoutWorkersChangesItsControllersAndSaysWhatElseItLacks() {
        Stage stage = Stage.of(0, 3, 2).upgraded();
        Software current = new Software("test", Level.CURRENT);

        assertThat(stage.controller.groupProblem(
                        new GroupChange(Set.of("c1", "c2"), Set.of("c1")), Map.of("c1", current, "c2", current)))
                .isEmpty();
        assertThat(stage.drain(true, "w2").orElseThrow()).contains("no workers yet");
    }
}
