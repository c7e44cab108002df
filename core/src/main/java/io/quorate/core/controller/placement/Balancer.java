package io.quorate.core.controller.placement;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Zones;
import io.quorate.core.controller.leadership.PartitionWatch;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.DecisionBatch;
import io.quorate.core.controller.state.Elected;
import io.quorate.core.controller.state.Move;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RegisteredWorker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Spreads the load while nothing is wrong: leaders return to their preferred primaries, preferred primaries and
 * replicas go from those that have many to those that have few, and out of crowded regions and zones.
 *
 * <p>Everything is paced by MOVES_AT_ONCE, and within a region leadership moves only when the logs are equal.
 */
public final class Balancer {
    /** Leaderships that return at a time are at most one for so many partitions, or MOVES_AT_ONCE if that is more. */
    private static final int PARTITIONS_PER_RETURN = 32;

    /** Leadership of one partition returns to its preferred primary at most once in this time. */
    private static final long RETURN_PAUSE_MILLIS = 10_000;

    private static final int TOLERATED_DIFFERENCE = 1;
    private static final int MOST_PAIRS = 16;

    private final ClusterState state;
    private final Workers workers;
    private final PartitionIndex index;
    private final Replacement replacement;
    private final IntFunction<PartitionWatch> watches;
    private final int movesAtOnce;
    private final Crowding crowding;

    public Balancer(
            ClusterState state,
            Workers workers,
            PartitionIndex index,
            Replacement replacement,
            IntFunction<PartitionWatch> watches,
            int movesAtOnce) {
        this.state = state;
        this.workers = workers;
        this.index = index;
        this.replacement = replacement;
        this.watches = watches;
        this.movesAtOnce = movesAtOnce;
        this.crowding = new Crowding(workers.leaderRegion());
    }

    public void decide(Now now, DecisionBatch batch) {
        if (!calm() || !free(batch)) {
            return;
        }
        List<RegisteredWorker> steady = workers.goodOnes().stream()
                .filter(worker -> workers.known(worker.id())
                        .map(watch -> watch.steady(now))
                        .orElse(false))
                .toList();
        List<RegisteredWorker> home = steady.stream()
                .filter(worker -> workers.atHome(worker.member()))
                .toList();
        List<RegisteredWorker> leading = home.isEmpty() ? steady : home;
        if (!home.isEmpty()) {
            bringHome(home, now, batch);
        }
        if (batch.isEmpty()) {
            returnLeaders(leading, now, batch);
        }
        if (batch.isEmpty()) {
            spreadPrimaries(leading, now, batch);
        }
        if (batch.isEmpty()) {
            spreadZones(steady, batch);
        }
        if (batch.isEmpty()) {
            spreadReplicas(steady, batch);
        }
    }

    /** Whether every partition has what it should have and every worker that carries something is there. */
    private boolean calm() {
        return index.unestablished().isEmpty()
                && index.repairs().isEmpty()
                && replacement.wanting().isEmpty()
                && state.workers().values().stream()
                        .allMatch(worker -> index.replicas(worker.id()) == 0 || workers.alive(worker.member()));
    }

    private boolean free(DecisionBatch batch) {
        return free(batch, movesAtOnce);
    }

    private boolean free(DecisionBatch batch, int atOnce) {
        return index.balances().cardinality() + batch.balances() + batch.starts() < atOnce;
    }

    /** Under load no log far away ever equals the leader's, so the leader is replaced once one is close. */
    private void bringHome(List<RegisteredWorker> home, Now now, DecisionBatch batch) {
        for (PartitionState partition : state.partitions().values()) {
            PartitionWatch watch = watches.apply(partition.partition());
            List<Member> members = partition.configuration().members();
            Optional<Member> away = partition.elected().map(Elected::leader).filter(leader -> !workers.atHome(leader));
            if ((away.isPresent() || !workers.atHome(members.getFirst()))
                    && free(batch, returnsAtOnce())
                    && partition.move().isEmpty()
                    && now.isPast(watch.termSinceNanos, RETURN_PAUSE_MILLIS)) {
                members.stream()
                        .filter(member -> contains(home, member) && isClose(partition, member, watch))
                        .findFirst()
                        .ifPresent(heir -> {
                            away.ifPresent(watch::avoidNext);
                            putFirst(partition, heir, "leaders belong in " + workers.leaderRegion(), batch);
                        });
            }
        }
    }

