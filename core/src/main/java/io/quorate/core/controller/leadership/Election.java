package io.quorate.core.controller.leadership;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ElectedLeader;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.PartitionState;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Chooses a term's leader from the replies to its fence. TLA+ action {@code Elect}.
 *
 * <p>As in Kafka, the controller elects and the replicas do not campaign. As in Raft, the most up-to-date log wins, by
 * term and then index. The fence is complete once F = N − W + 1 members of every retained configuration have replied,
 * or the last elected leader has, from the same disk. Any F members intersect any write quorum, so the best log among
 * the replies contains every committed entry.
 *
 * <p>The leader must be a member of the new configuration with exactly that log. Logs are never copied during an
 * election: if no member has it, another term starts with a retained configuration that does.
 */
public final class Election {
    /** How long an election waits for an alternative to an unsuitable leader. */
    private static final long SUITABLE_LEADER_WAIT_MILLIS = 1_000;

    /** How long a complete fence without a candidate waits for more replies. */
    private static final long CANDIDATE_WAIT_MILLIS = 500;

    /** How long a restarted member needs to catch up, and how long its reply waits for the members that have not failed. */
    private static final long RESTART_MILLIS = 3_000;

    private static final long PREFERRED_LEADER_WAIT_MILLIS = 100;

    /** Workers that have just started are slow, and a leader that is elected in their place would soon be moved. */
    static final long FIRST_TERM_WAIT_MILLIS = 3_000;

    private static final int PARTITIONS_PER_WAIT = 256;

    private final ClusterState state;
    private final Workers workers;
    private final ControllerRules rules;

    public Election(ClusterState state, Workers workers, ControllerRules rules) {
        this.state = state;
        this.workers = workers;
        this.rules = rules;
    }

    /** Handles a partition whose current term has no leader yet. */
    public void propose(PartitionState partition, PartitionTracker tracker, Now now, MetadataBatch batch) {
        if (tracker.termOnDisk > partition.term()) {
            batch.startTerm(
                    partition, tracker.termOnDisk, partition.configuration(), "a replica reported a higher term");
            return;
        }
        if (awaitsOnlyVoter(partition)) {
            return;
        }
        NavigableMap<Member, LogPosition> eligible = eligibleReplies(partition, tracker, now);
        if (eligible.isEmpty()) {
            tracker.fencedSinceNanos = Optional.empty();
            revertIfUnviable(partition, tracker, now, batch);
            return;
        }
        long since = tracker.fencedSinceNanos.orElse(now.monotonicNanos());
        tracker.fencedSinceNanos = Optional.of(since);
        if (hasRestartedMember(partition, tracker, eligible.keySet())) {
            if (awaitsOtherMembers(partition, tracker) && !now.hasElapsed(since, RESTART_MILLIS)) {
                return;
            }
            tracker.fenced.entrySet().stream()
                    .filter(reply -> workers.alive(reply.getKey()))
                    .forEach(reply -> eligible.put(reply.getKey(), reply.getValue()));
        }
        LogPosition greatest =
                eligible.values().stream().max(LogPosition::compareTo).orElseThrow();
        List<Member> upToDate = eligible.keySet().stream()
                .filter(member -> greatest.equals(eligible.get(member)) && workers.alive(member))
                .toList();
        Optional<Member> candidate = candidate(partition.configuration(), upToDate, tracker);
        if (candidate.isPresent()) {
            if (!awaitsPreferredLeader(partition, tracker, since, now)) {
                elect(partition, candidate.get(), batch);
            }
        } else if (allReplied(partition, tracker) || now.hasElapsed(since, CANDIDATE_WAIT_MILLIS)) {
            configurationOf(upToDate, partition)
                    .ifPresent(next -> batch.startTerm(
                            partition, 0, next, "no member of the new configuration has the latest log"));
        }
    }

    /** Whether these replies may all lack a relaxed write because of one power failure. A leader that still runs has every one. */
    private boolean hasRestartedMember(PartitionState partition, PartitionTracker tracker, Set<Member> replied) {
        if (!rules.distrustsRestartedMember(state) || partition.retained().isEmpty()) {
            return false;
        }
        ElectedLeader last = partition.retained().getLast().elected();
        if (replied.contains(last.leader())) {
            return !workers.isCurrentIncarnation(last);
        }
        long recentNanos = tracker.termSinceNanos - RESTART_MILLIS * Now.NANOS_PER_MILLI;
        return replied.stream()
                .anyMatch(member -> workers.is(member.worker(), worker -> worker.hasRestartedAfter(recentNanos)));
    }

    /** That includes the members from which a new controller has had no heartbeat yet. */
    private boolean awaitsOtherMembers(PartitionState partition, PartitionTracker tracker) {
        return partition.fenceTargets().stream()
                .filter(member -> !tracker.fenced.containsKey(member) && !workers.lost(member))
                .anyMatch(member ->
                        !workers.is(member.worker(), worker -> worker.condition == WorkerTracker.Condition.SUSPECTED));
    }

