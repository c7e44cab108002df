package io.quorate.core.controller.placement;

import io.quorate.api.Limits;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Zones;
import io.quorate.core.controller.leadership.PartitionTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.MetadataBatch;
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
    private static final long MOVE_TIMEOUT_MILLIS = 60_000;

    private final ClusterState state;
    private final Workers workers;
    private final PartitionIndex index;
    private final ControllerRules rules;
    private Placement placement = new Placement(List.of(), "");

    /** The partitions that are not as they should be and wait for a worker or for their turn. */
    private final BitSet pendingRepairs = new BitSet();

    public Replacement(ClusterState state, Workers workers, PartitionIndex index, ControllerRules rules) {
        this.state = state;
        this.workers = workers;
        this.index = index;
        this.rules = rules;
    }

    public BitSet pendingRepairs() {
        return pendingRepairs;
    }

    /** Who can be given a replica at present. */
    Placement placement() {
        List<RegisteredWorker> healthy = workers.healthyWorkers();
        if (!healthy.equals(placement.workers())) {
            placement = new Placement(healthy, workers.leaderRegion());
        }
        return placement;
    }

    /** Decides about a partition that has a leader who stays. */
    public void propose(PartitionState partition, PartitionTracker tracker, Now now, MetadataBatch batch) {
        Optional<PartitionReport> leader = tracker.leaderReport(partition);
        pendingRepairs.clear(partition.partition());
        if (partition.inLearningPhase()) {
            proceed(partition, partition.move().orElseThrow(), leader, tracker, now, batch);
            return;
        }
        pendingRepairs.set(partition.partition(), !needsNoRepair(partition));
        Optional<Configuration> desired = desired(partition, batch);
        if (desired.isEmpty() || leader.isEmpty() || !hasRepairSlot(partition, batch) || !mayStart(partition)) {
            return;
        }
        startMove(partition, tracker, new Move(Move.Kind.REPAIR, desired.get()), "replicas are to be replaced", batch);
    }

    /** A partition whose repair has to begin anew, as its new replica was lost too, has its turn already. */
    private boolean hasRepairSlot(PartitionState partition, MetadataBatch batch) {
        return index.repairs().get(partition.partition())
                || index.repairs().cardinality() + batch.repairs() < rules.maxConcurrentRepairs();
    }

    /** A term that is not established yet is replaced only for a loss. */
    private boolean mayStart(PartitionState partition) {
        return partition.established()
                || partition.configuration().members().stream().anyMatch(workers::lost);
    }

    /** Begins a move if it leads somewhere; with learners or without, it is one until its last term is established. */
    void startMove(PartitionState partition, PartitionTracker tracker, Move move, String reason, MetadataBatch batch) {
        List<Member> learners = move.target().members().stream()
                .filter(member -> !partition.configuration().contains(member))
                .toList();
        if (learners.stream().noneMatch(learner -> isBeingDropped(learner, partition, tracker))
                && workers.canCommit(move.target())
                && cancelReason(partition, move, learners).isEmpty()) {
            batch.startMove(partition, learners, move, learners.isEmpty() ? "other settings are taken over" : reason);
        }
    }

    /** Whether an earlier replica of the member is being dropped: its progress would be taken for the new one's. */
    private static boolean isBeingDropped(Member member, PartitionState partition, PartitionTracker tracker) {
        return !partition.needs(member)
                && (tracker.reports.containsKey(member.worker())
                        || tracker.leaderReport(partition)
                                .flatMap(report -> progress(report, member))
                                .isPresent());
    }

    private void proceed(
            PartitionState partition,
            Move move,
            Optional<PartitionReport> leader,
            PartitionTracker tracker,
            Now now,
            MetadataBatch batch) {
        Optional<String> reason = cancelReason(partition, move, partition.learners());
        if (reason.isPresent()) {
            batch.abortMove(partition, reason.get());
        } else if (stuck(partition, leader, tracker, now)) {
            batch.abortMove(partition, "the new worker does not catch up");
        } else if (leader.filter(report -> caughtUp(partition, report, tracker)).isPresent()
                && hasCaughtUpQuorum(move.target(), leader)
                && workers.canCommit(move.target())
                && hasIntactMember(move.target(), tracker)) {
            batch.startTerm(partition, tracker.termOnDisk, move.target(), "the new configuration can work");
        }
    }

    /** Why the move leads nowhere or is not needed, in words that follow "because"; empty when it may go on. */
    private Optional<String> cancelReason(PartitionState partition, Move move, List<Member> learners) {
        Configuration target = move.target();
        if (learners.stream().anyMatch(workers::lost)) {
            return Optional.of("the new worker is lost");
        }
        if (target.members().stream().anyMatch(workers::lost) && !workers.canCommit(target)) {
            return Optional.of("another replica was lost");
        }
        return switch (move.kind()) {
            case BALANCE -> Optional.of("a replica was lost").filter(text -> incomplete(partition));
            case REPAIR -> Optional.of("it is as it should be").filter(text -> !needed(partition));
        };
    }

    /** Close is enough to replace what is lost. A drain gives up a good copy, so its learners must be as good. */
    private boolean caughtUp(PartitionState partition, PartitionReport leader, PartitionTracker tracker) {
        List<PeerProgress> learners = partition.learners().stream()
                .flatMap(learner -> progress(leader, learner).stream())
                .toList();
        if (learners.size() < partition.learners().size()) {
            return false;
        }
        if (tracker.catchUpTargetIndex < 0) {
            tracker.catchUpTargetIndex = leader.last().index();
        }
        boolean drains = partition.configuration().members().stream().anyMatch(workers::drained);
        return learners.stream()
                .allMatch(learner -> drains
                        ? workers.alive(learner.member()) && rules.hasCaughtUp(learner, tracker.catchUpTargetIndex)
                        : learner.close());
    }

    /** Whether one of them has a whole state: no whole copy is given up for damaged ones. */
    static boolean hasIntactMember(Configuration target, PartitionTracker tracker) {
        return target.members().stream().anyMatch(member -> !tracker.isDamaged(member));
    }

    /** Whether so many members of the target have caught up that its leader need not wait for one. */
    static boolean hasCaughtUpQuorum(Configuration target, Optional<PartitionReport> leader) {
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
            PartitionState partition, Optional<PartitionReport> leader, PartitionTracker tracker, Now now) {
        long progress = leader.stream()
                .flatMap(report -> partition.learners().stream().flatMap(learner -> progress(report, learner).stream()))
                .mapToLong(peer -> peer.matchIndex() + peer.snapshotPercent())
                .sum();
        if (progress != tracker.progress) {
            tracker.progress = progress;
            tracker.progressNanos = now.monotonicNanos();
        }
        return now.hasElapsed(tracker.progressNanos, MOVE_TIMEOUT_MILLIS);
    }

    /** Whether a repair still is one; a member that was not heard yet may be the lost one. */
    private boolean needed(PartitionState partition) {
        Configuration current = partition.configuration();
        return !rules.matchesSettings(current, settings())
                || !current.members().stream().allMatch(workers::alive)
                || current.members().stream().anyMatch(workers::drained);
    }

    private boolean incomplete(PartitionState partition) {
        List<Member> members = partition.configuration().members();
        return members.size() < replicas() || members.stream().anyMatch(workers::lost);
    }

    private boolean needsNoRepair(PartitionState partition) {
        Configuration current = partition.configuration();
        return rules.matchesSettings(current, settings())
                && current.members().stream().noneMatch(member -> workers.lost(member) || workers.drained(member));
    }

    /** Whose places others are to take now, the lost first. A drained leader stays until somebody else leads. */
    private List<Member> toRemove(List<Member> members, PartitionState partition) {
        return members.stream()
                .filter(member -> workers.lost(member) || (workers.drained(member) && !partition.isLedBy(member)))
                .sorted(Comparator.comparing(member -> !workers.lost(member)))
                .toList();
    }

    /**
     * The configuration that the partition should have, as far as it can have it and work now; empty for none. Where
     * the cluster's write quorum cannot work yet, replicas are replaced under the present one.
     */
    public Optional<Configuration> desired(PartitionState partition, MetadataBatch batch) {
        if (needsNoRepair(partition)) {
            return Optional.empty();
        }
        Configuration current = partition.configuration();
        List<Member> members = new ArrayList<>(current.members());
        removeExcess(members, partition);
        replaceLostAndDrained(members, partition, batch);
        fill(members, partition.partition(), batch);
        addSuccessor(members, partition, batch);
        int wanted = settings().effectiveWriteQuorum();
        int currentQuorum = Math.min(current.writeQuorum(), members.size());
        return IntStream.of(members.size() >= wanted ? wanted : currentQuorum, currentQuorum)
                .mapToObj(quorum -> new Configuration(members, quorum))
                .filter(next -> !next.equals(current) && workers.canCommit(next))
                .findFirst();
    }

    /** Whether the partition gets nearer to the cluster's settings with the workers that are there. */
    public boolean canProgress(PartitionState partition) {
        Configuration current = partition.configuration();
        return partition.move().isPresent()
                || desired(partition, new MetadataBatch()).isPresent()
                || (rules.matchesSettings(current, settings()) && workers.canCommit(current));
    }

    /**
     * Leaves out members that are too many: first those that are to go, then the last ones, never the leader while others
     * are left.
     */
    private void removeExcess(List<Member> members, PartitionState partition) {
        while (members.size() > replicas()) {
            Optional<Member> removable = toRemove(members, partition).stream().findFirst();
            members.remove(removable.orElseGet(() -> members.reversed().stream()
                    .filter(member -> !partition.isLedBy(member))
                    .findFirst()
                    .orElseThrow()));
        }
    }

    private void replaceLostAndDrained(List<Member> members, PartitionState partition, MetadataBatch batch) {
        for (Member member : toRemove(members, partition)) {
            sameWorker(member)
                    .or(() -> pickWorker(partition.partition(), members, batch, mayReplace(member, members)))
                    .ifPresent(candidate -> members.set(members.indexOf(member), candidate));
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
        MetadataBatch none = new MetadataBatch();
        pendingRepairs.stream().forEach(number -> {
            List<Member> members =
                    state.partition(number).orElseThrow().configuration().members();
            members.stream()
                    .filter(member -> workers.lost(member) && !awaited.contains(member.worker()))
                    .filter(member -> pickWorker(number, members, none, mayReplace(member, members))
                            .isEmpty())
                    .filter(_ -> pickWorker(number, members, none).isPresent())
                    .forEach(member -> awaited.add(member.worker()));
        });
        return awaited;
    }

    /** The lost member's worker on the disk that it has now. */
    private Optional<Member> sameWorker(Member lost) {
        return state.worker(lost.worker())
                .map(RegisteredWorker::member)
                .filter(member -> !member.equals(lost) && workers.healthy(member));
    }

    /** Adds workers without a replica until there are REPLICAS members, as far as there are any. */
    public void fill(List<Member> members, int partition, MetadataBatch batch) {
        while (members.size() < replicas()) {
            Optional<Member> candidate = pickWorker(partition, members, batch);
            if (candidate.isEmpty()) {
                return;
            }
            members.add(candidate.get());
        }
    }

    /** A leader that is to go and has nobody to lead after it gets one more member for a while. */
    private void addSuccessor(List<Member> members, PartitionState partition, MetadataBatch batch) {
        boolean needsOne = members.stream().anyMatch(member -> partition.isLedBy(member) && workers.drained(member))
                && members.stream().noneMatch(workers::healthy);
        if (needsOne && members.size() < Limits.MAX_REPLICAS) {
            pickWorker(partition.partition(), members, batch).ifPresent(members::add);
        }
    }

    /** A worker without a replica. */
    private Optional<Member> pickWorker(int partition, List<Member> members, MetadataBatch batch) {
        return pickWorker(partition, members, batch, _ -> true);
    }

    private Optional<Member> pickWorker(
            int partition, List<Member> members, MetadataBatch batch, Predicate<RegisteredWorker> allowed) {
        return placement()
                .pickWorker(
                        partition,
                        members,
                        worker -> index.replicas(worker.id()) + batch.planned(worker.id()),
                        allowed);
    }

    private int replicas() {
        return settings().replicas();
    }

    private ClusterSettings settings() {
        return state.settings().orElseThrow();
    }
}
