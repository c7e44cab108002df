package io.quorate.benchmarks.report;

import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.stores.PeersWorkload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats the results of {@code bench peers} as Markdown. */
public record PeersReport(List<Sample> samples) {
    private static final String HEADINGS =
            "| Workload | Nodes | Store | Ops/s | Ratio | Ratio by round | p50 (ms) | p99 (ms) | CPU per op (µs) | Client (cores) | Memory (MiB) | Errors |";

    /**
     * One workload on one store in one round.
     *
     * @param cpuMicros the CPU time of all server processes per operation
     * @param clientCores the CPU use of the client
     * @param memoryBytes the servers' memory at the end
     */
    public record Sample(
            PeersWorkload workload,
            int nodes,
            String store,
            int round,
            LoadResult result,
            double cpuMicros,
            double clientCores,
            long memoryBytes) {
        public String text() {
            return String.format(
                    Locale.ROOT,
                    "%d  %-13s  %-22s  %s   %.1f µs CPU",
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
        return HEADINGS + "\n" + HEADINGS.replaceAll("[^|]+", "---") + "\n"
                + series.values().stream().map(this::row).collect(Collectors.joining())
                + "\nValues are medians of the rounds. A ratio is the rate of the workload's first store divided by the row's."
                + goals();
    }

    private String goals() {
        Goals goals = new Goals();
        for (PeersWorkload workload : PeersWorkload.values()) {
            for (PeersWorkload.Goal goal : workload.goals()) {
                List<Sample> ours = rounds(workload, goal.store().title);
                List<Sample> theirs = rounds(workload, goal.reference().title);
                if (!ours.isEmpty() && !theirs.isEmpty() && ours.getFirst().nodes() == workload.nodes) {
                    goals.atLeast(
                            "`%s`, `%s` / `%s`".formatted(workload, goal.store(), goal.reference()),
                            rate(ours).median() / rate(theirs).median(),
                            goal.ratio());
                }
            }
        }
        return goals.text();
    }

    private List<Sample> rounds(PeersWorkload workload, String store) {
        return samples.stream()
                .filter(one -> one.workload() == workload && one.store().equals(store))
                .toList();
    }

    private static Summary rate(List<Sample> rounds) {
        return Summary.of(rounds, one -> one.result().perSecond());
    }

    private String row(List<Sample> rounds) {
        Sample first = rounds.getFirst();
        String subject = samples.stream()
                .filter(one -> one.workload() == first.workload())
                .findFirst()
                .orElseThrow()
                .store();
        List<Sample> ours = rounds(first.workload(), subject);
        Summary rate = rate(rounds);
        double ratio = rate(ours).median() / rate.median();
        Summary byRound = Summary.of(
                rounds,
                one -> ours.get(one.round() - 1).result().perSecond()
                        / one.result().perSecond());
        // The rate of messages is set by the pause between them, so only their latency is a result.
        boolean paced = first.workload() == PeersWorkload.PUBLISH
                || first.workload() == PeersWorkload.BLPOP
                || first.workload() == PeersWorkload.LOCK;
        return String.format(
                Locale.ROOT,
                "| `%s` | %d | %s | %s | %s | %s | %s | %s | %s | %s | %,d |%n",
                first.workload(),
                first.nodes(),
                first.store(),
                paced ? "" : rate.text("%,.0f"),
                rounds.equals(ours) ? "|" : String.format(Locale.ROOT, "%.2f | %s", ratio, byRound.range("%.2f")),
                Summary.of(rounds, one -> one.result().latency().p50() / 1_000).text("%.2f"),
                Summary.of(rounds, one -> one.result().latency().p99() / 1_000).text("%.2f"),
                paced ? "" : Summary.of(rounds, Sample::cpuMicros).text("%.1f"),
                Summary.of(rounds, Sample::clientCores).text("%.2f"),
                Summary.of(rounds, one -> one.memoryBytes() / (double) (1 << 20))
                        .text("%,.0f"),
                rounds.stream().mapToLong(one -> one.result().refused()).sum());
    }
}
