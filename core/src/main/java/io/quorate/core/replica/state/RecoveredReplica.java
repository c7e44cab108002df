package io.quorate.core.replica.state;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.port.ReplicaMeta;

/**
 * A replica as recovered from the store and the shared log at startup.
 *
 * @param state what the store contains, with the highest term of the store and the log
 * @param log entries after the applied position wait until a commit index covers them
 * @param commitIndex a safe lower bound, taken from the replica's own entries
 */
public record RecoveredReplica(ReplicaMeta state, ReplicaLog log, long commitIndex) {
    /** Whether the store or the log contains the entry. Everything that was applied is in the store. */
    public boolean holds(LogPosition position) {
        return position.index() < state.applied().index() || log.matches(position);
    }

    public int partition() {
        return state.partition();
    }

    public LogPosition last() {
        return log.last();
    }

    public static RecoveredReplica empty(int partition, int generation, long term) {
        var state = new ReplicaMeta(partition, generation, true, term, LogPosition.START, 0, ClockOffset.NONE, 0);
        return new RecoveredReplica(state, new ReplicaLog(LogPosition.START), 0);
    }
}
