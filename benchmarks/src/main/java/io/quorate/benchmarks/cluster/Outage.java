package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.report.SummaryRow;
import java.util.List;

/**
 * The measurement of one failover.
 *
 * @param partition a partition that the killed worker led
 * @param unwritableMillis the time from the kill until a write sent after it was acknowledged
 * @param syncMillis the time from the worker's restart until every partition was fully replicated
 */
public record Outage(int partition, String worker, double unwritableMillis, double syncMillis) {
    /** @param outages at least one */
    public static List<SummaryRow> summary(List<Outage> outages) {
        double[] seconds = outages.stream()
                .mapToDouble(outage -> outage.unwritableMillis / 1_000)
                .sorted()
                .toArray();
        String what = "Failover time after `kill -9` of the leader, %s of " + seconds.length;
        return List.of(
                new SummaryRow(what.formatted("median"), seconds[(seconds.length - 1) / 2], "%.2f s"),
                new SummaryRow(what.formatted("longest"), seconds[seconds.length - 1], "%.2f s"));
    }

    public String text() {
        return "partition %d, leader %s killed: writable after %.0f ms; in sync %.1f s after the restart"
                .formatted(partition, worker, unwritableMillis, syncMillis / 1_000);
    }
}
