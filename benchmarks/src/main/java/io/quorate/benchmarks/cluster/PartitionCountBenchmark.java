package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.report.Idle;
import io.quorate.benchmarks.report.SummaryRow;
import io.quorate.benchmarks.stores.IdleBenchmark;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.StoreKind;
import io.quorate.benchmarks.stores.Workspace;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The cost of idle partitions.
 *
 * @param startSeconds the time until a new cluster serves every key
 * @param idle the CPU use afterwards
 */
public record PartitionCountBenchmark(int partitions, double startSeconds, Idle idle) {
    private static final int WORKERS = 3;
    private static final Duration SETTLING = Duration.ofSeconds(30);
    private static final Duration MEASURED = Duration.ofSeconds(30);

    private static final double MAX_START_SECONDS = 30;
    private static final double MAX_IDLE_PERCENT = 5;

    /**
     * Starts a cluster with this many partitions and measures it while idle.
     *
     * @param flags additional flags for {@code quorate up}
     */
    public static PartitionCountBenchmark measure(Workspace workspace, int partitions, String... flags) {
        String[] all = Stream.concat(Stream.of("--partitions=" + partitions), Stream.of(flags))
                .toArray(String[]::new);
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS, StoreKind.PROCESSES, all)) {
            Idle idle = IdleBenchmark.measure(cluster, SETTLING, MEASURED);
            return new PartitionCountBenchmark(partitions, cluster.startTime().toMillis() / 1e3, idle);
        }
    }

    public String text() {
        return "%,d partitions: ready after %.1f s; %s".formatted(partitions, startSeconds, idle.text());
    }

    /** Returns the CPU use of all processes, including the supervisor, in percent of one core. */
    private double idlePercent() {
        return idle.parts().stream()
                .mapToDouble(Idle.ProcessUsage::percentOfCore)
                .sum();
    }

    public List<SummaryRow> summaryRows() {
        String what = "%,d partitions: ".formatted(partitions);
        return List.of(
                SummaryRow.atMost(what + "startup time", startSeconds, "%.1f s", MAX_START_SECONDS),
                SummaryRow.atMost(what + "idle CPU use", idlePercent(), "%.2f %% of a core", MAX_IDLE_PERCENT));
    }
}
