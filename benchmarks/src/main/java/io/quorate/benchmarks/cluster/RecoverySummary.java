package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.report.SummaryRow;
import java.util.List;

/** The summary rows of {@code bench recovery}. */
public final class RecoverySummary {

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
                new SummaryRow(what.formatted("median"), median, "%.2f s"),
                new SummaryRow(what.formatted("longest"), seconds[seconds.length - 1], "%.2f s"));
    }

    /** Summarizes a re-replication. */
    public static List<SummaryRow> of(TransferResult transfer) {
        return List.of(
                new SummaryRow(
                        "Re-replication of %.0f MiB".formatted(transfer.mebibytes()),
                        transfer.megabytesPerSecond(),
                        "%.0f MB/s"),
                new SummaryRow(
                        "p99 write latency during re-replication, relative to the baseline",
                        transfer.slowdown(),
                        "%.1f times"));
    }
}
