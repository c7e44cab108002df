package io.quorate.core.message;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The state of a replica, as reported in a heartbeat.
 *
 * @param established whether the replica is the leader and has committed its term's barrier
 * @param last the end of its log
 * @param termEnds the last entries of the terms before that of {@code last}, from the commit index on; may be incomplete
 * @param sizeBytes the estimated size in the store, including unflushed data
 * @param damaged whether part of its state is unreadable and must be replaced by the leader's
 * @param verified whether all of its stored state was readable in this term; checked only before the write quorum becomes 1
 * @param peers a leader's view of the other replicas; empty for other roles
 */
public record PartitionReport(
        int partition,
        long term,
        Role role,
        boolean established,
        LogPosition last,
        List<LogPosition> termEnds,
        long commitIndex,
        long appliedIndex,
        long sizeBytes,
        boolean damaged,
        boolean verified,
        List<PeerProgress> peers) {
    public PartitionReport {
        termEnds = List.copyOf(termEnds);
        peers = List.copyOf(peers);
    }

    /** Whether both logs are known to be equal up to the index, because they have entries of one term at or after it. */
    public boolean agreesWith(PartitionReport other, long index) {
        return !Collections.disjoint(termsFrom(index), other.termsFrom(index));
    }

    private List<Long> termsFrom(long index) {
        return Stream.concat(termEnds.stream(), Stream.of(last))
                .filter(end -> end.index() >= index)
                .map(LogPosition::term)
                .toList();
    }

    public enum Role {
        LEADER,
        FOLLOWER,
        /** The replica is fenced, or has received nothing from a leader of its term. */
        FENCED
    }

    /**
     * A leader's view of another replica.
     *
     * @param matchIndex the last durable index that the replica acknowledged in this term; -1 before the first
     * @param learner whether it is a learner, which counts toward no quorum
     * @param snapshotPercent the progress of a snapshot transfer, 0 to 100; -1 if there is none
     * @param close whether it is caught up enough to become a member without delaying writes
     */
    public record PeerProgress(Member member, long matchIndex, boolean learner, int snapshotPercent, boolean close) {
        /** The component keeps its name because it is a JSON member. */
        public boolean hasCaughtUp() {
            return close;
        }
    }
}
