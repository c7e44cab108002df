package io.quorate.benchmarks.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class SweepTest {
    @Test
    void aFirstCallMayTakeFiveTimesAsLongPlus30Milliseconds() {
        String report = FirstCall.report(List.of(
                new FirstCall("within", "large", 79, OptionalDouble.of(10)),
                new FirstCall("module", "small", 20, OptionalDouble.empty()),
                new FirstCall("slow", "small", 36, OptionalDouble.of(1))));

        assertThat(report)
                .containsSubsequence("`slow` | small | **36.0** | 1.0 | 35 |", "| 79.0 | 10.0 | 80 |", "| 20.0 | | |")
                .endsWith("Of 2 first calls that both stores have, 1, in bold, miss their goal.");
    }

    @Test
    void theReportPutsTheWorstFirstAndSparesWalksAndShortCalls() {
        String report = Row.report(List.of(
                new Row("walk", "large", "alone", 1, true, 400, 100),
                new Row("short", "small", "script", 1, false, 8, 1),
                new Row("slow", "small", "alone", 1, false, 1_600, 100)));

        assertThat(report).containsSubsequence("`slow`", "**16.0**", "`short`", "| 8.0 |\n", "`walk`", "| 4.0 |\n");
        assertThat(report).endsWith("mean of 3 ratios is 8.00. 1 rows, in bold, miss their goal.");
    }
}
