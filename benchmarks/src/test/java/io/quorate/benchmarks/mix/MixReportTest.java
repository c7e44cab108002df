package io.quorate.benchmarks.mix;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MixReportTest {
    private final MixReport report = new MixReport(
            List.of(minute(1, 50_000, 2), minute(2, 1_000, 0), minute(3, 100, 0), minute(4, 1, 0), minute(5, 10, 1)));

    private static Minute minute(int number, double p99Millis, int errors) {
        return new Minute(
                "Quorate", number, 0.5, p99Millis, 2 * p99Millis, number, 0.25, 10, 100L * number, 7, errors, "");
    }

    private static Stream<Minute> valkey(double... p99Millis) {
        return IntStream.range(0, p99Millis.length)
                .mapToObj(index -> new Minute("Valkey", index + 1, 0.1, p99Millis[index], 500, 2, 0, 40, 1, 1, 0, ""));
    }

    @Test
    void theSummaryOmitsTheWarmUpExceptForItsErrors() {
        assertThat(report.table()).endsWith("| Quorate | 10.0 | 100.0 | 200 | 4.00 | 0.25 | 10.0 | 500 | 7 | 3 |");
    }

    @Test
    void theMedianOfAnEvenNumberOfMinutesIsBetweenTheMiddleTwo() {
        assertThat(new MixReport(valkey(1, 1, 2, 100).toList()).table()).contains("| Valkey | 51.0 | 100.0 |");
    }

    @Test
    void twoStoresAreComparedByRatios() {
        var both = new MixReport(
                Stream.concat(valkey(1, 1, 4, 4, 4), report.minutes().stream()).toList());

        assertThat(both.table())
                .endsWith("\n\nQuorate has 2.50 times Valkey's p99, 2.00 times its CPU time,"
                        + " and 0.25 times its bytes written.");
    }
}
