package io.quorate.benchmarks.mix;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MixReportTest {
    private final MixReport report = new MixReport(
            List.of(minute(1, 50_000, 2), minute(2, 1_000, 0), minute(3, 100, 0), minute(4, 1, 0), minute(5, 10, 1)));

    private static Minute minute(int number, double p99Millis, int errors) {
        return new Minute(
                "Quorate", number, 0.5, p99Millis, 2 * p99Millis, number, 0, 10, 100L * number, 7, errors, "");
    }

    @Test
    void theSummaryOmitsTheWarmUpExceptForItsErrors() {
        assertThat(report.table()).endsWith("| Quorate | 10.0 | 100.0 | 200 | 4.00 | 10.0 | 500 | 7 | 3 |");
    }

    @Test
    void thePlotHasEveryMinuteOnALogarithmicScale() {
        assertThat(report.plot()).contains("points=\"70,30 220,90 370,150 520,270 670,210\"");
    }
}