    private static boolean isClose(PartitionState partition, Member member, PartitionWatch watch) {
        return !watch.isDamaged(member)
                && (partition.isLedBy(member)
                        || watch.leaderReport(partition).stream()
                                .flatMap(report -> report.peers().stream())
                                .anyMatch(peer -> peer.member().equals(member) && peer.close()));
    }

    private int returnsAtOnce() {
        return Math.max(movesAtOnce, state.partitions().size() / PARTITIONS_PER_RETURN);
    }

    private void returnLeaders(List<RegisteredWorker> steady, Now now, DecisionBatch batch) {
        for (PartitionState partition : state.partitions().values()) {
            if (!free(batch, returnsAtOnce())) {
                return;
            }
            Member preferred = partition.configuration().members().getFirst();
            PartitionWatch watch = watches.apply(partition.partition());
            if (!partition.isLedBy(preferred)
                    && contains(steady, preferred)
                    && partition.move().isEmpty()
                    && mayLead(partition, preferred, watch, now)) {
                batch.start(
                        partition,
                        watch.termOnDisk,
                        partition.configuration(),
                        "leadership returns to the preferred primary");
            }
        }
    }

    private static boolean contains(List<RegisteredWorker> workers, Member member) {
        return workers.stream().anyMatch(worker -> worker.member().equals(member));
    }

    /** Whether the member's log is equal to the leader's and the partition was left alone for a while. */
    private static boolean mayLead(PartitionState partition, Member member, PartitionWatch watch, Now now) {
        return !watch.isDamaged(member)
                && now.isPast(watch.termSinceNanos, RETURN_PAUSE_MILLIS)
                && watch.leaderReport(partition)
                        .filter(report -> report.peers().stream()
                                .anyMatch(peer -> peer.member().equals(member)
                                        && peer.matchIndex() == report.last().index()))
                        .isPresent();
    }

    /**
     * Moves one primary at a time, so that the next move is decided on what this one changed and nothing goes back and
     * forth.
     */
    private void spreadPrimaries(List<RegisteredWorker> steady, Now now, DecisionBatch batch) {
        for (Pair pair : pairs(steady, worker -> index.primaries(worker.id()))) {
            Optional<PartitionState> found = state.partitions().values().stream()
                    .filter(partition -> mayGoFirst(partition, pair, now))
                    .findFirst();
            if (found.isPresent()) {
                putFirst(found.get(), pair.less, "leaderships are spread", batch);
                return;
            }
        }
    }

    private boolean mayGoFirst(PartitionState partition, Pair pair, Now now) {
        List<Member> members = partition.configuration().members();
        PartitionWatch watch = watches.apply(partition.partition());
        return members.getFirst().equals(pair.more)
                && members.contains(pair.less)
                && partition.move().isEmpty()
                && (partition.isLedBy(pair.less) || mayLead(partition, pair.less, watch, now));
    }

    private void putFirst(PartitionState partition, Member first, String reason, DecisionBatch batch) {
        List<Member> members = new ArrayList<>(partition.configuration().members());
        Collections.swap(members, 0, members.indexOf(first));
        Configuration next =
                new Configuration(members, partition.configuration().writeQuorum());
        long termOnDisk = watches.apply(partition.partition()).termOnDisk;
        batch.start(partition, termOnDisk, next, reason);
    }

    /** A worker that carries more than it need, and one that carries less. */
    private record Pair(Member more, Member less) {}

