package io.quorate.core.message;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import java.util.List;

/** The messages of the replication protocol. Each concerns one partition in one term. */
public final class Replication {
    private Replication() {}

    /** A request from a leader to a follower or learner, unless noted otherwise. */
    public sealed interface Request {
        int partition();

        /** The leader's term. */
        long term();

        Member leader();
    }

    /** A reply from a follower or learner to its leader, unless noted otherwise. */
    public sealed interface Reply {
        int partition();

        /** The term for which the reply is valid. */
        long term();

        Member from();
    }

    /**
     * Entries that follow {@code previous}, like Raft's AppendEntries. An empty append probes the log or announces the
     * commit index.
     *
     * @param commitIndex the leader's commit index, possibly beyond these entries
     * @param logTimeMillis the leader's log time at sending
     */
    public record Append(
            int partition,
            long term,
            Member leader,
            LogPosition previous,
            long commitIndex,
            List<Entry> entries,
            long logTimeMillis)
            implements Request {
        public Append {
            entries = List.copyOf(entries);
        }
    }

    /** Requests timings for the entry at {@code index}, which is sent next. */
    public record Trace(int partition, long term, Member leader, long index) implements Request {}

    /** The time from the arrival of a traced entry until it was durable, and until it was applied. */
    public record Traced(int partition, long term, Member from, long index, long onDiskNanos, long appliedNanos)
            implements Reply {}

    /** The log matches the leader's up to {@code index}, as established by appends of this term, and is durable. */
    public record Appended(int partition, long term, Member from, long index, long appliedIndex) implements Reply {}

    /** Like {@link Appended}, for entries that are not synced yet. Only partitions with a relaxed database have it. */
    public record Written(int partition, long term, Member from, long index) implements Reply {}

    /** How far the follower's store is behind. It precedes each acknowledgement, until it has been 0 once. */
    public record Backlog(int partition, long term, Member from, int percent) implements Reply {}

    /** The log does not contain {@code previous}. The leader resumes after {@code hint}, the last possible match. */
    public record Mismatch(int partition, long term, Member from, long hint) implements Reply {}

    /** The replica's term, {@code term}, is higher than the leader's. */
    public record Deposed(int partition, long term, Member from) implements Reply {}

    /** The worker has no replica of the partition. */
    public record NoReplica(int partition, long term, Member from) implements Reply {}

    /** Requests a lease. {@code sentNanos} is a reading of the leader's monotonic clock, which the reply echoes. */
    public record LeaseRequest(int partition, long term, Member leader, long sentNanos) implements Request {}

    /** Promises not to reply to a fence until the lease has expired, allowing for clock drift. */
    public record LeaseGranted(int partition, long term, Member from, long sentNanos) implements Reply {}

    /**
     * One chunk of a snapshot.
     *
     * @param transfer identifies the transfer within the term
     * @param position the log position of the snapshot
     * @param logTimeMillis the log time at that position
     * @param clockOffset the clock offset at that position
     * @param idempotencyRecords the number of idempotency keys and sessions in the snapshot
     * @param sequence the chunk number, from 0 without gaps
     * @param forced whether the receiver requested the snapshot as a repair, and installs it even if it is up to date
     */
    public record SnapshotChunk(
            int partition,
            long term,
            Member leader,
            long transfer,
            LogPosition position,
            long logTimeMillis,
            ClockOffset clockOffset,
            int idempotencyRecords,
            int sequence,
            boolean last,
            boolean forced,
            Bytes data)
            implements Request {}

    /** Acknowledges the chunks up to {@code sequence}; -1 requests a restart of the transfer. */
    public record SnapshotAck(int partition, long term, Member from, long transfer, int sequence) implements Reply {}

    /** Follower → leader, on the follower's own connection: append a checksum entry for a consistency check. */
    public record ChecksumRequest(int partition, long term, Member leader, long comparison) implements Request {}

    /** Leader → follower: the leader's digest for a consistency check. */
    public record ChecksumReply(int partition, long term, Member from, long comparison, long index, long digest)
            implements Reply {}

    /**
     * Follower → leader, on the follower's own connection: send a snapshot at or after this index, because the
     * follower's state has diverged or is corrupt.
     */
    public record RepairRequest(int partition, long term, Member leader, long atLeastIndex) implements Request {}
}
