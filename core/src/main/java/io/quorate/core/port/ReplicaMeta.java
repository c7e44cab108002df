package io.quorate.core.port;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;

/**
 * A replica's metadata in the store, updated atomically with its keys.
 *
 * @param generation how often the state was replaced as a whole, from 0
 * @param present false if the replica was dropped and only its term is retained
 * @param term the highest persisted term
 * @param applied the last entry that the stored state contains
 * @param logTimeMillis that entry's log time
 * @param clockOffset that entry's clock offset
 * @param idempotencyRecords the number of idempotency keys and sessions in the state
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

    /** This record with another clock offset. */
    public ReplicaMeta with(ClockOffset offset) {
        return new ReplicaMeta(
                partition, generation, present, term, applied, logTimeMillis, offset, idempotencyRecords);
    }

    /** Returns the tombstone of a dropped replica, which retains its term. */
    public static ReplicaMeta dropped(int partition, int generation, long term) {
        return new ReplicaMeta(partition, generation, false, term, LogPosition.START, 0, ClockOffset.NONE, 0);
    }
}
