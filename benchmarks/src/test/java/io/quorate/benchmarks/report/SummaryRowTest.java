package io.quorate.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SummaryRowTest {
    @Test
    void theTableShowsMeasuredValues() {
        String table = SummaryRow.table(
                List.of(new SummaryRow("time", 1.26, "%.1f s"), new SummaryRow("speed", 45, "%.0f MB/s")));
        assertThat(table.lines())
                .containsExactly("| Measurement | Result |", "|---|---|", "| time | 1.3 s |", "| speed | 45 MB/s |");
    }
}
