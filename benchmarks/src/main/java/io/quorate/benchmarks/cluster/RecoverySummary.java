package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.report.SummaryRow;
import java.util.List;

/** The summary rows of {@code bench recovery}. */
public final class RecoverySummary {
    private static final double MAX_MEDIAN_SECONDS = 1;
    private static final double MAX_SECONDS = 2;
    private static final double MIN_MEGABYTES_PER_SECOND = 30;
    private static final double MAX_SLOWDOWN = 3;

    private RecoverySummary() {}

    /**
     * Summarizes the failovers.
     *
     * @param outages at least one
     */
    public static List<SummaryRow> of(List<Outage> outages) {
        double[] seconds = outages.stream()
                .mapToDouble(outage -> outage.unwritableMillis() / 1_000)
                .sorted()
                .toArray();
        double median = seconds[(seconds.length - 1) / 2];
        String what = "Failover time after `kill -9` of the leader, %s of " + seconds.length;
        return List.of(
                SummaryRow.atMost(what.formatted("median"), median, "%.2f s", MAX_MEDIAN_SECONDS),
                SummaryRow.atMost(what.formatted("longest"), seconds[seconds.length - 1], "%.2f s", MAX_SECONDS));
    }

    /** Summarizes a re-replication. */
    public static List<SummaryRow> of(TransferResult transfer) {
        return List.of(
                SummaryRow.atLeast(
                        "Re-replication of %.0f MiB".formatted(transfer.mebibytes()),
                        transfer.megabytesPerSecond(),
                        "%.0f MB/s",
                        MIN_MEGABYTES_PER_SECOND),
                SummaryRow.atMost(
                        "p99 write latency during re-replication, relative to the baseline",
                        transfer.slowdown(),
                        "%.1f times",
                        MAX_SLOWDOWN));
    }
}
