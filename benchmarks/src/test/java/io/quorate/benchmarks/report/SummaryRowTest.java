package io.quorate.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SummaryRowTest {
    @Test
    void theTableShowsMeasuredValuesWithoutThresholds() {
        String table = SummaryRow.table(List.of(
                SummaryRow.atMost("time", 1.26, "%.1f s", 1), SummaryRow.atLeast("speed", 45, "%.0f MB/s", 30)));
        assertThat(table.lines())
                .containsExactly("| Measurement | Result |", "|---|---|", "| time | 1.3 s |", "| speed | 45 MB/s |");
    }
}
