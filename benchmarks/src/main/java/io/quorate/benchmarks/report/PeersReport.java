package io.quorate.benchmarks.report;

import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.stores.PeersWorkload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats the results of {@code bench peers} as Markdown. */
public record PeersReport(String description, List<Sample> samples) {
    /** The store that every other one is compared with. */
    public static final String THIS_BUILD = "Quorate";

    private static final String HEADINGS =
            "| Workload | Store | Ops/s | Ratio | Ratio by round | p50 (ms) | p99 (ms) | CPU per op (µs) | Client (cores) | Memory (MiB) | Errors |";

    /**
     * One workload on one store in one round.
     *
     * @param cpuMicros the CPU time of all server processes per operation
     * @param clientCores the CPU use of the client
     * @param memoryBytes the servers' memory at the end
     */
    public record Sample(
            PeersWorkload workload,
            String store,
            int round,
            LoadResult result,
            double cpuMicros,
            double clientCores,
            long memoryBytes) {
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

    public PeersReport {
        samples = List.copyOf(samples);
    }

    public String text() {
        var series = samples.stream()
                .collect(Collectors.groupingBy(
                        one -> List.of(one.workload(), one.store()), LinkedHashMap::new, Collectors.toList()));
        return description + "\n\n" + HEADINGS + "\n" + HEADINGS.replaceAll("[^|]+", "---") + "\n"
                + series.values().stream().map(this::row).collect(Collectors.joining())
                + "\nValues are medians of the rounds. A ratio is Quorate's median throughput divided by the row's.";
    }

    private String row(List<Sample> rounds) {
        Sample first = rounds.getFirst();
        Summary rate = Summary.of(rounds, one -> one.result().perSecond());
        double ratio = Summary.of(rounds, one -> ours(one).perSecond()).median() / rate.median();
        Summary byRound =
                Summary.of(rounds, one -> ours(one).perSecond() / one.result().perSecond());
        // The rate of messages is set by the pause between them, so only their latency is a result.
        boolean paced = first.workload() == PeersWorkload.PUBLISH
                || first.workload() == PeersWorkload.BLPOP
                || first.workload() == PeersWorkload.LOCK;
        return String.format(
                Locale.ROOT,
                "| `%s` | %s | %s | %s | %s | %s | %s | %s | %s | %,d |%n",
                first.workload(),
                first.store(),
                paced ? "" : rate.text("%,.0f"),
                first.store().equals(THIS_BUILD)
                        ? "|"
                        : String.format(Locale.ROOT, "%.2f | %s", ratio, byRound.range("%.2f")),
                Summary.of(rounds, one -> one.result().latency().p50() / 1_000).text("%.2f"),
                Summary.of(rounds, one -> one.result().latency().p99() / 1_000).text("%.2f"),
                paced ? "" : Summary.of(rounds, Sample::cpuMicros).text("%.1f"),
                Summary.of(rounds, Sample::clientCores).text("%.2f"),
                Summary.of(rounds, one -> one.memoryBytes() / (double) (1 << 20))
                        .text("%,.0f"),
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
}
