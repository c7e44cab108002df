package io.quorate.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.stores.CommandLineCost;
import io.quorate.benchmarks.stores.StoreKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(10)
class ReportTest {
    private final MarkdownReport report = new MarkdownReport(
            SampleMeasurements.FACTS,
            SampleMeasurements.writes(),
            List.of(new FirstMinute(StoreKind.QUORATE, 5, List.of(250.0, 1_000.0))),
            List.of(new CommandLineCost("get KEY", 0.4, 0.6)));

    @Test
    void theReportShowsRatiosThroughputStartupAndCommands() {
        assertThat(report.text())
                .contains("`./quorate bench peers`", "a machine", "- etcd 1.2.3")
                .contains("| `put:64` | throughput | Quorate, any worker | Redis | 2.00 | 1.00–3.00 |")
                .contains("| Cluster | Startup time (s) |\n|---|---|\n| `quorate up` | 5.0 |")
                .contains("| 0–6 s | 6–12 s | Steady state (writes/s) |", "| `quorate up` | 0.25 | 1.00 | 1,000 |")
                .contains("| `put:64` | Redis | 1,000 | 100–1,000 | 1.00 | 2.00 | 3.00 | 100 | 3 |")
                .contains("| `quorate get KEY` | 0.40 | 0.60 |");
    }

    @Test
    void textOutsideTheGeneratedRegionIsPreserved(@TempDir Path directory) throws IOException {
        Path page = directory.resolve("speed.md");
        Files.writeString(page, "# Speed\n\n" + ReportFile.BEGIN + "\nold\n" + ReportFile.END + "\n\nThe end.\n");
        new ReportFile(page).write(report);
        assertThat(page)
                .content()
                .startsWith("# Speed\n\n" + ReportFile.BEGIN + "\nMeasured on 2026-01-02")
                .endsWith(ReportFile.END + "\n\nThe end.\n")
                .doesNotContain("old");
    }

    @Test
    void aPageWithoutARegionGetsOneAtItsEnd() {
        assertThat(ReportFile.replaced("# Speed\n", "new"))
                .isEqualTo("# Speed\n\n" + ReportFile.BEGIN + "\nnew\n" + ReportFile.END + "\n");
    }
}
