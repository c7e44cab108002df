package io.quorate.core.message;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import java.util.List;
import java.util.OptionalLong;

/** The messages of replication, each about one partition in one term. */
public final class Replication {
    private Replication() {}

    /** A request, from a leader to a follower or learner unless the message says otherwise. */
    public sealed interface Request {
        int partition();

        /** The leader's term. */
        long term();

        /** The leader and its disk. */
        Member leader();
    }

    /** The reply to a request, from a follower or learner to its leader unless the message says otherwise. */
    public sealed interface Reply {
        int partition();

        /** The term in which the reply counts. */
        long term();

        /** The replica that replies, and its disk. */
        Member from();
    }

    /**
     * Entries that follow {@code previous}. Without entries it probes the log, or announces the commit index.
     *
     * @param commitIndex the last committed index, possibly beyond these entries
     * @param logTimeMillis the leader's log time when it sent this; empty below feature level 4
     */
    public record Append(
            int partition,
            long term,
            Member leader,
            LogPosition previous,
            long commitIndex,
            List<Entry> entries,
            OptionalLong logTimeMillis)
            implements Request {
        public Append {
            entries = List.copyOf(entries);
        }

        /** An append without the leader's log time. */
        public Append(
                int partition, long term, Member leader, LogPosition previous, long commitIndex, List<Entry> entries) {
            this(partition, term, leader, previous, commitIndex, entries, OptionalLong.empty());
        }
    }

    /** Asks what becomes of the entry at that index, which is sent next. */
    public record Trace(int partition, long term, Member leader, long index) implements Request {}

    /**
     * What became of the entry at that index.
     *
     * @param onDiskNanos the time from its arrival until it was on disk
     * @param appliedNanos the time from its arrival until it was applied
     */
    public record Traced(int partition, long term, Member from, long index, long onDiskNanos, long appliedNanos)
            implements Reply {}

    /** Everything up to {@code index} was confirmed or written by Appends of this term, and is on this disk. */
    public record Appended(int partition, long term, Member from, long index, long appliedIndex) implements Reply {}

    /**
     * The log does not have the previous position. The leader continues after {@code hint}, the last index that may
     * match.
     */
    public record Mismatch(int partition, long term, Member from, long hint) implements Reply {}

    /** The replica's term, {@code term}, is greater than the leader's. */
    public record Deposed(int partition, long term, Member from) implements Reply {}

    /** The worker has no replica of the partition. */
    public record NoReplica(int partition, long term, Member from) implements Reply {}

    /**
     * Asks for a lease. {@code sentNanos} is on the leader's monotonic clock; it comes back with the reply and means
     * nothing to anybody else.
     */
    public record LeaseRequest(int partition, long term, Member leader, long sentNanos) implements Request {}

    /** Promises to answer no fence until the lease has run out, clock drift included. */
    public record LeaseGranted(int partition, long term, Member from, long sentNanos) implements Reply {}

    /**
     * A piece of a snapshot.
     *
     * @param transfer identifies the transfer within the term
     * @param position the log position of the state
     * @param logTimeMillis the log time at that position
     * @param clockOffset the clock offset at that position
     * @param idempotencyRecords how many idempotency keys and sessions are in the state
     * @param sequence the number of the piece, from 0 without gaps
     * @param forced whether the receiver asked for the snapshot to repair itself, and takes it although it holds the
     *     position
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

    /** The pieces up to {@code sequence} have been taken; -1 asks for the transfer from its beginning. */
    public record SnapshotAck(int partition, long term, Member from, long transfer, int sequence) implements Reply {}

    /** Asks the leader to append a checksum entry for a comparison. A follower sends this on its own link. */
    public record ChecksumRequest(int partition, long term, Member leader, long comparison) implements Request {}

    /** The leader's digest for a comparison. */
    public record ChecksumReply(int partition, long term, Member from, long comparison, long index, long digest)
            implements Reply {}

    /**
     * Asks the leader for a snapshot of at least this index, because the replica's state differs or is damaged. A
     * follower sends this on its own link.
     */
    public record RepairRequest(int partition, long term, Member leader, long atLeastIndex) implements Request {}
}
