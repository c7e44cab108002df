package io.quorate.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.stores.Subject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class ComparisonTest {
    @Test
    void ratiosAreComputedPerRound() {
        assertThat(ratios(SampleMeasurements.writes())).containsExactly(new Summary(2, 1, 3), new Summary(1, 1, 1));
    }

    @Test
    void aSeriesWithoutACounterpartHasNoRatio() {
        assertThat(ratios(List.of(SampleMeasurements.of(Subject.QUORATE, "put:64", 1, 5))))
                .isEmpty();
        assertThat(Comparison.series(one -> one.subject() == Subject.QUORATE)).isEmpty();
    }

    private static List<Summary> ratios(List<Measurement> measurements) {
        return Comparison.ALL.stream()
                .flatMap(comparison -> comparison.ratio(measurements).stream())
                .toList();
    }

    @Test
    void theMedianOfAnEvenCountIsTheMeanOfTheMiddleTwo() {
        assertThat(Summary.of(List.of(4.0, 1.0, 2.0, 10.0))).isEqualTo(new Summary(3, 1, 10));
        assertThat(new Summary(1_234.5, 1, 2_000).text("%,.0f")).isEqualTo("1,235");
        assertThat(new Summary(1_234.5, 1, 2_000).range("%,.0f")).isEqualTo("1–2,000");
    }

    @Test
    void seriesAreGroupedByWorkload() {
        List<Series> series = Comparison.series(one -> true);
        assertThat(series).doesNotHaveDuplicates();
        long changes = 0;
        for (int i = 1; i < series.size(); i++) {
            changes += series.get(i).load().equals(series.get(i - 1).load()) ? 0 : 1;
        }
        assertThat(changes + 1)
                .isEqualTo(series.stream().map(Series::load).distinct().count());
    }
}
