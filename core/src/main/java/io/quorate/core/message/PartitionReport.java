package io.quorate.core.message;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import java.util.List;

/**
 * The state of a replica, as its worker reports it with a heartbeat.
 *
 * @param role its present role
 * @param established whether it leads and has committed its term's barrier
 * @param last the end of its log
 * @param commitIndex the last index that it knows to be committed
 * @param appliedIndex the last index that it has applied
 * @param sizeBytes estimate of the bytes in the store and on their way there
 * @param damaged whether part of its state does not read back and waits to be replaced by the leader's
 * @param peers what a leader knows of the other replicas; empty for other roles
 */
public record PartitionReport(
        int partition,
        long term,
        Role role,
        boolean established,
        LogPosition last,
        long commitIndex,
        long appliedIndex,
        long sizeBytes,
        boolean damaged,
        List<PeerProgress> peers) {
    public PartitionReport {
        peers = List.copyOf(peers);
    }

    /** The role of a replica. */
    public enum Role {
        /** The replica leads its term. */
        LEADER,
        /** The replica follows the leader of its term. */
        FOLLOWER,
        /** The replica is fenced, or has not heard from a leader of its term. */
        FENCED
    }

    /**
     * What a leader knows of one other replica.
     *
     * @param member the other replica
     * @param matchIndex the last index on its disk, as acknowledged in this term; -1 before the first acknowledgement
     * @param learner whether it is a learner, which counts nowhere yet
     * @param snapshotPercent progress of a snapshot transfer, 0 to 100; -1 if there is none
     * @param close whether it could become a member without delaying writes
     */
    public record PeerProgress(Member member, long matchIndex, boolean learner, int snapshotPercent, boolean close) {}
}
