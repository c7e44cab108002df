package io.quorate.core.controller.placement;

import io.quorate.core.cluster.Incarnation;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.leadership.PartitionTracker;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RegisteredWorker;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * Rebalances a healthy cluster. Leadership returns to each partition's preferred leader, the first member of its
 * configuration, as in Kafka. Preferred leaders and replicas are then spread evenly over workers, zones and regions.
 *
 * <p>{@code maxConcurrentMoves} limits the moves to each worker, and those of a small cluster in total. Within a region
 * leadership moves only when the logs are equal.
 */
public final class Balancer {
    /** One leadership transfer per this many partitions may run at once, but at least {@code maxConcurrentMoves}. */
    private static final int PARTITIONS_PER_TRANSFER = 32;

    /** The minimum age of a term before its leadership is transferred for balance. */
    private static final long TRANSFER_INTERVAL_MILLIS = 10_000;

    /** A restarted worker has cold caches and uncompiled code, so its leaders return over this period. */
    private static final long WARM_UP_MILLIS = 20_000;

    /** At most one in this many workers receives its full number of moves, so that the others keep serving clients. */
    private static final int WORKERS_PER_RECEIVER = 5;

    /** On an idle cluster, it runs every CHECK_INTERVAL, plus one interval for each this many partitions. */
    private static final int PARTITIONS_PER_INTERVAL = 4_096;

    private static final long MIN_INTERVAL_MILLIS = 200;

    private final ClusterState state;
    private final Workers workers;
    private final PartitionIndex index;
    private final Replacement replacement;
    private final IntFunction<PartitionTracker> trackers;
    private final int maxConcurrentMoves;
    private final ReplicaBalancer replicas;
    public final BusyPartitions busy;
    private final long intervalMillis;
    private long lastRunNanos;
    private boolean runsSoon = true;

    public Balancer(
            Replacement replacement, IntFunction<PartitionTracker> trackers, ControllerSettings settings, Now now) {
        this.state = replacement.state;
        this.workers = replacement.workers;
        this.index = replacement.index;
        this.replacement = replacement;
        this.busy = replacement.busy;
        this.trackers = trackers;
        this.maxConcurrentMoves = settings.maxConcurrentMoves();
        this.intervalMillis = settings.checkIntervalMillis();
        this.lastRunNanos = now.monotonicNanos();
        this.replicas = new ReplicaBalancer(replacement, trackers, maxConcurrentMoves);
    }

    public void measureLoad(Now now) {
        busy.update(
                workers.all().stream().map(tracker -> tracker.health(now)).toList(),
                state.partitions().size());
    }

    public void runSoonIf(boolean hasClusterChanged) {
        runsSoon |= hasClusterChanged;
    }

    /** Adds a step if one is due, and the batch has nothing else. */
    public void propose(Now now, MetadataBatch batch) {
        long pauseMillis = intervalMillis * (1 + state.partitions().size() / PARTITIONS_PER_INTERVAL);
        if (batch.isEmpty()
                && now.hasElapsed(lastRunNanos, runsSoon ? Math.min(MIN_INTERVAL_MILLIS, pauseMillis) : pauseMillis)) {
            lastRunNanos = now.monotonicNanos();
            runsSoon = false;
            balance(now, batch);
        }
    }

    private void balance(Now now, MetadataBatch batch) {
        if (!clusterIsStable() || !replicas.hasCapacity(batch, maxConcurrentMoves * receivers())) {
            return;
        }
        List<RegisteredWorker> stable = workers.healthyWorkers().stream()
                .filter(worker ->
                        workers.is(worker.id(), tracker -> tracker.stable(now)) && workers.fit(worker.member()))
                .toList();
        List<RegisteredWorker> inRegion =
                stable.stream().filter(worker -> shouldLead(worker.member())).toList();
        List<RegisteredWorker> leading = inRegion.isEmpty() ? stable : inRegion;
        if (!inRegion.isEmpty()) {
            moveToLeaderRegion(inRegion, now, batch);
        }
        if (batch.isEmpty()) {
            spreadBusyLeaders(leading, now, batch);
        }
        if (batch.isEmpty()) {
            electPreferredLeaders(leading, now, batch);
        }
        if (batch.isEmpty()) {
            balanceLeaders(leading, now, batch);
        }
        if (batch.isEmpty() && workers.degraded().isEmpty()) {
            replicas.propose(stable, now, batch);
        }
    }

    /** The only voter of a cluster of nodes is treated as its leader region. */
    private boolean shouldLead(Member member) {
        return workers.inLeaderRegion(member) || workers.is(member.worker(), tracker -> tracker.keepsLeaders);
    }

