package io.quorate.core.replica.state;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;

/**
 * A replica as the store and the log had it when the worker started.
 *
 * @param log entries after the applied one; none of them is applied before a commit index covers it
 * @param applied the last position that the store contains
 * @param idempotencyRecords how many idempotency keys and sessions the store contains
 * @param commitIndex a safe lower bound, carried by entries of the replica's own log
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

    /** The last position of the log. */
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
