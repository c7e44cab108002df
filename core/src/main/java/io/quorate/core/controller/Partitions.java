package io.quorate.core.controller;

import io.quorate.core.cluster.Now;
import io.quorate.core.controller.leadership.Election;
import io.quorate.core.controller.leadership.PartitionWatch;
import io.quorate.core.controller.leadership.Tenure;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.placement.PartitionIndex;
import io.quorate.core.controller.placement.Replacement;
import io.quorate.core.controller.state.Changes;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.DecisionBatch;
import io.quorate.core.controller.state.Elected;
import io.quorate.core.controller.state.PartitionState;
import java.util.BitSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Walks the partitions that something happened to, and only those: what is wanted of their workers is ordered at once,
 * what is to be decided about them waits for the decision before to be made.
 */
final class Partitions {
    private static final long LOOK_AGAIN_MILLIS = 50;
    private static final long YOUNG_MILLIS = 3_000;
    private static final int LOOKS_OF_OLD = 10;
    private static final int UNSETTLED_PER_LOOK_MILLI = 32;

    private final ClusterState state;
    private final Workers workers;
    private final PartitionIndex index = new PartitionIndex();
    private final SortedMap<Integer, PartitionWatch> watches = new TreeMap<>();
    private final Election election;
    private final Tenure leadership;
    private final Replacement replacement;
    private final WantedOrders orders;

    /** Something happened to them since they were looked at. */
    private final BitSet dirty = new BitSet();

    /** They were looked at, but nothing could be decided at that time. */
    private final BitSet undecided = new BitSet();

    /** They are looked at again and again until they are as they should be. */
    private final BitSet unsettled = new BitSet();

    private int unsettledCount;

    Partitions(ClusterState state, Workers workers, ControllerRules rules, Now now) {
        this.state = state;
        this.workers = workers;
        this.election = new Election(state, workers, rules);
        this.leadership = new Tenure(state, workers, election);
        this.replacement = new Replacement(state, workers, index, rules);
        this.orders = new WantedOrders(workers);
        index.rebuild(state);
        int unestablished = index.unestablished().cardinality();
        state.partitions().values().forEach(partition -> follow(partition, unestablished, now));
    }

    PartitionIndex index() {
        return index;
    }

    Replacement replacement() {
        return replacement;
    }

    PartitionWatch watch(int partition) {
        return watches.computeIfAbsent(partition, PartitionWatch::new);
    }

    /** Marks a partition to be looked at, as something was heard of it. */
    void touch(int partition) {
        dirty.set(partition);
    }

    /** Marks all partitions of a worker; orders that it did not obey are given again at once. */
    void touchAllOf(String worker) {
        BitSet all = index.of(worker);
        dirty.or(all);
        all.stream().forEach(partition -> watch(partition).retry.reset());
    }

    /** Marks the partitions that wait for a worker or for their turn to be repaired. */
    void touchWanting() {
        dirty.or(replacement.wanting());
    }

    void touchEverything() {
        state.partitions().keySet().forEach(dirty::set);
    }

    /** Takes in what committed decisions changed. */
    void applied(Changes changes, Now now) {
        changes.partitions().stream().forEach(number -> state.partition(number).ifPresent(this::index));
        int unestablished = index.unestablished().cardinality();
        changes.partitions().stream()
                .forEach(number ->
                        state.partition(number).ifPresent(partition -> follow(partition, unestablished, now)));
    }

    private void index(PartitionState partition) {
        int number = partition.partition();
        boolean moved = index.repairs().get(number) || index.balances().get(number);
        index.update(partition);
        if (moved && partition.move().isEmpty()) {
            touchWanting();
        }
    }

    private void follow(PartitionState partition, int unestablished, Now now) {
        watch(partition.partition()).follow(partition, unestablished, now);
        dirty.set(partition.partition());
    }

    /** Looks again at those whose time has come. */
    void due(Now now) {
        for (int p = unsettled.nextSetBit(0); p >= 0; p = unsettled.nextSetBit(p + 1)) {
            if (now.monotonicNanos() - watch(p).lookAtNanos >= 0) {
                dirty.set(p);
            }
        }
    }

    /** Whether there are partitions, and all of them as they should be. */
    boolean atRest() {
        return !watches.isEmpty()
                && unsettledCount == 0
                && dirty.isEmpty()
                && undecided.isEmpty()
                && replacement.wanting().isEmpty();
    }

    /** Orders what is wanted of the workers of partitions that something happened to. */
    void order(Now now, OrdersByWorker outbox) {
        for (int p = dirty.nextSetBit(0); p >= 0; p = dirty.nextSetBit(p + 1)) {
            int number = p;
            state.partition(number).ifPresent(partition -> order(partition, watch(number), now, outbox));
        }
        undecided.or(dirty);
        dirty.clear();
    }

    private void order(PartitionState partition, PartitionWatch watch, Now now, OrdersByWorker outbox) {
        boolean[] wanted = new boolean[1];
        boolean due = watch.retry.due(now);
        orders.give(partition, watch, (worker, order) -> {
            wanted[0] = true;
            if (due) {
                outbox.add(worker, order);
            }
        });
        if (wanted[0] && due) {
            watch.retry.said(now);
        }
        boolean settled = !wanted[0] && settled(partition, watch);
        if (unsettled.get(partition.partition()) == settled) {
            unsettled.flip(partition.partition());
            unsettledCount += settled ? -1 : 1;
        }
        watch.lookAtNanos = now.monotonicNanos() + lookPauseMillis(watch, now) * Now.NANOS_PER_MILLI;
    }

    private boolean settled(PartitionState partition, PartitionWatch watch) {
        return partition.established()
                && partition.move().isEmpty()
                && partition
                        .elected()
                        .map(Elected::leader)
                        .filter(leader -> workers.good(leader) && !watch.isDamaged(leader))
                        .isPresent();
    }

    private long lookPauseMillis(PartitionWatch watch, Now now) {
        boolean young = !now.isPast(watch.termSinceNanos, YOUNG_MILLIS);
        long crowd = unsettledCount / UNSETTLED_PER_LOOK_MILLI;
        return (LOOK_AGAIN_MILLIS + crowd) * (young ? 1 : LOOKS_OF_OLD);
    }

    /** Decides about every partition that was looked at since the last time. */
    void decide(Now now, DecisionBatch batch) {
        for (int p = undecided.nextSetBit(0); p >= 0; p = undecided.nextSetBit(p + 1)) {
            int number = p;
            state.partition(number).ifPresent(partition -> decide(partition, watch(number), now, batch));
        }
        undecided.clear();
    }

    private void decide(PartitionState partition, PartitionWatch watch, Now now, DecisionBatch batch) {
        Optional<Elected> elected = partition.elected();
        if (elected.isEmpty()) {
            election.decide(partition, watch, now, batch);
        } else if (!leadership.decide(partition, elected.get(), watch, now, batch)) {
            replacement.decide(partition, watch, now, batch);
        }
    }
}
