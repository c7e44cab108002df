package io.quorate.core.worker;

/**
 * Totals over all replicas of a worker.
 *
 * @param led the number of leaders
 * @param storedBytes the estimated size of all replicas
 * @param ledBytes the same for the leaders
 * @param tableBytes memtables and read caches
 * @param unflushedBytes memtables that have not been flushed
 * @param logBytes entries in memory
 * @param uncommittedBytes uncommitted entries of this worker's leaders
 * @param idempotencyRecords idempotency keys and sessions
 * @param abortedSnapshots snapshots since startup that the writes to their partition have outrun
 * @param throttledWrites writes since startup whose response was delayed, because a store was behind
 * @param backlogPercent how far the store is behind: 0 while it keeps up, and 100 when writes have to stop
 * @param awaitsClearing whether a cleared partition has not been flushed; a checkpoint frees its space
 * @param awaitsDrop the same for the pages of a removed collection, or for many deleted keys
 */
public record ReplicaTotals(
        int replicas,
        int led,
        long storedBytes,
        long ledBytes,
        long tableBytes,
        long unflushedBytes,
        long logBytes,
        long uncommittedBytes,
        long idempotencyRecords,
        long abortedSnapshots,
        long throttledWrites,
        int backlogPercent,
        boolean awaitsClearing,
        boolean awaitsDrop) {
    public static final ReplicaTotals NONE = new ReplicaTotals(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, false, false);
}
