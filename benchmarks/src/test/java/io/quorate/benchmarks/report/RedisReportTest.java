package io.quorate.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.stores.RedisWorkload;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

class RedisReportTest {
    @Test
    void ratiosCompareTheSameWorkloadInTheSameRound() {
        RunDescription run = new RunDescription(LocalDate.EPOCH, "a machine", List.of(), "a command", 2, 3, 10, 100);
        List<RedisReport.Sample> samples = List.of(
                sample(RedisWorkload.PUBLISH, "Quorate", 1, 400, 0),
                sample(RedisWorkload.SET, "Quorate", 1, 1_000, 0),
                sample(RedisWorkload.SET, "Baseline 1", 1, 500, 2),
                sample(RedisWorkload.SET, "Baseline 1", 2, 3_000, 1),
                sample(RedisWorkload.SET, "Quorate", 2, 3_000, 0));

        assertThat(new RedisReport(run, samples).text().lines())
                .containsSequence(
                        "| `publish` | Quorate |  | | | 0.50 | 2.00 |  | 0 |",
                        "| `set` | Quorate | 2,000 | | | 0.50 | 2.00 | 7.0 | 0 |",
                        "| `set` | Baseline 1 | 1,750 | 1.50 | 1.00–2.00 | 0.50 | 2.00 | 7.0 | 3 |");
    }

    private static RedisReport.Sample sample(RedisWorkload workload, String store, int round, int rate, int errors) {
        LoadResult.Latency latency = new LoadResult.Latency(500, 900, 2_000, 3_000, 4_000);
        return new RedisReport.Sample(
                workload, store, round, new LoadResult("", 1, rate, rate, errors, 0, 0, latency, ""), 7);
    }
}
