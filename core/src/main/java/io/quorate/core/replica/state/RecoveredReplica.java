package io.quorate.core.replica.state;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;

/**
 * A replica as recovered from the store and the shared log at startup.
 *
 * @param log entries after {@code applied} wait until a commit index covers them
 * @param applied the last position that the store contains
 * @param idempotencyRecords the number of idempotency keys and sessions in the store
 * @param commitIndex a safe lower bound, taken from the replica's own entries
 */
public record RecoveredReplica(
        int partition,
        int generation,
        long term,
        ReplicaLog log,
        LogPosition applied,
        long logTimeMillis,
        ClockOffset clockOffset,
        int idempotencyRecords,
        long commitIndex) {
    /** Whether the store or the log contains the entry. Everything that was applied is in the store. */
    public boolean holds(LogPosition position) {
        return position.index() < applied.index() || log.matches(position);
    }

    public LogPosition last() {
        return log.last();
    }

    public static RecoveredReplica empty(int partition, int generation, long term) {
        return new RecoveredReplica(
                partition,
                generation,
                term,
                new ReplicaLog(LogPosition.START),
                LogPosition.START,
                0,
                ClockOffset.NONE,
                0,
                0);
    }
}