    /** A successor of the only voter would have to return too, before that node could lead again. */
    private boolean awaitsOnlyVoter(PartitionState partition) {
        return partition.configuration().members().stream()
                .anyMatch(member -> workers.is(member.worker(), worker -> worker.keepsLeaders && worker.draining));
    }

    /**
     * Returns the replies to choose from, or none while the fence is incomplete. Suitable members' replies are
     * preferred.
     */
    private NavigableMap<Member, LogPosition> eligibleReplies(
            PartitionState partition, PartitionTracker tracker, Now now) {
        NavigableMap<Member, LogPosition> suitable = new TreeMap<>(tracker.fenced);
        suitable.keySet().removeIf(member -> !isSuitable(tracker, member));
        boolean awaitsSuitableLeader = !now.hasElapsed(tracker.termSinceNanos, SUITABLE_LEADER_WAIT_MILLIS);
        NavigableMap<Member, LogPosition> fit = new TreeMap<>(suitable);
        if (fit.keySet().removeIf(member -> !workers.fit(member))
                && rules.fenceIsComplete(partition, fit.keySet(), workers::lost)) {
            return fit;
        }
        if (rules.fenceIsComplete(partition, suitable.keySet(), workers::lost)) {
            return suitable;
        }

        boolean enough = rules.fenceIsComplete(partition, tracker.fenced.keySet(), workers::lost);
        return enough && (!awaitsSuitableLeader || hasSuitableCandidate(partition, tracker))
                ? new TreeMap<>(tracker.fenced)
                : new TreeMap<>();
    }

    private boolean hasSuitableCandidate(PartitionState partition, PartitionTracker tracker) {
        LogPosition greatest =
                tracker.fenced.values().stream().max(LogPosition::compareTo).orElse(LogPosition.START);
        return partition.configuration().members().stream()
                .anyMatch(member -> isSuitable(tracker, member) && greatest.equals(tracker.fenced.get(member)));
    }

    /** Whether the member is healthy and intact, and the term was not started to replace it. */
    private boolean isSuitable(PartitionTracker tracker, Member member) {
        return workers.healthy(member) && !tracker.isCorrupted(member) && !tracker.avoided.equals(Optional.of(member));
    }

    /** Prefers suitable members, then those that are not degraded, those in the leader region, then the configuration's order. */
    private Optional<Member> candidate(Configuration configuration, List<Member> upToDate, PartitionTracker tracker) {
        return configuration.members().stream()
                .filter(upToDate::contains)
                .min(Comparator.comparing((Member member) -> !isSuitable(tracker, member))
                        .thenComparing(member -> workers.degraded().contains(member.worker()))
                        .thenComparing(member -> !workers.inLeaderRegion(member)));
    }

    private boolean awaitsPreferredLeader(PartitionState partition, PartitionTracker tracker, long since, Now now) {
        boolean replied = partition.configuration().members().stream()
                .filter(member -> isSuitable(tracker, member) && workers.fit(member))
                .findFirst()
                .map(tracker.fenced::containsKey)
                .orElse(true);
        long extraMillis = partition.term() == 1 ? FIRST_TERM_WAIT_MILLIS : 0;
        return !replied && !now.hasElapsed(since, extraMillis + preferredLeaderWaitMillis(tracker.concurrentElections));
    }

    private boolean allReplied(PartitionState partition, PartitionTracker tracker) {
        return partition.fenceTargets().stream().filter(workers::alive).allMatch(tracker.fenced::containsKey);
    }

    private void elect(PartitionState partition, Member leader, MetadataBatch batch) {
        state.worker(leader.worker())
                .ifPresent(worker -> batch.elect(partition, new ElectedLeader(leader, worker.incarnation())));
    }

    /** Returns the latest retained configuration with an up-to-date member, preferring one that can commit. */
    private Optional<Configuration> configurationOf(List<Member> upToDate, PartitionState partition) {
        return partition.configurationsWithLeader().reversed().stream()
                .filter(each -> upToDate.stream().anyMatch(each::contains))
                .min(Comparator.comparing(each -> !workers.canCommit(each)));
    }

    /** Starts a term with an older configuration if only that one can commit; returns whether it did. */
    boolean revertIfUnviable(PartitionState partition, PartitionTracker tracker, Now now, MetadataBatch batch) {
        Optional<Configuration> fallback =
                tracker.termIsOldEnough(now) ? fallbackConfiguration(partition) : Optional.empty();
        fallback.ifPresent(
                next -> batch.startTerm(partition, tracker.termOnDisk, next, "the new replicas are unavailable"));
        return fallback.isPresent();
    }

    /** Returns a retained configuration that can commit, if the current one cannot. */
    Optional<Configuration> fallbackConfiguration(PartitionState partition) {
        if (workers.canCommit(partition.configuration())) {
            return Optional.empty();
        }
        return partition.configurationsWithLeader().reversed().stream()
                .filter(each -> !each.equals(partition.configuration()) && workers.canCommit(each))
                .findFirst();
    }

    /** Returns how long a complete fence waits for the preferred leader, given the number of concurrent elections. */
    static long preferredLeaderWaitMillis(int partitions) {
        return PREFERRED_LEADER_WAIT_MILLIS * (1L + partitions / PARTITIONS_PER_WAIT);
    }
}
