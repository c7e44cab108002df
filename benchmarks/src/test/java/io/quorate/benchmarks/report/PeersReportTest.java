package io.quorate.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.stores.PeersWorkload;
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

        assertThat(new PeersReport("a run", samples).text().lines())
                .containsSequence(
                        "| `publish` | Quorate |  | | | 0.50 | 2.00 |  | 0.25 | 5 | 0 |",
                        "| `set` | Quorate | 2,000 | | | 0.50 | 2.00 | 7.0 | 0.25 | 5 | 0 |",
                        "| `set` | Baseline 1 | 1,750 | 1.14 | 1.00–2.00 | 0.50 | 2.00 | 7.0 | 0.25 | 5 | 3 |");
    }

    private static PeersReport.Sample sample(PeersWorkload workload, String store, int round, int rate, int errors) {
        LoadResult.Latency latency = new LoadResult.Latency(500, 900, 2_000, 3_000, 4_000);
        return new PeersReport.Sample(
                workload, store, round, new LoadResult("", 1, rate, rate, errors, 0, latency, ""), 7, 0.25, 5 << 20);
    }
}
