package io.quorate.benchmarks.mix;

import static io.quorate.benchmarks.stores.Setup.ALWAYS;
import static io.quorate.benchmarks.stores.Setup.DURABLE;
import static io.quorate.benchmarks.stores.Setup.MEMORY;
import static io.quorate.benchmarks.stores.Setup.RELAXED;

import io.quorate.benchmarks.report.Goals;
import io.quorate.benchmarks.report.Summary;
import io.quorate.benchmarks.stores.Setup;
import io.quorate.benchmarks.stores.SyncLatency;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The summary of {@code bench mix}. A store's latency is that of its median round. */
public record MixReport(Mix mix, SyncLatency latency, List<Round> rounds) {
    private static final String HEADER = """
            | Store | p50, ms | p99, ms | p99 of the worst round | Maximum, ms | CPU, cores | Stolen, cores \
            | Written, MB/s | Memory at the end, MiB | Disk, MiB | Errors |
            |---|---|---|---|---|---|---|---|---|---|---|
            """;

    private List<Setup> stores() {
        return rounds.stream().map(Round::store).distinct().toList();
    }

    private List<Round> of(Setup store) {
        return rounds.stream().filter(round -> round.store() == store).toList();
    }

    private Summary warm(Setup store, ToDoubleFunction<Round> figure) {
        return Summary.of(of(store).subList(1, of(store).size()), figure);
    }

    private double mean(Setup store, ToDoubleFunction<Round> figure) {
        return of(store).stream().skip(1).mapToDouble(figure).average().orElseThrow();
    }

    private double ratio(Setup store, Setup reference, ToDoubleFunction<Round> figure) {
        return warm(store, figure).median() / warm(reference, figure).median();
    }

    /** Returns a row for each store, the ratios of Quorate to Valkey, and the goals. Only errors include the warm-up. */
    public String table() {
        String ratios = stores().stream()
                .filter(Setup::isQuorate)
                .flatMap(store ->
                        stores().stream().filter(other -> !other.isQuorate()).map(other -> ratios(store, other)))
                .collect(Collectors.joining());
        return stores().stream().map(this::row).collect(Collectors.joining("\n", HEADER, ratios.isEmpty() ? "" : "\n"))
                + ratios
                + (mix == Mix.SHOP && latency.millis() > 0 ? shopGoals() : "");
    }

    private String row(Setup store) {
        return String.format(
                Locale.ROOT,
                "| %s | %.2f | %.2f | %.1f | %.0f | %.2f | %.2f | %.1f | %,d | %,d | %,d |",
                store.title,
                warm(store, Round::p50Millis).median(),
                warm(store, Round::p99Millis).median(),
                warm(store, Round::p99Millis).max(),
                warm(store, Round::maxMillis).max(),
                mean(store, Round::cores),
                mean(store, Round::stolenCores),
                mean(store, Round::writtenMegabytesPerSecond),
                of(store).getLast().memoryMebibytes(),
                of(store).getLast().diskMebibytes(),
                of(store).stream().mapToInt(Round::errors).sum());
    }

    private String ratios(Setup store, Setup reference) {
        return String.format(
                Locale.ROOT,
                "\n- `%s` has %.2f times the p50 of `%s`, %.2f times its p99, and %.2f times its CPU time.",
                store,
                ratio(store, reference, Round::p50Millis),
                reference,
                ratio(store, reference, Round::p99Millis),
                mean(store, Round::cores) / mean(reference, Round::cores));
    }

    private String shopGoals() {
        Goals goals = new Goals();
        if (stores().contains(DURABLE)) {
            double syncMillis = (double) Mix.SHOP_WRITES * latency.millis();
            goals.atMost(
                    "p50, `durable` / its syncs",
                    warm(DURABLE, Round::p50Millis).median() / syncMillis,
                    1.4);
        }
        if (stores().containsAll(List.of(DURABLE, ALWAYS))) {
            goals.atMost("p50, `durable` / `always`", ratio(DURABLE, ALWAYS, Round::p50Millis), 0.25);
        }
        if (stores().containsAll(List.of(RELAXED, MEMORY))) {
            goals.atMost("p50, `relaxed` / `memory`", ratio(RELAXED, MEMORY, Round::p50Millis), 1.5);
            goals.atMost("p99, `relaxed` / `memory`", ratio(RELAXED, MEMORY, Round::p99Millis), 3);
        }
        return goals.text();
    }
}
