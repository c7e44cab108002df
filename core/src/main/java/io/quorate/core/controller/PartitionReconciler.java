package io.quorate.core.controller;

import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.leadership.Election;
import io.quorate.core.controller.leadership.LeaderMonitor;
import io.quorate.core.controller.leadership.PartitionTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.placement.BusyPartitions;
import io.quorate.core.controller.placement.PartitionIndex;
import io.quorate.core.controller.placement.Replacement;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ElectedLeader;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.StateChanges;
import io.quorate.core.message.Directive;
import io.quorate.core.message.Message;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The reconciliation loop over partitions. It visits only the dirty ones: their directives are sent at once, and their
 * metadata changes are proposed once the previous proposal has completed.
 */
final class PartitionReconciler {
    private static final long RECHECK_MILLIS = 50;
    private static final long RECENT_TERM_MILLIS = 3_000;
    private static final int OLD_TERM_SLOWDOWN = 10;
    private static final int UNSETTLED_PER_EXTRA_MILLI = 32;
    private static final int MAX_DIRECTIVES_PER_MESSAGE = 16_384;

    private final ClusterState state;
    private final Workers workers;
    final PartitionIndex index;
    private final SortedMap<Integer, PartitionTracker> trackers = new TreeMap<>();
    private final Election election;
    private final LeaderMonitor leaderMonitor;
    final Replacement replacement;

    /** Changed since they were last visited. */
    private final BitSet dirty = new BitSet();

    /** Visited, and waiting for the next proposal. */
    private final BitSet awaitingProposal = new BitSet();

    /** Revisited on a timer until they have a healthy, established leader and no pending work. */
    private final BitSet unsettled = new BitSet();

    private int unsettledCount;

    PartitionReconciler(ClusterState state, Workers workers, ControllerRules rules, Now now) {
        this.state = state;
        this.workers = workers;
        this.index = new PartitionIndex(state);
        this.election = new Election(state, workers, rules);
        this.leaderMonitor = new LeaderMonitor(state, workers, election);
        this.replacement = new Replacement(state, workers, index, new BusyPartitions(), rules);
        int unestablished = index.unestablished.cardinality();
        state.partitions().values().forEach(partition -> track(partition, unestablished, now));
    }

    PartitionTracker tracker(int partition) {
        return trackers.computeIfAbsent(partition, _ -> new PartitionTracker());
    }

    void markDirty(int partition) {
        dirty.set(partition);
    }

    /** Marks all partitions of a worker dirty, and resends their pending directives without delay. */
    void markWorkerDirty(String worker) {
        BitSet all = index.of(worker);
        dirty.or(all);
        all.stream().forEach(partition -> tracker(partition).backoff.reset());
    }

    /** Marks the partitions that wait for a replacement worker or a repair slot. */
    void markPendingRepairsDirty() {
        dirty.or(replacement.pendingRepairs);
    }

    void markAllDirty() {
        state.partitions().keySet().forEach(dirty::set);
    }

    /** Updates the index and the trackers after committed changes. */
    void applied(StateChanges changes, Now now) {
        state.partitions(changes.partitions()).forEach(this::index);
        int unestablished = index.unestablished.cardinality();
        state.partitions(changes.partitions()).forEach(partition -> track(partition, unestablished, now));
    }

    private void index(PartitionState partition) {
        int number = partition.partition();
        boolean moved = index.repairs.get(number) || index.balances.get(number);
        index.update(partition);
        if (moved && partition.move().isEmpty()) {
            markPendingRepairsDirty();
        }
    }

    private void track(PartitionState partition, int unestablished, Now now) {
        tracker(partition.partition()).update(partition, unestablished, now);
        dirty.set(partition.partition());
    }

    void markDueDirty(Now now) {
        for (int p = unsettled.nextSetBit(0); p >= 0; p = unsettled.nextSetBit(p + 1)) {
            if (now.monotonicNanos() - tracker(p).recheckAtNanos >= 0) {
                dirty.set(p);
            }
        }
    }

    /** Whether partitions exist and none needs any action. */
    boolean isQuiescent() {
        return !trackers.isEmpty()
                && unsettledCount == 0
                && dirty.isEmpty()
                && awaitingProposal.isEmpty()
                && replacement.pendingRepairs.isEmpty();
    }

    /** Sends the directives for the dirty partitions, batched by worker. */
    void sendDirectives(RoundId round, Now now, Consumer<ControllerEffect> effects) {
        SortedMap<String, List<Directive>> outbox = new TreeMap<>();
        state.partitions(dirty).forEach(partition -> queueDirectives(partition, now, outbox));
        awaitingProposal.or(dirty);
        dirty.clear();
        outbox.forEach((worker, all) -> {
            for (int from = 0; from < all.size(); from += MAX_DIRECTIVES_PER_MESSAGE) {
                List<Directive> some = all.subList(from, Math.min(all.size(), from + MAX_DIRECTIVES_PER_MESSAGE));
                effects.accept(new ControllerEffect.SendDirectives(worker, new Message.Directives(some, round)));
            }
        });
    }

    private void queueDirectives(PartitionState partition, Now now, SortedMap<String, List<Directive>> outbox) {
        PartitionTracker tracker = tracker(partition.partition());
        List<DirectivePlanner.Addressed> planned = new DirectivePlanner(workers, partition, tracker).plan();
        if (!planned.isEmpty() && tracker.backoff.due(now)) {
            for (DirectivePlanner.Addressed each : planned) {
                outbox.computeIfAbsent(each.worker(), _ -> new ArrayList<>()).add(each.directive());
            }
            tracker.backoff.sent(now);
        }
        boolean settled = planned.isEmpty() && settled(partition, tracker);
        if (unsettled.get(partition.partition()) == settled) {
            unsettled.flip(partition.partition());
            unsettledCount += settled ? -1 : 1;
        }
        tracker.recheckAtNanos = now.monotonicNanos() + recheckDelayMillis(tracker, now) * Now.NANOS_PER_MILLI;
    }

    private boolean settled(PartitionState partition, PartitionTracker tracker) {
        return partition.established()
                && partition.move().isEmpty()
                && partition
                        .leader()
                        .filter(leader -> workers.fit(leader) && !tracker.isCorrupted(leader))
                        .isPresent();
    }

    private long recheckDelayMillis(PartitionTracker tracker, Now now) {
        boolean recent = !now.hasElapsed(tracker.termSinceNanos, RECENT_TERM_MILLIS);
        long extraMillis = unsettledCount / UNSETTLED_PER_EXTRA_MILLI;
        return (RECHECK_MILLIS + extraMillis) * (recent ? 1 : OLD_TERM_SLOWDOWN);
    }

    /** Proposes changes for the partitions visited since the last call. */
    void propose(Now now, MetadataBatch batch) {
        state.partitions(awaitingProposal).forEach(partition -> propose(partition, now, batch));
        awaitingProposal.clear();
    }

    private void propose(PartitionState partition, Now now, MetadataBatch batch) {
        PartitionTracker tracker = tracker(partition.partition());
        Optional<ElectedLeader> elected = partition.elected();
        if (elected.isEmpty()) {
            election.propose(partition, tracker, now, batch);
        } else if (!leaderMonitor.propose(partition, elected.get(), tracker, now, batch)) {
            replacement.propose(partition, tracker, now, batch);
        }
    }
}