    /** The pairs whose loads differ by more than need be, the greatest difference first. */
    private static List<Pair> pairs(List<RegisteredWorker> steady, ToIntFunction<RegisteredWorker> load) {
        List<RegisteredWorker> ascending = steady.stream()
                .sorted(Comparator.comparingInt(load).thenComparing(RegisteredWorker::id))
                .toList();
        return ascending.reversed().stream()
                .flatMap(more -> ascending.stream()
                        .filter(less -> load.applyAsInt(more) - load.applyAsInt(less) > TOLERATED_DIFFERENCE)
                        .map(less -> new Pair(more.member(), less.member())))
                .limit(MOST_PAIRS)
                .toList();
    }

    private void spreadZones(List<RegisteredWorker> steady, DecisionBatch batch) {
        List<String> zones =
                steady.stream().map(RegisteredWorker::zone).distinct().toList();
        if (zones.size() < 2) {
            return;
        }
        for (PartitionState partition : state.partitions().values()) {
            if (!free(batch)) {
                return;
            }
            if (partition.move().isEmpty()) {
                partition.configuration().members().reversed().stream()
                        .filter(member -> !partition.isLedBy(member) && isCrowded(partition, member, zones))
                        .flatMap(member -> elsewhere(partition, member).stream())
                        .findFirst()
                        .ifPresent(pair -> move(partition, pair.more, pair.less, batch));
            }
        }
    }

    /** Whether one of these zones would be a better place for the member's replica. */
    private boolean isCrowded(PartitionState partition, Member member, List<String> zones) {
        List<String> others = zonesBeside(partition, member);
        int present = crowding.of(workers.zone(member), others);
        return present > 0 && zones.stream().anyMatch(zone -> crowding.of(zone, others) < present);
    }

    private Optional<Pair> elsewhere(PartitionState partition, Member member) {
        List<Member> others = new ArrayList<>(partition.configuration().members());
        others.remove(member);
        return replacement
                .placement()
                .spare(partition.partition(), others, worker -> index.replicas(worker.id()))
                .filter(spare -> gain(partition, member, spare) > 0)
                .map(spare -> new Pair(member, spare));
    }

    /** How much less crowded a replica would be after a move. */
    private int gain(PartitionState partition, Member from, Member to) {
        List<String> others = zonesBeside(partition, from);
        return crowding.of(workers.zone(from), others) - crowding.of(workers.zone(to), others);
    }

    private List<String> zonesBeside(PartitionState partition, Member member) {
        return partition.configuration().members().stream()
                .filter(other -> !other.equals(member))
                .map(workers::zone)
                .toList();
    }

    /** Each region has a turn of its own, since the greatest differences may lie between regions and have to stay. */
    private void spreadReplicas(List<RegisteredWorker> steady, DecisionBatch batch) {
        Map<String, List<RegisteredWorker>> regions = steady.stream()
                .collect(Collectors.groupingBy(
                        worker -> Zones.region(worker.zone()), TreeMap::new, Collectors.toList()));
        List<Pair> uneven = Stream.concat(Stream.of(steady), regions.values().stream())
                .distinct()
                .flatMap(some -> pairs(some, worker -> index.replicas(worker.id())).stream())
                .toList();
        for (Pair pair : uneven) {
            Optional<PartitionState> found = state.partitions().values().stream()
                    .filter(partition -> movable(partition, pair.more, pair.less))
                    .findFirst();
            if (found.isPresent()) {
                move(found.get(), pair.more, pair.less, batch);
                return;
            }
        }
    }

    private boolean movable(PartitionState partition, Member from, Member to) {
        Configuration configuration = partition.configuration();
        return partition.move().isEmpty()
                && configuration.contains(from)
                && !partition.isLedBy(from)
                && configuration.memberOf(to.worker()).isEmpty()
                && gain(partition, from, to) >= 0;
    }

    private void move(PartitionState partition, Member from, Member to, DecisionBatch batch) {
        List<Member> members = new ArrayList<>(partition.configuration().members());
        members.set(members.indexOf(from), to);
        Configuration target =
                new Configuration(members, partition.configuration().writeQuorum());
        replacement.begin(
                partition,
                watches.apply(partition.partition()),
                new Move(Move.Kind.BALANCE, target),
                "replicas are spread",
                batch);
    }
}