    /** Whether every partition is established and needs no repair, and every worker with replicas is alive. */
    private boolean clusterIsStable() {
        return index.unestablished.isEmpty()
                && index.repairs.isEmpty()
                && replacement.pendingRepairs.isEmpty()
                && state.workers().values().stream()
                        .allMatch(worker -> index.replicas(worker.id()) == 0 || workers.alive(worker.member()));
    }

    /** Returns how many workers may receive replicas at once: those below the average, up to a limit, and at least one. */
    private int receivers() {
        IntSummaryStatistics loads =
                state.workers().keySet().stream().mapToInt(index::replicas).summaryStatistics();
        long underloaded = state.workers().keySet().stream()
                .filter(worker -> index.replicas(worker) + ReplicaBalancer.TOLERATED_DIFFERENCE < loads.getAverage())
                .count();
        return (int) Math.max(1, Math.min(underloaded, loads.getCount() / WORKERS_PER_RECEIVER));
    }

    /** Under load a remote log never equals the leader's, so a nearly caught-up member suffices. */
    private void moveToLeaderRegion(List<RegisteredWorker> inRegion, Now now, MetadataBatch batch) {
        for (PartitionState partition : state.partitions().values()) {
            PartitionTracker tracker = trackers.apply(partition.partition());
            Optional<Member> remoteLeader = partition.leader().filter(leader -> !shouldLead(leader));
            if ((remoteLeader.isPresent() || !shouldLead(preferredLeader(partition)))
                    && replicas.hasCapacity(batch, maxConcurrentTransfers())
                    && isSettled(partition, now)) {
                partition.configuration().members().stream()
                        .filter(member -> contains(inRegion, member)
                                && ReplicaBalancer.isNearlyCaughtUp(partition, member, tracker))
                        .findFirst()
                        .ifPresent(successor -> {
                            remoteLeader.ifPresent(tracker::avoidNext);
                            makePreferred(
                                    partition,
                                    successor,
                                    workers.leaderRegion().isEmpty()
                                            ? "leadership moves to the only node with a vote"
                                            : "leadership moves to the leader region " + workers.leaderRegion(),
                                    batch);
                        });
            }
        }
    }

    private int maxConcurrentTransfers() {
        return Math.max(maxConcurrentMoves, state.partitions().size() / PARTITIONS_PER_TRANSFER);
    }

    /** Takes one step at a time. A busy leader that is well placed becomes the preferred one, because a cold successor stalls. */
    private void spreadBusyLeaders(List<RegisteredWorker> stable, Now now, MetadataBatch batch) {
        List<LoadSpread.Transfer> transfers = new LoadSpread(state, workers, busy).transfers(stable);
        boolean needsReplica = transfers.stream()
                        .noneMatch(each -> each.partition().configuration().contains(each.to()))
                && index.balances.isEmpty()
                && workers.degraded().isEmpty();
        for (LoadSpread.Transfer transfer : transfers) {
            PartitionState partition = transfer.partition();
            PartitionTracker tracker = trackers.apply(partition.partition());
            if (!batch.isEmpty() || !isSettled(partition, now) || !isWarmEnough(transfer.to(), 1, now)) {
                continue;
            }
            if (needsReplica) {
                replicas.moveFollower(partition, transfer.to(), batch);
            } else if (partition.configuration().contains(transfer.to())
                    && ReplicaBalancer.isNearlyCaughtUp(partition, transfer.to(), tracker)) {
                partition.leader().ifPresent(tracker::avoidNext);
                makePreferred(partition, transfer.to(), "busy partitions are being spread", batch);
            }
        }
        if (transfers.isEmpty()) {
            state.partitions().values().stream()
                    .filter(partition -> busy.contains(partition)
                            && isSettled(partition, now)
                            && !partition.isLedBy(preferredLeader(partition)))
                    .forEach(partition -> partition
                            .leader()
                            .filter(leader -> contains(stable, leader) && contains(stable, preferredLeader(partition)))
                            .ifPresent(leader -> makePreferred(
                                    partition,
                                    leader,
                                    "the leader of a busy partition becomes the preferred one",
                                    batch)));
        }
    }

    private boolean isSettled(PartitionState partition, Now now) {
        return partition.move().isEmpty()
                && now.hasElapsed(trackers.apply(partition.partition()).termSinceNanos, TRANSFER_INTERVAL_MILLIS);
    }

