package io.quorate.benchmarks.cluster;

/**
 * The measurement of one failover.
 *
 * @param partition a partition that the killed worker led
 * @param unwritableMillis the time from the kill until a write sent after it was acknowledged
 * @param syncMillis the time from the worker's restart until every partition was fully replicated
 */
public record Outage(int partition, String worker, double unwritableMillis, double syncMillis) {
    public String text() {
        return "partition %d, leader %s killed: writable after %.0f ms; in sync %.1f s after the restart"
                .formatted(partition, worker, unwritableMillis, syncMillis / 1_000);
    }
}
