package io.quorate.core.worker;

/**
 * What all replicas of a worker add up to.
 *
 * @param replicas how many the worker holds
 * @param led how many of them lead
 * @param tableBytes memory tables and read caches
 * @param unflushedBytes memory tables that the store does not have yet
 * @param logBytes entries in memory
 * @param uncommittedBytes entries that wait for the quorum of a leader on this worker
 * @param idempotencyRecords how many idempotency keys and sessions there are
 * @param awaitsClearing whether the store has partitions whose keys were all removed; a checkpoint frees their space
 */
public record ReplicaTotals(
        int replicas,
        int led,
        long tableBytes,
        long unflushedBytes,
        long logBytes,
        long uncommittedBytes,
        long idempotencyRecords,
        boolean awaitsClearing) {
    /** The holdings of a worker without replicas. */
    public static final ReplicaTotals NONE = new ReplicaTotals(0, 0, 0, 0, 0, 0, 0, false);
}
