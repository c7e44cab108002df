package io.quorate.core.controller.leadership;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.state.Members;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.message.PartitionReport.Role;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** What an active controller has heard of one partition; none of it outlives the controller's activity. */
public final class PartitionTracker {
    final int partition;

    /** The last report of each worker, made by its present process from its present disk. */
    public final SortedMap<String, PartitionReport> reports = new TreeMap<>();

    /** The members that answered the fence of the greatest term, on their disks, in their present process. */
    public final NavigableMap<Member, LogPosition> fenced = new TreeMap<>(Members.ORDER);

    /** Members that said that they hold no replica. */
    public final SortedSet<Member> missing = new TreeSet<>(Members.ORDER);

    public final ResendBackoff backoff = new ResendBackoff();

    /** The term that the fields about a term are of. */
    long term;

    /** Since when the term is known to have been started. */
    public long termSinceNanos;

    /** Since when the fence is complete, if it is. */
    Optional<Long> fencedSinceNanos = Optional.empty();

    /** Since when a leader of the term is known to be elected. */
    long electedSinceNanos;

    boolean elected;

    /** How many partitions had no established leader when the term began: thousands at once take their workers a while. */
    int concurrentElections;

    /** Whose leases need not be waited for: leaders up to this term gave theirs up. */
    public long releasedTerm;

    /** A greater term that stands on some disk. */
    public long termOnDisk;

    /** Whom the term was started to replace as the leader. */
    Optional<Member> avoided = Optional.empty();

    /** Whom the next term is decided to replace. */
    Optional<Member> avoidedNext = Optional.empty();

    /** What the learners had at {@link #progressNanos}. */
    public long progress = -1;

    public long progressNanos;

    /** Where the leader's log ended when it first reported all learners; -1 before. */
    public long catchUpTargetIndex = -1;

    /** When the partition is looked at again even if nothing happens. */
    public long recheckAtNanos;

    public PartitionTracker(int partition) {
        this.partition = partition;
    }

    /**
     * Takes in that another state was decided than before.
     *
     * @param unestablished how many partitions, this one included, have no established leader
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
        if (!state.inLearningPhase()) {
            progress = -1;
        }
        progressNanos = now.monotonicNanos();
    }

    /** The report of the leader of the greatest term, if it says that it leads. */
    public Optional<PartitionReport> leaderReport(PartitionState state) {
        return state.elected()
                .flatMap(leading ->
                        Optional.ofNullable(reports.get(leading.leader().worker())))
                .filter(report -> report.term() == state.term() && report.role() == Role.LEADER);
    }

    /** Whether the member says that something of its state does not read back. */
    public boolean isDamaged(Member member) {
        PartitionReport report = reports.get(member.worker());
        return report != null && report.damaged();
    }

    public void forget(String worker) {
        reports.remove(worker);
        fenced.keySet().removeIf(member -> member.worker().equals(worker));
        missing.removeIf(member -> member.worker().equals(worker));
    }

    /** Has somebody else lead the next term, if anybody can. */
    public void avoidNext(Member leader) {
        avoidedNext = Optional.of(leader);
    }
}
