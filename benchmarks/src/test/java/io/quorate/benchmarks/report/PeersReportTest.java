package io.quorate.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.stores.PeersWorkload;
import io.quorate.benchmarks.stores.Setup;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeersReportTest {
    @Test
    void aRatioComparesMediansAndItsRangeComparesRounds() {
        List<PeersReport.Sample> samples = List.of(
                sample(PeersWorkload.PUBLISH, "Quorate", 1, 400, 0),
                sample(PeersWorkload.SET, "Quorate", 1, 1_000, 0),
                sample(PeersWorkload.SET, "Baseline 1", 1, 500, 2),
                sample(PeersWorkload.SET, "Baseline 1", 2, 3_000, 1),
                sample(PeersWorkload.SET, "Quorate", 2, 3_000, 0));

        assertThat(new PeersReport(samples).text().lines())
                .containsSequence(
                        "| `publish` | 3 | Quorate |  | | | 0.50 | 2.00 |  | 0.25 | 5 | 0 |",
                        "| `set` | 3 | Quorate | 2,000 | | | 0.50 | 2.00 | 7.0 | 0.25 | 5 | 0 |",
                        "| `set` | 3 | Baseline 1 | 1,750 | 1.14 | 1.00–2.00 | 0.50 | 2.00 | 7.0 | 0.25 | 5 | 3 |");
    }

    @Test
    void aGoalIsShownIfBothItsStoresHaveRunOnItsNumberOfNodes() {
        List<PeersReport.Sample> samples = List.of(
                sample(PeersWorkload.SET, Setup.WAITAOF.title, 1, 1_000, 0),
                sample(PeersWorkload.SET, Setup.DURABLE.title, 1, 1_900, 0),
                sample(PeersWorkload.BULLMQ, Setup.DURABLE.title, 1, 1_000, 0),
                sample(PeersWorkload.SET_1, Setup.RELAXED.title, 1, 1_000, 0),
                sample(PeersWorkload.SET_1, Setup.MEMORY.title, 1, 1_000, 0));

        assertThat(new PeersReport(samples).text().lines())
                .endsWith("|---|---|---|---|", "| `set`, `durable` / `waitaof` | 1.90 | at least 2.0 | **no** |");
    }

    private static PeersReport.Sample sample(PeersWorkload workload, String store, int round, int rate, int errors) {
        LoadResult.Latency latency = new LoadResult.Latency(500, 900, 2_000, 3_000, 4_000);
        return new PeersReport.Sample(
                workload, 3, store, round, new LoadResult("", 1, rate, rate, errors, 0, latency, ""), 7, 0.25, 5 << 20);
    }
}
