package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Coverage.RareEvent;
import io.quorate.simulation.cluster.Coverage.Step;
import io.quorate.simulation.cluster.CoverageTable;
import io.quorate.simulation.cluster.FaultKind;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.SimulatedCluster;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs many seeds, and checks that together they cover every fault kind, protocol step, rare event and pair of features. */
class SimulationTest {
    private static final int SEEDS = BugSearch.CONTROLLED_SEEDS;

    /** A few of {@link #SEEDS}, which together have every feature. */
    private static final List<Long> QUICK_SEEDS = List.of(10L, 5L, 3L, 14L);

    /** A fault hits a disk that is behind in fewer than one seed of a hundred, such as this one. */
    private static final long DISK_BEHIND_SEED = 510;

    private static final int GROWTH_SEEDS = 40;

    @Test
    void everyInvariantHolds() throws InterruptedException, ExecutionException {
        run(QUICK_SEEDS, false);
    }

    private static List<Long> firstSeeds(int count) {
        return LongStream.rangeClosed(1, count).boxed().toList();
    }

    /** Asserts that the seeds violate no invariant, and returns their coverage. */
    private static Coverage run(List<Long> seeds, boolean growth) throws InterruptedException, ExecutionException {
        List<Future<SeedRun.Report>> runs = new ArrayList<>();
        Coverage covered = new Coverage();
        SoftAssertions softly = new SoftAssertions();
        try (ExecutorService pool =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            for (long seed : seeds) {
                SeedRun run = new SeedRun(
                        seed,
                        growth ? BugSearch.GROWTH_MILLIS : BugSearch.FAULTY_MILLIS,
                        Optional.empty(),
                        Optional.empty(),
                        growth);
                runs.add(pool.submit(() -> run.run()));
            }
            for (int i = 0; i < seeds.size(); i++) {
                long seed = seeds.get(i);
                SeedRun.Report report = runs.get(i).get();
                covered.add(report.coverage());
                softly.assertThat(report.failure())
                        .as(
                                "seed %d: repeat it with 'quorate simulate --seed %d%s'",
                                seed, seed, growth ? " --growth" : "")
                        .isEmpty();
                softly.assertThat(report.operations())
                        .as("operations of seed %d", seed)
                        .isGreaterThanOrEqualTo(growth ? 300 : 500);
                softly.assertThat(report.faults())
                        .as("faults of seed %d", seed)
                        .isGreaterThanOrEqualTo(growth ? 0 : 20);
            }
        }
        softly.assertAll();
        return covered;
    }

    @Test
    @Tag("background")
    void everyInvariantHoldsAndEveryStepIsHit() throws InterruptedException, ExecutionException {
        List<Long> seeds = new ArrayList<>(firstSeeds(SEEDS));
        seeds.add(DISK_BEHIND_SEED);
        Coverage covered = run(seeds, false);
        assertThat(FaultKind.values()).allMatch(kind -> covered.injected(kind) > 0);
        assertThat(Arrays.stream(Step.values()).filter(step -> covered.hits(step) == 0))
                .as("protocol steps that no fault hit")
                .isEmpty();
        assertThat(Arrays.stream(RareEvent.values()).filter(rareEvent -> covered.count(rareEvent) == 0))
                .as("rare events that never occurred")
                .isEmpty();
        CoverageTable.pairs(covered).forEach(System.out::println);
        for (Feature feature : Feature.values()) {
            assertThat(Arrays.stream(Feature.values()).filter(other -> covered.runsWith(feature, other) == 0))
                    .as("features that no run combined with %s", feature)
                    .isEmpty();
        }
    }

    @Test
    @Tag("background")
    void aClusterGrowsThroughCrashesAtEveryStep() throws InterruptedException, ExecutionException {
        Coverage covered = run(firstSeeds(GROWTH_SEEDS), true);

        assertThat(Coverage.GrowthStep.values())
                .allMatch(step -> covered.count(new Coverage.Crash(step, true)) > 0, "a crash of the active node")
                .allMatch(step -> covered.count(new Coverage.Crash(step, false)) > 0, "a crash of another node");
        assertThat(Coverage.GrowthEvent.values()).allMatch(event -> covered.count(event) > 0);
    }

    @Test
    void theQuickSeedsHaveEveryFeature() {
        assertThat(QUICK_SEEDS.stream().map(Feature::of).flatMap(List::stream)).contains(Feature.values());
    }

    @Test
    void everyClusterIsLargeEnough() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(SimulatedCluster.Topology.of(seed).workers()).isGreaterThanOrEqualTo(4);
        }
    }

    @Test
    @Tag("background")
    void aSeedAlwaysGivesTheSameRunAndSeedsDiffer() {
        List<String> hashes = new ArrayList<>();
        for (long seed = 0; seed < 6; seed++) {
            SeedRun run = new SeedRun(seed, 20_000, Optional.empty());
            hashes.add(run.run().traceHash());
            assertThat(run.run().traceHash()).isEqualTo(hashes.getLast());
        }
        assertThat(hashes).doesNotHaveDuplicates();
    }
}
