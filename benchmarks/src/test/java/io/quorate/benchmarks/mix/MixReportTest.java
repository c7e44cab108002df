package io.quorate.benchmarks.mix;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.stores.Setup;
import io.quorate.benchmarks.stores.SyncLatency;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MixReportTest {
    /** Returns a warm-up with an error, and rounds whose p50 is a tenth of their p99. */
    private static Stream<Round> rounds(Setup store, double cores, double... p99Millis) {
        return IntStream.rangeClosed(0, p99Millis.length).mapToObj(number -> {
            double p99 = number == 0 ? 50_000 : p99Millis[number - 1];
            return new Round(
                    store, number, p99 / 10, p99, 2 * p99, cores, 0.25, 10, 100L * number, 7, number == 0 ? 1 : 0, "");
        });
    }

    private static String table(Mix mix, int syncMillis, List<Stream<Round>> stores) {
        return new MixReport(
                        mix,
                        new SyncLatency(syncMillis, false),
                        stores.stream().flatMap(each -> each).toList())
                .table();
    }

    @Test
    void theSummaryOmitsTheWarmUpExceptForItsErrors() {
        assertThat(table(Mix.SESSIONS, 0, List.of(rounds(Setup.DURABLE, 4, 100, 1, 10))))
                .endsWith("| Quorate | 1.00 | 10.00 | 100.0 | 200 | 4.00 | 0.25 | 10.0 | 300 | 7 | 1 |");
    }

    @Test
    void theMedianOfAnEvenNumberOfRoundsIsBetweenTheMiddleTwo() {
        assertThat(table(Mix.SESSIONS, 0, List.of(rounds(Setup.ALWAYS, 1, 2, 100))))
                .contains("| Valkey, always | 5.10 | 51.00 | 100.0 |");
    }

    @Test
    void quorateIsComparedWithValkeyByRatios() {
        assertThat(table(Mix.SHOP, 0, List.of(rounds(Setup.ALWAYS, 2, 4), rounds(Setup.DURABLE, 4, 10))))
                .endsWith("|\n\n- `durable` has 2.50 times the p50 of `always`, 2.50 times its p99,"
                        + " and 2.00 times its CPU time.");
    }

    @Test
    void theShopOnASlowDiskHasGoals() {
        List<Stream<Round>> stores = List.of(
                rounds(Setup.MEMORY, 1, 10),
                rounds(Setup.ALWAYS, 1, 300),
                rounds(Setup.DURABLE, 1, 78),
                rounds(Setup.RELAXED, 1, 20));

        assertThat(table(Mix.SHOP, 3, stores).lines())
                .endsWith(
                        "| p50, `durable` / its syncs | 1.30 | at most 1.4 | yes |",
                        "| p50, `durable` / `always` | 0.26 | at most 0.25 | **no** |",
                        "| p50, `relaxed` / `memory` | 2.00 | at most 1.5 | **no** |",
                        "| p99, `relaxed` / `memory` | 2.00 | at most 3.0 | yes |");
    }
}
