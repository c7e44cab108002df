package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.Directive;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests workers with several loops. Every step checks that no process has two replicas of a partition. */
@Tag("background")
class LoopsScenarioTest {
    private static final int PARTITIONS = 8;
    private static final int SEEDS = 12;

    private final TestCluster cluster = TestCluster.of(PARTITIONS, 0, 3, 2);
    private int fewestMembers = 3;

    private void create(int... loops) {
        for (int process = 0; process < loops.length; process++) {
            start("w" + (process + 1), loops[process]);
        }
        until(10_000, cluster::allHealthy);
    }

    /** Starts or restarts a process. */
    private void start(String process, int loops) {
        loopsOf(process).forEach(FakeWorker::stop);
        for (int number = 1; number <= loops; number++) {
            String id = id(process, number);
            (cluster.workers.containsKey(id) ? cluster.worker(id) : cluster.add(id)).loops = loops;
            cluster.restart(id);
            run(200);
        }
    }

    private static String id(String process, int number) {
        return new LoopId(new ProcessId(process), number).toString();
    }

    private List<FakeWorker> loopsOf(String process) {
        return cluster.workers.values().stream()
                .filter(loop -> LoopId.shareProcess(loop.id, process))
                .toList();
    }

    private List<Integer> loads(String process) {
        return loopsOf(process).stream().map(loop -> loop.replicas.size()).toList();
    }

    private boolean isEven(String process) {
        return Collections.max(loads(process)) - Collections.min(loads(process)) <= 1;
    }

    private void kill(String process) {
        loopsOf(process).forEach(loop -> cluster.kill(loop.id));
    }

    private void run(long millis) {
        long end = cluster.now().wallMillis() + millis;
        until(2 * millis, () -> cluster.now().wallMillis() >= end);
    }

    private void until(long withinMillis, BooleanSupplier condition) {
        cluster.until(withinMillis, _ -> {
            cluster.state().partitions().values().forEach(this::check);
            return condition.getAsBoolean();
        });
    }

    private void check(PartitionState partition) {
        List<Member> members = partition.configuration().members();
        fewestMembers = Math.min(fewestMembers, members.size());
        List<String> holders = cluster.workers.values().stream()
                .filter(loop -> loop.replicas.containsKey(partition.partition()) || partition.needs(loop.member()))
                .map(loop -> loop.id)
                .toList();
        if (holders.stream().map(LoopId::processOf).distinct().count() < holders.size()
                || members.stream().map(Member::process).distinct().count() < members.size()) {
            throw new AssertionError("Partition " + partition.partition() + " is on " + holders + cluster.describe());
        }
    }

    private void assertNothingMoves() {
        long version = cluster.state().mapVersion();
        run(20_000);
        assertThat(cluster.state().mapVersion()).as(cluster::describe).isEqualTo(version);
    }

    @Test
    void aNewClusterWaitsForAllLoopsAndSpreadsItsReplicas() {
        create(2, 2, 4);
        assertThat(loads("w1")).containsExactly(4, 4);
        assertThat(loads("w3")).containsExactly(2, 2, 2, 2);
        assertThat(cluster.controller.workersUp()).isEqualTo(3);
    }

    @Test
    void theLoopsOfOneProcessAreNoWriteQuorum() {
        start("w1", 4);
        run(20_000);
        assertThat(cluster.state().partitions()).isEmpty();
    }

    @Test
    void addedLoopsAreFilledThroughASpareWorkerWithFullRedundancy() {
        create(1, 1, 1, 1);
        start("w1", 4);
        until(120_000, () -> isEven("w1"));
        run(40_000);
        assertNothingMoves();
        assertThat(fewestMembers).isEqualTo(3);
    }

    @Test
    void withoutASpareWorkerOnePartitionAtATimeLacksAReplicaAndNotDuringARollingRestart() {
        create(1, 1, 1);
        List<String> all = List.of("w1", "w2", "w3");
        all.forEach(process -> start(process, 2));
        cluster.run(290_000);
        assertThat(loads("w1")).containsExactly(8, 0);
        until(120_000, () -> {
            assertThat(cluster.state().partitions().keySet().stream()
                            .mapToInt(
                                    partition -> 3 - cluster.members(partition).size())
                            .sum())
                    .isLessThan(2);
            return all.stream().allMatch(this::isEven) && cluster.allHealthy();
        });
        run(40_000);
        assertNothingMoves();
    }

