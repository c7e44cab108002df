package io.quorate.core.controller.placement;

import io.quorate.api.Limits;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Zones;
import io.quorate.core.controller.leadership.PartitionWatch;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.DecisionBatch;
import io.quorate.core.controller.state.Move;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RegisteredWorker;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.message.PartitionReport.PeerProgress;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Replaces replicas: a learner is fed until it is close, then a term with the new configuration starts. Action
 * {@code Replace}.
 *
 * <p>A lost replica is replaced by a worker that has none; a missing one is added and one too many is left out; another
 * WRITE_QUORUM is taken over in the same way, without learners. It goes on under a leader that is not established yet,
 * because with W = N nothing is established before the lost replica is replaced.
 *
 * <p>Nothing begins that would be given up at the same look, or whose target could not commit at present: it waits for
 * workers that can work.
 *
 * <p>A configuration in which no region has a write quorum of its own keeps every acknowledged write in two regions. A
 * lost region cannot be told from one that is cut off, so only a drain gives that guarantee up.
 */
public final class Replacement {
    /** A move whose learner makes no progress for so long is given up. */
    private static final long MOVE_PATIENCE_MILLIS = 60_000;

    private final ClusterState state;
    private final Workers workers;
    private final PartitionIndex index;
    private final ControllerRules rules;
    private Placement placement = new Placement(List.of(), "");

    /** The partitions that are not as they should be and wait for a worker or for their turn. */
    private final BitSet wanting = new BitSet();

    public Replacement(ClusterState state, Workers workers, PartitionIndex index, ControllerRules rules) {
        this.state = state;
        this.workers = workers;
        this.index = index;
        this.rules = rules;
    }

    public BitSet wanting() {
        return wanting;
    }

    /** Who can be given a replica at present. */
    Placement placement() {
        List<RegisteredWorker> good = workers.goodOnes();
        if (!good.equals(placement.workers())) {
            placement = new Placement(good, workers.leaderRegion());
        }
        return placement;
    }

    /** Decides about a partition that has a leader who stays. */
    public void decide(PartitionState partition, PartitionWatch watch, Now now, DecisionBatch batch) {
        Optional<PartitionReport> leader = watch.leaderReport(partition);
        wanting.clear(partition.partition());
        if (partition.inLearningPhase()) {
            proceed(partition, partition.move().orElseThrow(), leader, watch, now, batch);
            return;
        }
        wanting.set(partition.partition(), !asItShouldBe(partition));
        Optional<Configuration> desired = desired(partition, batch);
        if (desired.isEmpty() || leader.isEmpty() || !free(partition, batch) || !mayBegin(partition)) {
            return;
        }
        begin(partition, watch, new Move(Move.Kind.REPAIR, desired.get()), "replicas are to be replaced", batch);
    }

    /** A partition whose repair has to begin anew, as its new replica was lost too, has its turn already. */
    private boolean free(PartitionState partition, DecisionBatch batch) {
        return index.repairs().get(partition.partition())
                || index.repairs().cardinality() + batch.repairs() < rules.repairsAtOnce();
    }

    /** A term that is not established yet is replaced only for a loss. */
    private boolean mayBegin(PartitionState partition) {
        return partition.established()
                || partition.configuration().members().stream().anyMatch(workers::lost);
    }

    /** Begins a move if it leads somewhere; with learners or without, it is one until its last term is established. */
    void begin(PartitionState partition, PartitionWatch watch, Move move, String reason, DecisionBatch batch) {
        List<Member> learners = move.target().members().stream()
                .filter(member -> !partition.configuration().contains(member))
                .toList();
        if (learners.stream().noneMatch(learner -> isLeaving(learner, partition, watch))
                && workers.canWork(move.target())
                && hopeless(partition, move, learners).isEmpty()) {
            batch.learn(partition, learners, move, learners.isEmpty() ? "other settings are taken over" : reason);
        }
    }

    /** Whether an earlier replica of the member is being dropped: its progress would be taken for the new one's. */
    private static boolean isLeaving(Member member, PartitionState partition, PartitionWatch watch) {
        return !partition.needs(member)
                && (watch.reports.containsKey(member.worker())
                        || watch.leaderReport(partition)
                                .flatMap(report -> progress(report, member))
                                .isPresent());
    }

    private void proceed(
            PartitionState partition,
            Move move,
            Optional<PartitionReport> leader,
            PartitionWatch watch,
            Now now,
            DecisionBatch batch) {
        Optional<String> hopeless = hopeless(partition, move, partition.learners());
        if (hopeless.isPresent()) {
            batch.giveUp(partition, hopeless.get());
        } else if (stuck(partition, leader, watch, now)) {
            batch.giveUp(partition, "the new worker does not catch up");
        } else if (leader.filter(report -> caughtUp(partition, report, watch)).isPresent()
                && commits(move.target(), leader)
                && workers.canWork(move.target())
                && holdsAll(move.target(), watch)) {
            batch.start(partition, watch.termOnDisk, move.target(), "the new configuration can work");
        }
    }

