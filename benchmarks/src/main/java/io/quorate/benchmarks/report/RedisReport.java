package io.quorate.benchmarks.report;

import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.stores.RedisWorkload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Formats the results of {@code bench redis} as Markdown. */
public record RedisReport(RunDescription description, List<Sample> samples) {
    /** The store that every other one is compared with. */
    public static final String THIS_BUILD = "Quorate";

    /**
     * One workload on one store in one round.
     *
     * @param cpuMicros the CPU time of all server processes per operation
     */
    public record Sample(RedisWorkload workload, String store, int round, LoadResult result, double cpuMicros) {
        public String text() {
            return String.format(
                    Locale.ROOT,
                    "%d  %-13s  %-29s  %s   %.1f µs CPU",
                    round,
                    workload,
                    store,
                    result.text(),
                    cpuMicros);
        }
    }

    public RedisReport {
        samples = List.copyOf(samples);
    }

    public String text() {
        var series = samples.stream()
                .collect(Collectors.groupingBy(
                        one -> List.of(one.workload(), one.store()), LinkedHashMap::new, Collectors.toList()));
        return MarkdownReport.head(description)
                + MarkdownReport.table(
                        "| Workload | Store | Ops/s | Ratio | Range of the ratio | p50 (ms) | p99 (ms) | CPU per op (µs) | Errors |",
                        series.values().stream().map(this::row))
                + "The stores take turns within each round. A ratio is Quorate's throughput divided by that of the"
                + " row's store in the same round. Errors do not count as operations. Connections are assigned to the"
                + " workers in turn, regardless of which one leads a partition.\n\n"
                + samples.stream()
                        .map(Sample::workload)
                        .distinct()
                        .map(workload -> "- `%s`: %s".formatted(workload, workload.description()))
                        .collect(Collectors.joining("\n"));
    }

    private String row(List<Sample> rounds) {
        Sample first = rounds.getFirst();
        Summary ratio =
                summary(rounds, one -> ours(one).perSecond() / one.result().perSecond());
        // The rate of messages is set by the pause between them, so only their latency is a result.
        boolean paced = first.workload() == RedisWorkload.PUBLISH
                || first.workload() == RedisWorkload.BLPOP
                || first.workload() == RedisWorkload.LOCK;
        return String.format(
                Locale.ROOT,
                "| `%s` | %s | %s | %s | %s | %s | %s | %,d |%n",
                first.workload(),
                first.store(),
                paced ? "" : summary(rounds, one -> one.result().perSecond()).text("%,.0f"),
                first.store().equals(THIS_BUILD) ? "|" : ratio.text("%.2f") + " | " + ratio.range("%.2f"),
                summary(rounds, one -> one.result().latency().p50() / 1_000).text("%.2f"),
                summary(rounds, one -> one.result().latency().p99() / 1_000).text("%.2f"),
                paced ? "" : summary(rounds, Sample::cpuMicros).text("%.1f"),
                rounds.stream().mapToLong(one -> one.result().refused()).sum());
    }

    /** Returns this build's result for the same workload and round. */
    private LoadResult ours(Sample theirs) {
        return samples.stream()
                .filter(one -> one.store().equals(THIS_BUILD)
                        && one.workload() == theirs.workload()
                        && one.round() == theirs.round())
                .findFirst()
                .orElseThrow()
                .result();
    }

    private static Summary summary(List<Sample> rounds, ToDoubleFunction<Sample> metric) {
        return Summary.of(rounds.stream().map(metric::applyAsDouble).toList());
    }
}