    @Test
    void aLoopWhoseFirstHeartbeatsAreLateGetsItsShare() {
        start("w1", 1);
        start("w2", 1);
        run(20_000);
        cluster.add("w3").clockAheadMillis = -2_000;
        start("w3", 2);
        run(1_000);
        cluster.worker("w3").clockAheadMillis = 0;
        run(20_000);
        assertThat(loads("w3")).containsExactly(4, 4);
    }

    @Test
    void noReplicaIsRemovedThatTheWriteQuorumNeeds() {
        create(1, 1, 1);
        cluster.configure(Optional.empty(), Optional.of(3));
        start("w1", 2);
        cluster.run(310_000);
        assertThat(loads("w1")).containsExactly(8, 0);
    }

    @Test
    void aDrainCoversAllLoopsOfAProcessIncludingLaterOnes() {
        create(2, 2, 2, 2);
        cluster.upgraded();
        assertThat(cluster.drain(true, "w1", "w2").orElseThrow()).contains("Only 2 workers");
        assertThat(cluster.drain(true, "w1")).isEmpty();
        start("w1", 3);
        until(60_000, () -> cluster.controller.maintenance().drained().contains("w1"));
        assertThat(cluster.controller.maintenance().drained()).containsExactly("w1", "w1~2", "w1~3");
        kill("w1");
        until(60_000, () -> cluster.state().workers().size() == 6);
        assertThat(fewestMembers).isEqualTo(3);
    }

    @Test
    void drainingALoopNeedsASpareWorker() {
        create(2, 2, 2);
        cluster.upgraded();
        assertThat(cluster.drain(true, "w1~2").orElseThrow()).contains("Add a worker");
        start("w4", 1);
        assertThat(cluster.drain(true, "w1~2", "w2~2", "w3~2")).isEmpty();
        until(60_000, () -> cluster.controller.maintenance().drained().size() == 3);
        assertThat(fewestMembers).isEqualTo(3);
    }

    @Test
    void forgettingAProcessForgetsItsLoops() {
        create(3, 1, 1, 1);
        kill("w1");
        run(15_000);
        assertThat(cluster.forget("w1")).isEmpty();
        assertThat(cluster.state().workers()).containsOnlyKeys("w2", "w3", "w4");
    }

    @Test
    void aWorkerWithANewDiskAndFewerLoopsGetsAllItsReplicasBack() {
        create(4, 1, 1);
        kill("w1");
        loopsOf("w1").forEach(FakeWorker::loseDisk);
        start("w1", 2);
        until(60_000, () -> loads("w1").equals(List.of(4, 4, 0, 0)) && cluster.allHealthy());
    }

    static LongStream seeds() {
        return LongStream.range(0, SEEDS).map(seed -> seed + Long.getLong("quorate.seed", 0));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noProcessEverHasTwoReplicasOfAPartition(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int processes = random.nextInt(3, 6);
        create(random.ints(processes, 1, 4).toArray());
        cluster.upgraded();
        for (int step = 0; step < 10; step++) {
            String process = "w" + random.nextInt(1, processes + 1);
            int loops = loopsOf(process).size();
            cluster.lost = random.nextBoolean() ? Directive.Drop.class::isInstance : _ -> false;
            switch (random.nextInt(6)) {
                case 0 -> cluster.drain(true, id(process, random.nextInt(loops) + 1));
                case 1 -> cluster.configure(Optional.of(random.nextInt(3, 5)), Optional.empty());
                case 2 -> cluster.failOver();
                case 3 -> kill(process);
                case 4 -> cluster.kill(id(process, random.nextInt(loops) + 1));
                default -> start(process, loops + 1);
            }
            run(random.nextInt(100, 9_000));
        }
        cluster.lost = _ -> false;
        cluster.configure(Optional.of(3), Optional.empty());
        for (int process = 1; process <= processes; process++) {
            start("w" + process, loopsOf("w" + process).size());
            cluster.drain(false, "w" + process);
        }
        until(60_000, cluster::allHealthy);
    }
}