    /** Why the move leads nowhere or is not needed, in words that follow "because"; empty when it may go on. */
    private Optional<String> hopeless(PartitionState partition, Move move, List<Member> learners) {
        Configuration target = move.target();
        if (learners.stream().anyMatch(workers::lost)) {
            return Optional.of("the new worker is lost");
        }
        if (target.members().stream().anyMatch(workers::lost) && !workers.canWork(target)) {
            return Optional.of("another replica was lost");
        }
        return switch (move.kind()) {
            case BALANCE -> Optional.of("a replica was lost").filter(why -> incomplete(partition));
            case REPAIR -> Optional.of("it is as it should be").filter(why -> !needed(partition));
        };
    }

    /** Close is enough to replace what is lost. A drain gives up a good copy, so its learners must be as good. */
    private boolean caughtUp(PartitionState partition, PartitionReport leader, PartitionWatch watch) {
        List<PeerProgress> learners = partition.learners().stream()
                .flatMap(learner -> progress(leader, learner).stream())
                .toList();
        if (learners.size() < partition.learners().size()) {
            return false;
        }
        if (watch.fedFromIndex < 0) {
            watch.fedFromIndex = leader.last().index();
        }
        boolean drains = partition.configuration().members().stream().anyMatch(workers::drained);
        return learners.stream()
                .allMatch(learner -> drains
                        ? workers.alive(learner.member()) && rules.isCopied(learner, watch.fedFromIndex)
                        : learner.close());
    }

    /** Whether one of them has a whole state: no whole copy is given up for damaged ones. */
    static boolean holdsAll(Configuration target, PartitionWatch watch) {
        return target.members().stream().anyMatch(member -> !watch.isDamaged(member));
    }

    /** Whether so many members of the target have caught up that its leader need not wait for one. */
    static boolean commits(Configuration target, Optional<PartitionReport> leader) {
        long others = leader.stream()
                .flatMap(report -> report.peers().stream())
                .filter(peer -> peer.close() && target.contains(peer.member()))
                .count();
        return others + 1 >= target.writeQuorum();
    }

    private static Optional<PeerProgress> progress(PartitionReport report, Member learner) {
        return report.peers().stream()
                .filter(peer -> peer.learner() && peer.member().equals(learner))
                .findFirst();
    }

    private static boolean stuck(
            PartitionState partition, Optional<PartitionReport> leader, PartitionWatch watch, Now now) {
        long progress = leader.stream()
                .flatMap(report -> partition.learners().stream().flatMap(learner -> progress(report, learner).stream()))
                .mapToLong(peer -> peer.matchIndex() + peer.snapshotPercent())
                .sum();
        if (progress != watch.progress) {
            watch.progress = progress;
            watch.progressNanos = now.monotonicNanos();
        }
        return now.isPast(watch.progressNanos, MOVE_PATIENCE_MILLIS);
    }

    /** Whether a repair still is one; a member that was not heard yet may be the lost one. */
    private boolean needed(PartitionState partition) {
        Configuration present = partition.configuration();
        return !rules.meets(present, settings())
                || !present.members().stream().allMatch(workers::alive)
                || present.members().stream().anyMatch(workers::drained);
    }

    private boolean incomplete(PartitionState partition) {
        List<Member> members = partition.configuration().members();
        return members.size() < replicas() || members.stream().anyMatch(workers::lost);
    }

    private boolean asItShouldBe(PartitionState partition) {
        Configuration present = partition.configuration();
        return rules.meets(present, settings())
                && present.members().stream().noneMatch(member -> workers.lost(member) || workers.drained(member));
    }

    /** Whose places others are to take now, the lost first. A drained leader stays until somebody else leads. */
    private List<Member> toGo(List<Member> members, PartitionState partition) {
        return members.stream()
                .filter(member -> workers.lost(member) || (workers.drained(member) && !partition.isLedBy(member)))
                .sorted(Comparator.comparing(member -> !workers.lost(member)))
                .toList();
    }

    /**
     * The configuration that the partition should have, as far as it can have it and work now; empty for none. Where
     * the cluster's write quorum cannot work yet, replicas are replaced under the present one.
     */
    public Optional<Configuration> desired(PartitionState partition, DecisionBatch batch) {
        if (asItShouldBe(partition)) {
            return Optional.empty();
        }
        Configuration present = partition.configuration();
        List<Member> members = new ArrayList<>(present.members());
        leaveOut(members, partition);
        replaceThoseToGo(members, partition, batch);
        fill(members, partition.partition(), batch);
        addHeir(members, partition, batch);
        int wanted = settings().effectiveWriteQuorum();
        int kept = Math.min(present.writeQuorum(), members.size());
        return IntStream.of(members.size() >= wanted ? wanted : kept, kept)
                .mapToObj(quorum -> new Configuration(members, quorum))
                .filter(next -> !next.equals(present) && workers.canWork(next))
                .findFirst();
    }