    private void electPreferredLeaders(List<RegisteredWorker> stable, Now now, MetadataBatch batch) {
        List<PartitionState> displaced = state.partitions().values().stream()
                .filter(partition -> !partition.isLedBy(preferredLeader(partition)) && !busy.contains(partition))
                .toList();
        Map<Member, Integer> missing = new TreeMap<>();
        displaced.forEach(partition -> missing.merge(preferredLeader(partition), 1, Integer::sum));
        for (PartitionState partition : displaced) {
            if (!replicas.hasCapacity(batch, maxConcurrentTransfers())) {
                return;
            }
            Member preferred = preferredLeader(partition);
            if (mayLead(partition, preferred, now)
                    && contains(stable, preferred)
                    && isWarmEnough(preferred, missing.getOrDefault(preferred, 0), now)) {
                missing.merge(preferred, -1, Integer::sum);
                makePreferred(partition, preferred, "leadership returns to the preferred leader", batch);
            }
        }
    }

    private static Member preferredLeader(PartitionState partition) {
        return partition.configuration().members().getFirst();
    }

    /** Whether a worker that lacks this many of its leaders may get another. A restarted or recovered one gets them at an even pace. */
    private boolean isWarmEnough(Member member, int missing, Now now) {
        int share = Math.max(missing, index.preferredLeaders(member.worker()));
        long dueMillis = WorkerTracker.STABLE_MILLIS + WARM_UP_MILLIS * (share - missing) / share;
        if (workers.degraded().hasRecoveredWithin(member.worker(), dueMillis - WorkerTracker.STABLE_MILLIS, now)) {
            return false;
        }
        return state.worker(member.worker())
                        .filter(worker -> Incarnation.starts(worker.incarnation()) > 1)
                        .isEmpty()
                || workers.is(member.worker(), tracker -> tracker.hasBeenUpFor(dueMillis, now));
    }

    private static boolean contains(List<RegisteredWorker> workers, Member member) {
        return workers.stream().anyMatch(worker -> worker.member().equals(member));
    }

    /** Whether the member is intact and fully caught up, and the partition is settled. */
    private boolean mayLead(PartitionState partition, Member member, Now now) {
        PartitionTracker tracker = trackers.apply(partition.partition());
        return !tracker.isCorrupted(member)
                && isSettled(partition, now)
                && tracker.leaderReport(partition)
                        .filter(report -> report.peers().stream()
                                .anyMatch(peer -> peer.member().equals(member)
                                        && peer.matchIndex() == report.last().index()))
                        .isPresent();
    }

    /** Changes one preferred leader at a time, so that each step sees the previous one and nothing oscillates. */
    private void balanceLeaders(List<RegisteredWorker> stable, Now now, MetadataBatch batch) {
        List<Member> ascending = ReplicaBalancer.byLoad(stable, worker -> index.preferredLeaders(worker.id())).stream()
                .map(RegisteredWorker::member)
                .toList();
        Map<Member, Integer> ranks = new LinkedHashMap<>();
        ascending.forEach(member -> ranks.put(member, ranks.size()));
        for (Member overloaded : ascending.reversed()) {
            int maxLoad = index.preferredLeaders(overloaded.worker()) - ReplicaBalancer.TOLERATED_DIFFERENCE - 1;
            if (index.preferredLeaders(ascending.getFirst().worker()) > maxLoad) {
                return;
            }
            Optional<Map.Entry<PartitionState, Member>> found = replicas.partitionsOf(overloaded)
                    .flatMap(partition -> partition.configuration().members().stream()
                            .filter(member -> index.preferredLeaders(member.worker()) <= maxLoad
                                    && ranks.containsKey(member)
                                    && canBecomePreferred(partition, overloaded, member, now))
                            .map(member -> Map.entry(partition, member)))
                    .min(Comparator.comparing(each -> ranks.getOrDefault(each.getValue(), 0)));
            if (found.isPresent()) {
                makePreferred(found.get().getKey(), found.get().getValue(), "leaders are being rebalanced", batch);
                return;
            }
        }
    }

    private boolean canBecomePreferred(PartitionState partition, Member from, Member to, Now now) {
        return preferredLeader(partition).equals(from)
                && partition.move().isEmpty()
                && (partition.isLedBy(to) || mayLead(partition, to, now));
    }

    private void makePreferred(PartitionState partition, Member first, String reason, MetadataBatch batch) {
        long termOnDisk = trackers.apply(partition.partition()).termOnDisk;
        batch.startTerm(partition, termOnDisk, partition.configuration().preferring(first), reason);
    }
}
