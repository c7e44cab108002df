package io.quorate.core.controller.placement;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Incarnation;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.cluster.Zones;
import io.quorate.core.controller.leadership.PartitionTracker;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.Move;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RegisteredWorker;
import io.quorate.core.message.PartitionReport.PeerProgress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    private static final int TOLERATED_DIFFERENCE = 1;
    private static final int MAX_PAIRS = 16;

    /** No replica is removed before its successor exists until this long after a restart, since the next may follow. */
    private static final long RESTART_PAUSE_MILLIS = 300_000;

    private final ClusterState state;
    private final Workers workers;
    private final PartitionIndex index;
    private final Replacement replacement;
    private final IntFunction<PartitionTracker> trackers;
    private final int maxConcurrentMoves;
    private final PlacementPenalty penalty;
    private final BusyPartitions busy = new BusyPartitions();

    public Balancer(
            ClusterState state,
            Workers workers,
            PartitionIndex index,
            Replacement replacement,
            IntFunction<PartitionTracker> trackers,
            int maxConcurrentMoves) {
        this.state = state;
        this.workers = workers;
        this.index = index;
        this.replacement = replacement;
        this.trackers = trackers;
        this.maxConcurrentMoves = maxConcurrentMoves;
        this.penalty = new PlacementPenalty(workers.leaderRegion());
    }

    public BusyPartitions busy() {
        return busy;
    }

    public void propose(Now now, MetadataBatch batch) {
        if (!clusterIsStable() || !hasCapacity(batch, maxConcurrentMoves * receivers())) {
            return;
        }
        List<RegisteredWorker> stable = workers.healthyWorkers().stream()
                .filter(worker ->
                        workers.is(worker.id(), tracker -> tracker.stable(now)) && workers.fit(worker.member()))
                .toList();
        List<RegisteredWorker> inRegion = stable.stream()
                .filter(worker -> workers.inLeaderRegion(worker.member()))
                .toList();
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
        if (!workers.degraded().isEmpty()) {
            return;
        }
        if (batch.isEmpty()) {
            balanceZones(stable, batch);
        }
        if (batch.isEmpty()) {
            balanceReplicas(stable, batch);
        }
        if (batch.isEmpty() && index.balances().isEmpty()) {
            balanceLoops(stable, now, batch);
        }
    }

    /** Whether every partition is established and needs no repair, and every worker with replicas is alive. */
    private boolean clusterIsStable() {
        return index.unestablished().isEmpty()
                && index.repairs().isEmpty()
                && replacement.pendingRepairs().isEmpty()
                && state.workers().values().stream()
                        .allMatch(worker -> index.replicas(worker.id()) == 0 || workers.alive(worker.member()));
    }

    /** Returns how many workers may receive replicas at once: those below the average, up to a limit, and at least one. */
    private int receivers() {
        IntSummaryStatistics loads =
                state.workers().keySet().stream().mapToInt(index::replicas).summaryStatistics();
        long underloaded = state.workers().keySet().stream()
                .filter(worker -> index.replicas(worker) + TOLERATED_DIFFERENCE < loads.getAverage())
                .count();
        return (int) Math.max(1, Math.min(underloaded, loads.getCount() / WORKERS_PER_RECEIVER));
    }

    private boolean hasCapacity(MetadataBatch batch, int limit) {
        return index.balances().cardinality() + batch.balances() + batch.starts() < limit;
    }

    /** Under load a remote log never equals the leader's, so a nearly caught-up member suffices. */
    private void moveToLeaderRegion(List<RegisteredWorker> inRegion, Now now, MetadataBatch batch) {
        for (PartitionState partition : state.partitions().values()) {
            PartitionTracker tracker = trackers.apply(partition.partition());
            List<Member> members = partition.configuration().members();
            Optional<Member> remoteLeader = partition.leader().filter(leader -> !workers.inLeaderRegion(leader));
            if ((remoteLeader.isPresent() || !workers.inLeaderRegion(members.getFirst()))
                    && hasCapacity(batch, maxConcurrentTransfers())
                    && isSettled(partition, now)) {
                members.stream()
                        .filter(member -> contains(inRegion, member) && isNearlyCaughtUp(partition, member, tracker))
                        .findFirst()
                        .ifPresent(successor -> {
                            remoteLeader.ifPresent(tracker::avoidNext);
                            makePreferred(
                                    partition,
                                    successor,
                                    "leadership moves to the leader region " + workers.leaderRegion(),
                                    batch);
                        });
            }
        }
    }

    private static boolean isNearlyCaughtUp(PartitionState partition, Member member, PartitionTracker tracker) {
        return !tracker.isCorrupted(member)
                && (partition.isLedBy(member)
                        || tracker.peer(partition, member)
                                .filter(PeerProgress::hasCaughtUp)
                                .isPresent());
    }

    private int maxConcurrentTransfers() {
        return Math.max(maxConcurrentMoves, state.partitions().size() / PARTITIONS_PER_TRANSFER);
    }

    /** Takes one step at a time. A busy leader that is well placed becomes the preferred one, because a cold successor stalls. */
    private void spreadBusyLeaders(List<RegisteredWorker> stable, Now now, MetadataBatch batch) {
        List<LoadSpread.Transfer> transfers = new LoadSpread(state, workers, busy).transfers(stable);
        boolean needsReplica = transfers.stream()
                        .noneMatch(each -> each.partition().configuration().contains(each.to()))
                && index.balances().isEmpty()
                && workers.degraded().isEmpty();
        for (LoadSpread.Transfer transfer : transfers) {
            PartitionState partition = transfer.partition();
            PartitionTracker tracker = trackers.apply(partition.partition());
            if (!batch.isEmpty() || !isSettled(partition, now) || !isWarmEnough(transfer.to(), 1, now)) {
                continue;
            }
            if (needsReplica) {
                partition.configuration().members().reversed().stream()
                        .filter(member -> movable(partition, member, transfer.to()))
                        .findFirst()
                        .ifPresent(member -> move(partition, member, transfer.to(), batch));
            } else if (partition.configuration().contains(transfer.to())
                    && isNearlyCaughtUp(partition, transfer.to(), tracker)) {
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
            if (!hasCapacity(batch, maxConcurrentTransfers())) {
                return;
            }
            Member preferred = preferredLeader(partition);
            PartitionTracker tracker = trackers.apply(partition.partition());
            if (partition.move().isEmpty()
                    && mayLead(partition, preferred, tracker, now)
                    && contains(stable, preferred)
                    && isWarmEnough(preferred, missing.getOrDefault(preferred, 0), now)) {
                missing.merge(preferred, -1, Integer::sum);
                batch.startTerm(
                        partition,
                        tracker.termOnDisk,
                        partition.configuration(),
                        "leadership returns to the preferred leader");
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

    /** Whether the member is intact and fully caught up, and the term is old enough. */
    private static boolean mayLead(PartitionState partition, Member member, PartitionTracker tracker, Now now) {
        return !tracker.isCorrupted(member)
                && now.hasElapsed(tracker.termSinceNanos, TRANSFER_INTERVAL_MILLIS)
                && tracker.leaderReport(partition)
                        .filter(report -> report.peers().stream()
                                .anyMatch(peer -> peer.member().equals(member)
                                        && peer.matchIndex() == report.last().index()))
                        .isPresent();
    }

    /** Changes one preferred leader at a time, so that each step sees the previous one and nothing oscillates. */
    private void balanceLeaders(List<RegisteredWorker> stable, Now now, MetadataBatch batch) {
        List<Member> ascending = byLoad(stable, worker -> index.preferredLeaders(worker.id())).stream()
                .map(RegisteredWorker::member)
                .toList();
        Map<Member, Integer> ranks = new LinkedHashMap<>();
        ascending.forEach(member -> ranks.put(member, ranks.size()));
        for (Member overloaded : ascending.reversed()) {
            int maxLoad = index.preferredLeaders(overloaded.worker()) - TOLERATED_DIFFERENCE - 1;
            if (index.preferredLeaders(ascending.getFirst().worker()) > maxLoad) {
                return;
            }
            Optional<Map.Entry<PartitionState, Member>> found = partitionsOf(overloaded)
                    .flatMap(partition -> partition.configuration().members().stream()
                            .filter(member -> index.preferredLeaders(member.worker()) <= maxLoad
                                    && ranks.containsKey(member)
                                    && canBecomePreferred(partition, new Pair(overloaded, member), now))
                            .map(member -> Map.entry(partition, member)))
                    .min(Comparator.comparing(each -> ranks.getOrDefault(each.getValue(), 0)));
            if (found.isPresent()) {
                makePreferred(found.get().getKey(), found.get().getValue(), "leaders are being rebalanced", batch);
                return;
            }
        }
    }

    /** Returns those that may be moved to even out the counts. */
    private Stream<PartitionState> partitionsOf(Member member) {
        return state.partitions(index.of(member.worker())).filter(partition -> !busy.contains(partition));
    }

    private static List<RegisteredWorker> byLoad(List<RegisteredWorker> workers, ToIntFunction<RegisteredWorker> load) {
        return workers.stream()
                .sorted(Comparator.comparingInt(load).thenComparing(RegisteredWorker::id))
                .toList();
    }

    private boolean canBecomePreferred(PartitionState partition, Pair pair, Now now) {
        List<Member> members = partition.configuration().members();
        PartitionTracker tracker = trackers.apply(partition.partition());
        return members.getFirst().equals(pair.overloaded)
                && members.contains(pair.underloaded)
                && partition.move().isEmpty()
                && (partition.isLedBy(pair.underloaded) || mayLead(partition, pair.underloaded, tracker, now));
    }

    private void makePreferred(PartitionState partition, Member first, String reason, MetadataBatch batch) {
        List<Member> members = new ArrayList<>(partition.configuration().members());
        Collections.swap(members, 0, members.indexOf(first));
        Configuration next =
                new Configuration(members, partition.configuration().writeQuorum());
        long termOnDisk = trackers.apply(partition.partition()).termOnDisk;
        batch.startTerm(partition, termOnDisk, next, reason);
    }

    /** A more loaded and a less loaded worker. */
    private record Pair(Member overloaded, Member underloaded) {}

    /** Returns the pairs whose loads differ by more than the tolerance, most loaded first. */
    private static List<Pair> pairs(List<RegisteredWorker> stable, ToIntFunction<RegisteredWorker> load) {
        List<RegisteredWorker> ascending = byLoad(stable, load);
        return ascending.reversed().stream()
                .flatMap(overloaded -> ascending.stream()
                        .takeWhile(underloaded ->
                                load.applyAsInt(overloaded) - load.applyAsInt(underloaded) > TOLERATED_DIFFERENCE)
                        .map(underloaded -> new Pair(overloaded.member(), underloaded.member())))
                .limit(MAX_PAIRS)
                .toList();
    }

    private void balanceZones(List<RegisteredWorker> stable, MetadataBatch batch) {
        List<String> zones =
                stable.stream().map(RegisteredWorker::zone).distinct().toList();
        if (zones.size() < 2) {
            return;
        }
        for (PartitionState partition : state.partitions().values()) {
            if (!hasCapacity(batch, maxConcurrentMoves)) {
                return;
            }
            if (partition.move().isEmpty()) {
                partition.configuration().members().reversed().stream()
                        .filter(member -> !partition.isLedBy(member) && hasBetterZone(partition, member, zones))
                        .flatMap(member -> betterPlacement(partition, member).stream())
                        .findFirst()
                        .ifPresent(pair -> move(partition, pair.overloaded, pair.underloaded, batch));
            }
        }
    }

    private boolean hasBetterZone(PartitionState partition, Member member, List<String> zones) {
        List<String> others = otherZones(partition, member);
        int present = penalty.of(workers.zone(member), others);
        return present > 0 && zones.stream().anyMatch(zone -> penalty.of(zone, others) < present);
    }

    private Optional<Pair> betterPlacement(PartitionState partition, Member member) {
        List<Member> others = partition.configuration().without(member);
        return replacement
                .placement()
                .pickWorker(partition.partition(), others, worker -> index.replicas(worker.id()), _ -> true)
                .filter(target -> gain(partition, member, target) > 0)
                .map(target -> new Pair(member, target));
    }

    /** Returns by how much a move would reduce the placement penalty. */
    private int gain(PartitionState partition, Member from, Member to) {
        List<String> others = otherZones(partition, from);
        return penalty.of(workers.zone(from), others) - penalty.of(workers.zone(to), others);
    }

    private List<String> otherZones(PartitionState partition, Member member) {
        return partition.configuration().without(member).stream()
                .map(workers::zone)
                .toList();
    }

    /**
     * Also balances each region and each zone separately, because the largest differences may be between them and
     * unavoidable.
     */
    private void balanceReplicas(List<RegisteredWorker> stable, MetadataBatch batch) {
        List<Pair> uneven = Stream.<Function<RegisteredWorker, String>>of(
                        _ -> "", worker -> Zones.region(worker.zone()), RegisteredWorker::zone)
                .flatMap(
                        group -> stable.stream()
                                .collect(Collectors.groupingBy(group, TreeMap::new, Collectors.toList()))
                                .values()
                                .stream())
                .distinct()
                .flatMap(some -> pairs(some, worker -> index.replicas(worker.id())).stream())
                .toList();
        for (Pair pair : uneven) {
            Optional<PartitionState> found = partitionsOf(pair.overloaded)
                    .filter(partition -> movable(partition, pair.overloaded, pair.underloaded))
                    .findFirst();
            if (found.isPresent()) {
                move(found.get(), pair.overloaded, pair.underloaded, batch);
                return;
            }
        }
    }

    /**
     * Evens out the loops of each process, one replica at a time. They must not hold two replicas of a partition, so the
     * replica leaves the process first, and rebalancing or repair then brings one to the least loaded loop.
     */
    private void balanceLoops(List<RegisteredWorker> stable, Now now, MetadataBatch batch) {
        Map<ProcessId, List<RegisteredWorker>> processes = stable.stream()
                .filter(worker -> !workers.siblings(worker.id()).isEmpty())
                .collect(Collectors.groupingBy(worker -> worker.loop().process(), TreeMap::new, Collectors.toList()));
        List<Member> overloaded = processes.values().stream()
                .flatMap(loops -> pairs(loops, worker -> index.replicas(worker.id())).stream())
                .map(Pair::overloaded)
                .distinct()
                .sorted(Comparator.comparingInt(loop -> -index.replicas(loop.worker())))
                .toList();
        for (Member from : overloaded) {
            if (batch.isEmpty()) {
                partitionsOf(from)
                        .filter(partition -> !partition.isLedBy(from))
                        .findFirst()
                        .ifPresent(partition -> moveOutOfProcess(partition, from, now, batch));
            }
        }
    }

    /** Moves the replica to another process in an equally good zone. Without one, removes it if the others suffice. */
    private void moveOutOfProcess(PartitionState partition, Member from, Now now, MetadataBatch batch) {
        Configuration current = partition.configuration();
        PartitionTracker tracker = trackers.apply(partition.partition());
        List<Member> others = current.without(from);
        Optional<Member> spare = replacement.pickWorker(
                partition.partition(), current.members(), batch, worker -> gain(partition, from, worker.member()) >= 0);
        if (spare.isPresent()) {
            move(partition, from, spare.get(), batch);
        } else if (others.size() >= Math.max(2, current.writeQuorum())
                && others.stream()
                        .allMatch(member -> workers.healthy(member) && isNearlyCaughtUp(partition, member, tracker))
                && workers.all().stream()
                        .allMatch(worker -> worker.down() || worker.hasBeenUpFor(RESTART_PAUSE_MILLIS, now))) {
            batch.startMove(
                    partition,
                    List.of(),
                    new Move(Move.Kind.BALANCE, new Configuration(others, current.writeQuorum())),
                    "a replica moves to another loop of " + from.process());
        }
    }

    private boolean movable(PartitionState partition, Member from, Member to) {
        Configuration configuration = partition.configuration();
        return partition.move().isEmpty()
                && index.balances(to.worker()) < maxConcurrentMoves
                && configuration.contains(from)
                && !partition.isLedBy(from)
                && configuration.members().stream().map(Member::process).noneMatch(to.process()::equals)
                && !workers.siblingMayHold(to.worker(), partition)
                && gain(partition, from, to) >= 0;
    }

    private void move(PartitionState partition, Member from, Member to, MetadataBatch batch) {
        List<Member> members = new ArrayList<>(partition.configuration().members());
        members.set(members.indexOf(from), to);
        Configuration target =
                new Configuration(members, partition.configuration().writeQuorum());
        replacement.startMove(
                partition,
                trackers.apply(partition.partition()),
                new Move(Move.Kind.BALANCE, target),
                "replicas are being rebalanced",
                batch);
    }
}
