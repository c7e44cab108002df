package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.message.HealthReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("background")
class BusyPartitionsScenarioTest {
    private final TestCluster cluster = TestCluster.of(64, 4, 3, 2).run(20_000);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fourBusyPartitionsEndUpOnFourWorkersAndStay(boolean areOnFourthWorker) {
        IntStream.range(0, 64)
                .filter(partition -> cluster.members(partition).contains("w4") == areOnFourthWorker)
                .boxed()
                .sorted(Comparator.comparing(
                        partition -> cluster.leader(partition).orElseThrow()))
                .limit(4)
                .forEach(partition -> load(partition, 500 + 700L * cluster.loads.size()));
        assertThat(Set.copyOf(leaders())).hasSizeLessThan(3);

        cluster.until(60_000, _ -> Set.copyOf(leaders()).size() == 4 && cluster.allWritable());
        List<Optional<String>> spread = leaders();
        long version = cluster.run(30_000).state().mapVersion();

        assertThat(cluster.run(60_000).state().mapVersion()).isEqualTo(version);
        assertThat(leaders()).isEqualTo(spread);
    }

    @Test
    void anEvenLoadMovesNothing() {
        long version = cluster.state().mapVersion();
        IntStream.range(0, 64).forEach(partition -> load(partition, 1_000L + 10L * partition));

        assertThat(cluster.run(40_000).state().mapVersion()).isEqualTo(version);
        assertThat(cluster.controller.workers(cluster.now()))
                .allMatch(worker -> worker.busy().isEmpty());
    }

    @Test
    void aBusyLeaderDoesNotReturnToARestartedWorker() {
        load(0, 2_000);
        String first = cluster.run(15_000).leader(0).orElseThrow();
        cluster.kill(first);
        String second = cluster.run(2_000).leader(0).orElseThrow();
        cluster.restart(first);

        assertThat(cluster.run(60_000).leader(0)).contains(second);
        assertThat(cluster.members(0)).startsWith(second).contains(first);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBusyLeaderDoesNotMoveAgainToTheReplicaThatReplacesItsPredecessor(boolean isDrained) {
        load(0, 2_000);
        String first = cluster.run(15_000).leader(0).orElseThrow();
        List<String> followers = cluster.members(0).subList(1, 3);
        if (isDrained) {
            cluster.drain(true, first);
        } else {
            cluster.kill(first);
        }

        cluster.until(120_000, _ -> !cluster.members(0).contains(first) && cluster.allWritable());

        assertThat(cluster.run(60_000).leader(0).orElseThrow()).isIn(followers);
    }

    private void load(int partition, long commands) {
        cluster.loads.add(new HealthReport.PartitionLoad(partition, commands, List.of()));
    }

    private List<Optional<String>> leaders() {
        return cluster.loads.stream()
                .map(load -> cluster.leader(load.partition()))
                .toList();
    }
}