    /** Whether the partition gets nearer to the cluster's settings with the workers that are there. */
    public boolean goesOn(PartitionState partition) {
        Configuration present = partition.configuration();
        return partition.move().isPresent()
                || desired(partition, new DecisionBatch()).isPresent()
                || (rules.meets(present, settings()) && workers.canWork(present));
    }

    /**
     * Leaves out members that are too many: first those that are to go, then the last ones, never the leader while others
     * are left.
     */
    private void leaveOut(List<Member> members, PartitionState partition) {
        while (members.size() > replicas()) {
            Optional<Member> toGo = toGo(members, partition).stream().findFirst();
            members.remove(toGo.orElseGet(() -> members.reversed().stream()
                    .filter(member -> !partition.isLedBy(member))
                    .findFirst()
                    .orElseThrow()));
        }
    }

    private void replaceThoseToGo(List<Member> members, PartitionState partition, DecisionBatch batch) {
        for (Member member : toGo(members, partition)) {
            sameWorker(member)
                    .or(() -> spare(partition.partition(), members, batch, mayReplace(member, members)))
                    .ifPresent(spare -> members.set(members.indexOf(member), spare));
        }
    }

    /** The workers that can take the member's place without giving a region the first write quorum of its own. */
    private Predicate<RegisteredWorker> mayReplace(Member member, List<Member> members) {
        int quorum = settings().effectiveWriteQuorum();
        Map<String, Integer> perRegion = new TreeMap<>();
        members.forEach(each -> perRegion.merge(Zones.region(workers.zone(each)), 1, Integer::sum));
        perRegion.remove("");
        if (workers.drained(member)
                || quorum == 1
                || perRegion.values().stream().anyMatch(count -> count >= quorum)) {
            return _ -> true;
        }
        perRegion.remove(Zones.region(workers.zone(member)));
        return worker -> perRegion.getOrDefault(Zones.region(worker.zone()), 0) + 1 < quorum;
    }

    /** The lost workers whose replicas stay where they are only to keep every write in two regions. */
    public SortedSet<String> awaitedInTheirRegions() {
        SortedSet<String> awaited = new TreeSet<>();
        DecisionBatch none = new DecisionBatch();
        wanting.stream().forEach(number -> {
            List<Member> members =
                    state.partition(number).orElseThrow().configuration().members();
            members.stream()
                    .filter(member -> workers.lost(member) && !awaited.contains(member.worker()))
                    .filter(member -> spare(number, members, none, mayReplace(member, members))
                            .isEmpty())
                    .filter(_ -> spare(number, members, none).isPresent())
                    .forEach(member -> awaited.add(member.worker()));
        });
        return awaited;
    }

    /** The lost member's worker on the disk that it has now. */
    private Optional<Member> sameWorker(Member lost) {
        return state.worker(lost.worker())
                .map(RegisteredWorker::member)
                .filter(member -> !member.equals(lost) && workers.good(member));
    }

    /** Adds workers without a replica until there are REPLICAS members, as far as there are any. */
    public void fill(List<Member> members, int partition, DecisionBatch batch) {
        while (members.size() < replicas()) {
            Optional<Member> spare = spare(partition, members, batch);
            if (spare.isEmpty()) {
                return;
            }
            members.add(spare.get());
        }
    }

    /** A leader that is to go and has nobody to lead after it gets one more member for a while. */
    private void addHeir(List<Member> members, PartitionState partition, DecisionBatch batch) {
        boolean needsOne = members.stream().anyMatch(member -> partition.isLedBy(member) && workers.drained(member))
                && members.stream().noneMatch(workers::good);
        if (needsOne && members.size() < Limits.MAX_REPLICAS) {
            spare(partition.partition(), members, batch).ifPresent(members::add);
        }
    }

    /** A worker without a replica. */
    private Optional<Member> spare(int partition, List<Member> members, DecisionBatch batch) {
        return spare(partition, members, batch, _ -> true);
    }

    private Optional<Member> spare(
            int partition, List<Member> members, DecisionBatch batch, Predicate<RegisteredWorker> allowed) {
        return placement()
                .spare(partition, members, worker -> index.replicas(worker.id()) + batch.planned(worker.id()), allowed);
    }

    private int replicas() {
        return settings().replicas();
    }

    private ClusterSettings settings() {
        return state.settings().orElseThrow();
    }
}
