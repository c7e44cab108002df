package io.quorate.core.controller.placement;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Location;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.cluster.Zones;
import io.quorate.core.controller.leadership.PartitionTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.Move;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RegisteredWorker;
import io.quorate.core.message.PartitionReport.PeerProgress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps of the {@link Balancer} that copy data: they spread replicas evenly over zones, workers and loops. */
final class ReplicaBalancer {
    static final int TOLERATED_DIFFERENCE = 1;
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
    private final BusyPartitions busy;

    ReplicaBalancer(Replacement replacement, IntFunction<PartitionTracker> trackers, int maxConcurrentMoves) {
        this.state = replacement.state;
        this.workers = replacement.workers;
        this.index = replacement.index;
        this.replacement = replacement;
        this.trackers = trackers;
        this.maxConcurrentMoves = maxConcurrentMoves;
        this.penalty = new PlacementPenalty(workers.leaderRegion());
        this.busy = replacement.busy;
    }

    void propose(List<RegisteredWorker> stable, Now now, MetadataBatch batch) {
        balanceLocations(stable, batch);
        if (batch.isEmpty()) {
            balanceReplicas(stable, batch);
        }
        if (batch.isEmpty() && index.balances.isEmpty()) {
            balanceLoops(stable, now, batch);
        }
    }

    /** Moves one of the partition's followers to a worker, if its placement allows that. */
    void moveFollower(PartitionState partition, Member to, MetadataBatch batch) {
        partition.configuration().members().reversed().stream()
                .filter(member -> movable(partition, member, to))
                .findFirst()
                .ifPresent(member -> move(partition, member, to, batch));
    }

    boolean hasCapacity(MetadataBatch batch, int limit) {
        return index.balances.cardinality() + batch.balances() + batch.starts() < limit;
    }

    static boolean isNearlyCaughtUp(PartitionState partition, Member member, PartitionTracker tracker) {
        return !tracker.isCorrupted(member)
                && (partition.isLedBy(member)
                        || tracker.peer(partition, member)
                                .filter(PeerProgress::hasCaughtUp)
                                .isPresent());
    }

    /** Returns those that may be moved to even out the counts. */
    Stream<PartitionState> partitionsOf(Member member) {
        return state.partitions(index.of(member.worker())).filter(partition -> !busy.contains(partition));
    }

    static List<RegisteredWorker> byLoad(List<RegisteredWorker> workers, ToIntFunction<RegisteredWorker> load) {
        return workers.stream()
                .sorted(Comparator.comparingInt(load).thenComparing(RegisteredWorker::id))
                .toList();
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

    private void balanceLocations(List<RegisteredWorker> stable, MetadataBatch batch) {
        List<Location> locations = stable.stream()
                .map(RegisteredWorker::member)
                .map(this::location)
                .distinct()
                .toList();
        if (locations.size() < 2) {
            return;
        }
        for (PartitionState partition : state.partitions().values()) {
            if (!hasCapacity(batch, maxConcurrentMoves)) {
                return;
            }
            if (partition.move().isEmpty()) {
                partition.configuration().members().reversed().stream()
                        .filter(member -> !partition.isLedBy(member) && hasBetterLocation(partition, member, locations))
                        .flatMap(member -> betterPlacement(partition, member).stream())
                        .findFirst()
                        .ifPresent(pair -> move(partition, pair.overloaded, pair.underloaded, batch));
            }
        }
    }

    private boolean hasBetterLocation(PartitionState partition, Member member, List<Location> locations) {
        List<Location> others = otherLocations(partition, member);
        int present = penalty.of(location(member), others);
        return present > 0 && locations.stream().anyMatch(each -> penalty.of(each, others) < present);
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
        List<Location> others = otherLocations(partition, from);
        return penalty.of(location(from), others) - penalty.of(location(to), others);
    }

    private Location location(Member member) {
        return workers.location(member.worker()).declared();
    }

    private List<Location> otherLocations(PartitionState partition, Member member) {
        return partition.configuration().without(member).stream()
                .map(this::location)
                .toList();
    }

    /**
     * Also balances each region, each zone and each machine separately, because the largest differences may be between them and
     * unavoidable.
     */
    private void balanceReplicas(List<RegisteredWorker> stable, MetadataBatch batch) {
        List<Pair> uneven = Stream.<Function<RegisteredWorker, String>>of(
                        _ -> "",
                        worker -> Zones.region(worker.zone()),
                        RegisteredWorker::zone,
                        worker -> location(worker.member()).machine())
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
