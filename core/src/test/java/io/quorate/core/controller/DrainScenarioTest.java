package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
}
