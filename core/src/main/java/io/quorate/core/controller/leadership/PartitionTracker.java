package io.quorate.core.controller.leadership;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.message.PartitionReport.PeerProgress;
import io.quorate.core.message.PartitionReport.Role;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The active controller's soft state for one partition. It is rebuilt from reports after a controller failover. */
public final class PartitionTracker {
    /** The minimum interval between optional term changes of a partition. */
    private static final long MIN_TERM_MILLIS = 2_000;

    /** The last report from each worker's current incarnation. */
    public final SortedMap<String, PartitionReport> reports = new TreeMap<>();

    /** The log positions in the fence replies of the current term, from current incarnations only. */
    public final NavigableMap<Member, LogPosition> fenced = new TreeMap<>();

    /** Members that reported having no replica. */
    public final SortedSet<Member> missing = new TreeSet<>();

    public final ResendBackoff backoff = new ResendBackoff();

    /** The term to which the per-term fields refer. */
    long term;

    /** When this controller first saw the term. */
    public long termSinceNanos;

    /** When the fence became complete. */
    Optional<Long> fencedSinceNanos = Optional.empty();

    /** When this controller first saw the term's leader. */
    long electedSinceNanos;

    boolean elected;

    /** The number of partitions without an established leader when the term started. It scales the timeouts. */
    int concurrentElections;

    /** The leaders up to this term have released their leases. */
    public long releasedTerm;

    /** The highest term with which a replica rejected a fence. */
    public long termOnDisk;

    /** The leader that this term was started to replace. */
    Optional<Member> avoided = Optional.empty();

    /** The leader that the proposed next term is to replace. */
    Optional<Member> avoidedNext = Optional.empty();

    /** When the replacement of a degraded leader was last proposed. */
    Optional<Long> degradedFailoverNanos = Optional.empty();

    /** The learners' combined progress at {@link #progressNanos}. */
    public long progress = -1;

    public long progressNanos;

    /** The end of the leader's log when it first reported all learners; -1 until then. */
    public long catchUpTargetIndex = -1;

    /** When the partition is revisited even without an event. */
    public long recheckAtNanos;

    /**
     * Adopts a newly committed state.
     *
     * @param unestablished the number of partitions without an established leader, including this one
     */
    public void update(PartitionState state, int unestablished, Now now) {
        backoff.reset();
        catchUpTargetIndex = -1;
        if (state.term() != term) {
            term = state.term();
            termSinceNanos = now.monotonicNanos();
            concurrentElections = unestablished;
            fenced.clear();
            fencedSinceNanos = Optional.empty();
            releasedTerm = 0;
            elected = false;
            avoided = avoidedNext;
            avoidedNext = Optional.empty();
        }
        if (state.elected().isPresent() && !elected) {
            elected = true;
            electedSinceNanos = now.monotonicNanos();
        }
        if (!state.inCatchUpPhase()) {
            progress = -1;
        }
        progressNanos = now.monotonicNanos();
    }

    /** Returns the elected leader's report, if it confirms that it leads the current term. */
    public Optional<PartitionReport> leaderReport(PartitionState state) {
        return state.leader()
                .map(leader -> reports.get(leader.worker()))
                .filter(report -> report.term() == state.term() && report.role() == Role.LEADER);
    }

    /** Returns the progress of the other replicas, according to the {@link #leaderReport}. */
    public Stream<PeerProgress> peers(PartitionState state) {
        return leaderReport(state).stream().flatMap(report -> report.peers().stream());
    }

    public Optional<PeerProgress> peer(PartitionState state, Member member) {
        return peers(state).filter(peer -> peer.member().equals(member)).findFirst();
    }

    boolean termIsOldEnough(Now now) {
        return now.hasElapsed(termSinceNanos, MIN_TERM_MILLIS);
    }

    /** Whether the member reports unreadable state. */
    public boolean isCorrupted(Member member) {
        PartitionReport report = reports.get(member.worker());
        return report != null && report.damaged();
    }

    public void forget(String worker) {
        reports.remove(worker);
        fenced.keySet().removeIf(member -> member.worker().equals(worker));
        missing.removeIf(member -> member.worker().equals(worker));
    }

    /** Makes the next election prefer another leader. */
    public void avoidNext(Member leader) {
        avoidedNext = Optional.of(leader);
    }
}
