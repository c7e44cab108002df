package io.quorate.core.port;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;

/**
 * What a store knows of a replica besides its keys. It changes in one step with them.
 *
 * @param partition the replica's partition
 * @param generation how often a snapshot has replaced the state, from 0
 * @param present false if the replica was deleted and only its term is kept
 * @param term the greatest term that was persisted
 * @param applied the last entry that the stored state contains
 * @param logTimeMillis that entry's log time
 * @param clockOffset that entry's clock offset
 * @param idempotencyRecords how many idempotency keys and sessions are in the state
 */
public record ReplicaMeta(
        int partition,
        int generation,
        boolean present,
        long term,
        LogPosition applied,
        long logTimeMillis,
        ClockOffset clockOffset,
        int idempotencyRecords) {
    /** The meta record of a replica without a clock offset. */
    public ReplicaMeta(
            int partition,
            int generation,
            boolean present,
            long term,
            LogPosition applied,
            long logTimeMillis,
            int idempotencyRecords) {
        this(partition, generation, present, term, applied, logTimeMillis, ClockOffset.NONE, idempotencyRecords);
    }

    /** This record with another clock offset. */
    public ReplicaMeta with(ClockOffset offset) {
        return new ReplicaMeta(
                partition, generation, present, term, applied, logTimeMillis, offset, idempotencyRecords);
    }

    /** The meta record of a deleted replica, of which only the term is kept. */
    public static ReplicaMeta dropped(int partition, int generation, long term) {
        return new ReplicaMeta(partition, generation, false, term, LogPosition.START, 0, 0);
    }
}
