package io.quorate.benchmarks.cluster;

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
    public static String summary(List<Outage> outages) {
        double[] seconds = outages.stream()
                .mapToDouble(outage -> outage.unwritableMillis / 1_000)
                .sorted()
                .toArray();
        return "Failover time after %d kills of a leader: median %.2f s, longest %.2f s"
                .formatted(seconds.length, seconds[(seconds.length - 1) / 2], seconds[seconds.length - 1]);
    }

    public String text() {
        return "partition %d, leader %s killed: writable after %.0f ms; in sync %.1f s after the restart"
                .formatted(partition, worker, unwritableMillis, syncMillis / 1_000);
    }
}
