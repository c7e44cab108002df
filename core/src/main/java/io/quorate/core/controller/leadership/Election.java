package io.quorate.core.controller.leadership;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ElectedLeader;
import io.quorate.core.controller.state.Members;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RetainedConfiguration;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides who leads a term from what its fence was answered. Action {@code Elect}.
 *
 * <p>The fence is complete when F members of every kept configuration have answered, or the leader of the greatest term
 * in which one was elected, on the same disk. Then the greatest log answered holds all that was ever committed, and a
 * member of the new configuration that has exactly that log leads. When nobody there has it, a further term with a kept
 * configuration of a holder follows; logs are not copied.
 */
public final class Election {
    /** A fence leaves a leader that is to be replaced out of account for so long. */
    private static final long AVOIDANCE_MILLIS = 1_000;

    /** A complete fence without a possible leader waits so long for further answers. */
    private static final long CANDIDATE_WAIT_MILLIS = 500;

    private static final long PREFERENCE_MILLIS = 100;

    private static final int PARTITIONS_PER_PREFERENCE = 256;

    /** The term of a partition is raised at most once in this time, unless something was lost. */
    static final long MIN_TERM_MILLIS = 2_000;

    private final ClusterState state;
    private final Workers workers;
    private final ControllerRules rules;

    public Election(ClusterState state, Workers workers, ControllerRules rules) {
        this.state = state;
        this.workers = workers;
        this.rules = rules;
    }

    /** Decides about a partition whose greatest term has no leader yet. */
    public void propose(PartitionState partition, PartitionTracker tracker, Now now, MetadataBatch batch) {
        if (tracker.termOnDisk > partition.term()) {
            batch.startTerm(
                    partition, tracker.termOnDisk, partition.configuration(), "a greater term stands on a disk");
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
                    .ifPresent(next -> batch.startTerm(partition, 0, next, "nobody there holds everything"));
        }
    }

    /** The answers to choose from: those of good members if they are complete, after a while all. */
    private NavigableMap<Member, LogPosition> eligibleReplies(
            PartitionState partition, PartitionTracker tracker, Now now) {
        NavigableMap<Member, LogPosition> suitable = replies(tracker, member -> isSuitable(tracker, member));
        if (rules.fenceIsComplete(partition, suitable.keySet(), workers::lost)) {
            return suitable;
        }
        boolean stillAvoiding = !now.hasElapsed(tracker.termSinceNanos, AVOIDANCE_MILLIS);
        boolean enough = rules.fenceIsComplete(partition, tracker.fenced.keySet(), workers::lost);
        return enough && (!stillAvoiding || hasSuitableCandidate(partition, tracker))
                ? tracker.fenced
                : new TreeMap<>(Members.ORDER);
    }

    private boolean hasSuitableCandidate(PartitionState partition, PartitionTracker tracker) {
        LogPosition greatest =
                tracker.fenced.values().stream().max(LogPosition::compareTo).orElse(LogPosition.START);
        return partition.configuration().members().stream()
                .anyMatch(member -> isSuitable(tracker, member) && greatest.equals(tracker.fenced.get(member)));
    }

    private static NavigableMap<Member, LogPosition> replies(PartitionTracker tracker, Predicate<Member> wanted) {
        NavigableMap<Member, LogPosition> matching = new TreeMap<>(Members.ORDER);
        tracker.fenced.forEach((member, last) -> {
            if (wanted.test(member)) {
                matching.put(member, last);
            }
        });
        return matching;
    }

    /** Whether the member should lead: it is good, and the term was not started to replace it. */
    private boolean isSuitable(PartitionTracker tracker, Member member) {
        return workers.healthy(member) && !tracker.isDamaged(member) && !tracker.avoided.equals(Optional.of(member));
    }

    /** Desirable members first, then the others: those in the leaders' region, then in the configuration's order. */
    private Optional<Member> candidate(Configuration configuration, List<Member> upToDate, PartitionTracker tracker) {
        List<Member> inOrder = configuration.members().stream()
                .filter(upToDate::contains)
                .sorted(Comparator.comparing(member -> !workers.inLeaderRegion(member)))
                .toList();
        return inOrder.stream()
                .filter(member -> isSuitable(tracker, member))
                .findFirst()
                .or(() -> inOrder.stream().findFirst());
    }

    private boolean awaitsPreferredLeader(PartitionState partition, PartitionTracker tracker, long since, Now now) {
        boolean replied = partition.configuration().members().stream()
                .filter(member -> isSuitable(tracker, member))
                .findFirst()
                .map(tracker.fenced::containsKey)
                .orElse(true);
        return !replied && !now.hasElapsed(since, preferenceMillis(tracker.concurrentElections));
    }

    private boolean allReplied(PartitionState partition, PartitionTracker tracker) {
        return partition.fenceTargets().stream().filter(workers::alive).allMatch(tracker.fenced::containsKey);
    }

    private void elect(PartitionState partition, Member leader, MetadataBatch batch) {
        state.worker(leader.worker())
                .ifPresent(worker -> batch.elect(partition, new ElectedLeader(leader, worker.incarnation())));
    }

    /** A kept configuration with a holder, one that can work if there is one, the latest of those. */
    private Optional<Configuration> configurationOf(List<Member> upToDate, PartitionState partition) {
        List<Configuration> candidates = partition.retained().reversed().stream()
                .filter(RetainedConfiguration::hadLeader)
                .map(RetainedConfiguration::configuration)
                .filter(each -> upToDate.stream().anyMatch(each::contains))
                .toList();
        return candidates.stream()
                .filter(workers::canCommit)
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }

    /** When the new configuration cannot work and an older one can, the term is given up. */
    private void revertIfUnviable(PartitionState partition, PartitionTracker tracker, Now now, MetadataBatch batch) {
        if (now.hasElapsed(tracker.termSinceNanos, MIN_TERM_MILLIS)) {
            fallbackConfiguration(partition)
                    .ifPresent(next -> batch.startTerm(partition, 0, next, "the new replicas are lost"));
        }
    }

    /** A kept configuration that can work, if the present one, which differs, cannot. */
    Optional<Configuration> fallbackConfiguration(PartitionState partition) {
        if (workers.canCommit(partition.configuration())) {
            return Optional.empty();
        }
        return partition.retained().reversed().stream()
                .filter(RetainedConfiguration::hadLeader)
                .map(RetainedConfiguration::configuration)
                .filter(each -> !each.equals(partition.configuration()) && workers.canCommit(each))
                .findFirst();
    }

    /** A complete fence waits so long for the preferred primary, when the terms of so many partitions began together. */
    static long preferenceMillis(int partitions) {
        return PREFERENCE_MILLIS * (1L + partitions / PARTITIONS_PER_PREFERENCE);
    }
}
