package io.quorate.core.controller.placement;

import io.quorate.api.Limits;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Location;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Zones;
import io.quorate.core.controller.leadership.PartitionTracker;
import io.quorate.core.controller.liveness.WorkerTracker;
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
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Re-replication and membership changes. A new replica catches up as a learner, and then a term with the new
 * configuration starts. TLA+ action {@code Replace}.
 *
 * <p>Lost and drained replicas are replaced, and the member count is adjusted to REPLICAS. A change of WRITE_QUORUM is
 * a move without learners. Repair also runs under a leader that is not established, because with W = N none can be
 * until the lost replica is replaced. A move starts only if its target can commit and it would not be cancelled at
 * once.
 *
 * <p>If no region has a write quorum by itself, every acknowledged write is in two regions. A lost region is
 * indistinguishable from a partitioned one, so only a drain gives up that guarantee.
 */
public final class Replacement {
    /** A move is cancelled if its learners make no progress for this long. */
    private static final long MOVE_TIMEOUT_MILLIS = 60_000;

    /** Choosing a worker takes time in a large cluster, during which the controller handles no heartbeats. */
    private static final int MAX_MOVES_PER_COMMAND = 256;

    // The other steps of placement work on the same data.
    final ClusterState state;
    final Workers workers;
    final PartitionIndex index;
    final BusyPartitions busy;

    private final ControllerRules rules;
    private Placement placement = new Placement(List.of(), List.of(), "");

    /** The partitions that need repair and wait for a worker or a repair slot. */
    public final BitSet pendingRepairs = new BitSet();

    public Replacement(
            ClusterState state, Workers workers, PartitionIndex index, BusyPartitions busy, ControllerRules rules) {
        this.state = state;
        this.workers = workers;
        this.index = index;
        this.busy = busy;
        this.rules = rules;
    }

    /** Returns the placement over the currently healthy workers. */
    Placement placement() {
        List<RegisteredWorker> healthy = workers.healthyWorkers();
        List<Location> locations = healthy.stream()
                .map(worker -> workers.location(worker.id()).declared())
                .toList();
        if (!placement.isFor(healthy, locations)) {
            placement = new Placement(healthy, locations, workers.leaderRegion());
        }
        return placement;
    }

    /** Handles a partition whose leader is not being replaced. */
    public void propose(PartitionState partition, PartitionTracker tracker, Now now, MetadataBatch batch) {
        Optional<PartitionReport> leader = tracker.leaderReport(partition);
        pendingRepairs.clear(partition.partition());
        if (partition.inCatchUpPhase()) {
            proceed(partition, tracker, now, batch);
            return;
        }
        pendingRepairs.set(partition.partition(), !needsNoRepair(partition));
        if (needsNoRepair(partition)
                || leader.isEmpty()
                || batch.moves() >= MAX_MOVES_PER_COMMAND
                || !mayStart(partition)
                || awaitsRestart(partition.configuration())
                || !haveRepairSlots(partition.configuration(), partition, batch)) {
            return;
        }
        desired(partition, batch)
                .filter(target -> haveRepairSlots(target, partition, batch) && isVerified(target, partition, tracker))
                .ifPresent(target -> startMove(
                        partition, tracker, new Move(Move.Kind.REPAIR, target), "re-replication has started", batch));
    }

    /**
     * Whether each live member can take part in another repair. One that restarts because its new replica was also lost
     * keeps its slots.
     */
    private boolean haveRepairSlots(Configuration involved, PartitionState partition, MetadataBatch batch) {
        return index.repairs.get(partition.partition())
                || involved.members().stream()
                        .filter(workers::alive)
                        .map(Member::worker)
                        .allMatch(
                                worker -> index.repairs(worker) + batch.repairs(worker) < rules.maxConcurrentRepairs());
    }

    /** Before one disk may have the only copy, each member that stays must have read its whole store. */
    private boolean isVerified(Configuration target, PartitionState partition, PartitionTracker tracker) {
        Configuration current = partition.configuration();
        return !current.needsVerification(replicas(), settings().effectiveWriteQuorum())
                || target.members().stream()
                        .filter(member -> current.contains(member) && !workers.lost(member))
                        .map(member -> tracker.reports.get(member.worker()))
                        .allMatch(report -> report != null && report.term() == partition.term() && report.verified());
    }

    /** Whether only one member is missing, which is expected back, and the others can commit meanwhile (ADR 77). */
    private boolean awaitsRestart(Configuration current) {
        List<Member> missing = current.members().stream()
                .filter(member -> !workers.alive(member))
                .toList();
        return missing.size() == 1
                && workers.hasCurrentDisk(missing.getFirst())
                && workers.is(missing.getFirst().worker(), WorkerTracker::isRestarting)
                && current.members().stream().noneMatch(workers::drained)
                && workers.canCommit(current);
    }

    /** A term that is not established is superseded only to replace a lost member. */
    private boolean mayStart(PartitionState partition) {
        return partition.established()
                || partition.configuration().members().stream().anyMatch(workers::lost);
    }

    /** Starts a move if it can succeed. It lasts until its final term is established. */
    void startMove(PartitionState partition, PartitionTracker tracker, Move move, String reason, MetadataBatch batch) {
        List<Member> learners = move.target().without(partition.configuration());
        if (learners.stream()
                        .noneMatch(learner ->
                                isBeingDropped(learner, partition, tracker) || isOccupied(learner, partition, tracker))
                && workers.canCommit(move.target())
                && cancelReason(partition, move, learners).isEmpty()) {
            batch.startMove(
                    partition,
                    learners,
                    new Move(move.kind(), keepingBusyLeader(partition, move.target())),
                    learners.isEmpty() ? "new replication settings are being applied" : reason);
        }
    }

    /** A move ends with an election, which a new replica in the first place would win with an empty cache (ADR 82). */
    private Configuration keepingBusyLeader(PartitionState partition, Configuration target) {
        return partition
                .leader()
                .filter(leader -> busy.contains(partition) && target.contains(leader) && workers.fit(leader))
                .map(target::preferring)
                .orElse(target);
    }

    /**
     * Whether the member's previous replica is still being dropped; its progress would be mistaken for the new one's.
     */
    private static boolean isBeingDropped(Member member, PartitionState partition, PartitionTracker tracker) {
        return !partition.needs(member)
                && (tracker.reports.containsKey(member.worker())
                        || progress(partition, tracker, member).isPresent());
    }

    /** Whether another loop of the process may have a replica. The leader may still replicate to a cancelled learner. */
    private boolean isOccupied(Member learner, PartitionState partition, PartitionTracker tracker) {
        List<String> siblings = workers.siblings(learner.worker());
        return workers.siblingMayHold(learner.worker(), partition)
                || tracker.peers(partition)
                        .anyMatch(peer -> peer.learner()
                                && siblings.contains(peer.member().worker()));
    }

    private Predicate<RegisteredWorker> vacantFor(PartitionState partition) {
        return worker -> !workers.siblingMayHold(worker.id(), partition) && areLoopsReady(worker.id());
    }

    /**
     * Otherwise one loop of a process would get all its replicas. A loop that has not reported excludes the others, and
     * one whose heartbeat was late seems to have a wrong clock.
     */
    private boolean areLoopsReady(String worker) {
        List<String> siblings = workers.siblings(worker);
        return siblings.isEmpty()
                || (workers.is(worker, loop -> loop.fullReport)
                        && siblings.stream()
                                .noneMatch(sibling -> workers.is(sibling, loop -> loop.up() && loop.skewed())));
    }

    private void proceed(PartitionState partition, PartitionTracker tracker, Now now, MetadataBatch batch) {
        Move move = partition.move().orElseThrow();
        Optional<PartitionReport> leader = tracker.leaderReport(partition);
        Optional<String> reason = cancelReason(partition, move, partition.learners());
        if (reason.isPresent()) {
            batch.abortMove(partition, reason.get());
        } else if (isStuck(partition, tracker, now)) {
            batch.abortMove(partition, "the move is cancelled because the new replica is not catching up");
        } else if (leader.filter(report -> caughtUp(partition, report, tracker)).isPresent()
                && hasCaughtUpQuorum(move.target(), leader)
                && workers.canCommit(move.target())
                && hasIntactMember(move.target(), tracker)) {
            batch.startTerm(partition, tracker.termOnDisk, move.target(), "the new replicas have caught up");
        }
    }

    /** Returns why the move cannot succeed or is unnecessary; empty if it may continue. */
    private Optional<String> cancelReason(PartitionState partition, Move move, List<Member> learners) {
        Configuration target = move.target();
        if (learners.stream().anyMatch(workers::lost)) {
            return Optional.of("the move is cancelled because the new replica was lost");
        }
        if (learners.stream().map(Member::worker).anyMatch(workers.degraded()::cannotReplicate)) {
            return Optional.of("the move is cancelled because the new replica's worker is degraded");
        }
        if (target.members().stream().anyMatch(workers::lost) && !workers.canCommit(target)) {
            return Optional.of("the move is cancelled because another replica was lost");
        }
        // An election can return to a retained configuration. The leader then sends nothing to the members that it
        // lacks.
        if (!learners.containsAll(target.without(partition.configuration()))) {
            return Optional.of("the move is cancelled because an election has changed the members");
        }
        return switch (move.kind()) {
            case BALANCE ->
                Optional.of("rebalancing is cancelled because a replica was lost")
                        .filter(text -> isUnderReplicated(partition));
            case REPAIR -> Optional.of("re-replication is no longer needed").filter(text -> !isRepairNeeded(partition));
        };
    }

    /**
     * A nearly caught-up learner may replace a lost replica. A drain removes a good replica, so its learners must reach
     * the target index.
     */
    private boolean caughtUp(PartitionState partition, PartitionReport leader, PartitionTracker tracker) {
        List<PeerProgress> learners = learners(partition, tracker);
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
                        : learner.hasCaughtUp());
    }

    /** Intact replicas are never replaced by corrupted ones only. */
    static boolean hasIntactMember(Configuration target, PartitionTracker tracker) {
        return target.members().stream().anyMatch(member -> !tracker.isCorrupted(member));
    }

    /** Whether enough members of the target have caught up for its leader to commit without delay. */
    static boolean hasCaughtUpQuorum(Configuration target, Optional<PartitionReport> leader) {
        long others = leader.stream()
                .flatMap(report -> report.peers().stream())
                .filter(peer -> peer.hasCaughtUp() && target.contains(peer.member()))
                .count();
        return others + 1 >= target.writeQuorum();
    }

    private static Optional<PeerProgress> progress(PartitionState partition, PartitionTracker tracker, Member learner) {
        return tracker.peer(partition, learner).filter(PeerProgress::learner);
    }

    /** Returns the progress of the learners that the leader has reported. */
    private static List<PeerProgress> learners(PartitionState partition, PartitionTracker tracker) {
        return partition.learners().stream()
                .flatMap(learner -> progress(partition, tracker, learner).stream())
                .toList();
    }

    private static boolean isStuck(PartitionState partition, PartitionTracker tracker, Now now) {
        long progress = learners(partition, tracker).stream()
                .mapToLong(peer -> peer.matchIndex() + peer.snapshotPercent())
                .sum();
        if (progress != tracker.progress) {
            tracker.progress = progress;
            tracker.progressNanos = now.monotonicNanos();
        }
        return now.hasElapsed(tracker.progressNanos, MOVE_TIMEOUT_MILLIS);
    }

    /** Whether a repair is still needed. A member that has not reported yet may be the lost one. */
    private boolean isRepairNeeded(PartitionState partition) {
        Configuration current = partition.configuration();
        return !rules.matchesSettings(current, settings())
                || !current.members().stream().allMatch(workers::alive)
                || current.members().stream().anyMatch(workers::drained);
    }

    private boolean isUnderReplicated(PartitionState partition) {
        List<Member> members = partition.configuration().members();
        return members.size() < replicas() || members.stream().anyMatch(workers::lost);
    }

    private boolean needsNoRepair(PartitionState partition) {
        Configuration current = partition.configuration();
        return rules.matchesSettings(current, settings())
                && current.members().stream().noneMatch(member -> workers.lost(member) || workers.drained(member));
    }

    /** Returns the members to replace, lost ones first. A drained leader stays until another member leads. */
    private List<Member> toRemove(List<Member> members, PartitionState partition) {
        return members.stream()
                .filter(member -> workers.lost(member) || (workers.drained(member) && !partition.isLedBy(member)))
                .sorted(Comparator.comparing(member -> !workers.lost(member)))
                .toList();
    }

    /**
     * Returns the closest configuration to the settings that can commit now; empty for no change. If the cluster's
     * write quorum cannot be met yet, replicas are replaced under the current one.
     */
    public Optional<Configuration> desired(PartitionState partition, MetadataBatch batch) {
        if (needsNoRepair(partition)) {
            return Optional.empty();
        }
        Configuration current = partition.configuration();
        List<Member> members = new ArrayList<>(current.members());
        removeExcess(members, partition);
        replaceLostAndDrained(members, partition, batch);
        fill(members, partition.partition(), batch, vacantFor(partition));
        addSuccessor(members, partition, batch);
        int targetQuorum = settings().effectiveWriteQuorum();
        int currentQuorum = Math.min(current.writeQuorum(), members.size());
        return IntStream.of(members.size() >= targetQuorum ? targetQuorum : currentQuorum, currentQuorum)
                .mapToObj(quorum -> new Configuration(members, quorum))
                .filter(next -> !next.equals(current) && workers.canCommit(next))
                .findFirst();
    }

    /** Whether the partition can move towards the cluster's settings with the available workers. */
    public boolean canProgress(PartitionState partition) {
        Configuration current = partition.configuration();
        return partition.move().isPresent()
                || desired(partition, new MetadataBatch()).isPresent()
                || (rules.matchesSettings(current, settings()) && workers.canCommit(current));
    }

    /** Removes excess members: lost and drained ones first, then from the end, keeping a healthy leader. */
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
            withNewDisk(member)
                    .or(() -> remainingLoop(member, partition, batch))
                    .or(() -> pickWorker(
                            partition.partition(),
                            members,
                            batch,
                            mayReplace(member, members).and(vacantFor(partition))))
                    .ifPresent(candidate -> members.set(members.indexOf(member), candidate));
        }
    }

    /** Selects the workers that can replace the member without first giving one region a write quorum by itself. */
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

    /** Returns the lost workers that are left unreplaced only to keep every write in two regions. */
    public SortedSet<String> unreplacedInRegion() {
        SortedSet<String> awaited = new TreeSet<>();
        MetadataBatch none = new MetadataBatch();
        pendingRepairs.stream().forEach(number -> {
            List<Member> members =
                    state.partition(number).orElseThrow().configuration().members();
            members.stream()
                    .filter(member -> workers.lost(member) && !awaited.contains(member.worker()))
                    .filter(member -> pickWorker(number, members, none, mayReplace(member, members))
                            .isEmpty())
                    .filter(_ -> pickWorker(number, members, none, _ -> true).isPresent())
                    .forEach(member -> awaited.add(member.worker()));
        });
        return awaited;
    }

    /** Returns the lost member's worker with its new disk, if it is healthy. */
    private Optional<Member> withNewDisk(Member lost) {
        return state.worker(lost.worker())
                .map(RegisteredWorker::member)
                .filter(member -> !member.equals(lost) && workers.healthy(member));
    }

    /** Returns another loop of the member's process, if that process has neither the member's loop nor its data any more. */
    private Optional<Member> remainingLoop(Member member, PartitionState partition, MetadataBatch batch) {
        LoopId loop = LoopId.of(member.worker());
        return workers.lost(member)
                        && workers.is(loop.process().id(), first -> first.up() && first.loops < loop.number())
                ? pickWorker(
                        partition.partition(),
                        List.of(),
                        batch,
                        worker -> worker.loop().process().equals(loop.process()))
                : Optional.empty();
    }

    /** Adds allowed workers until there are REPLICAS members or none is left. */
    public void fill(List<Member> members, int partition, MetadataBatch batch, Predicate<RegisteredWorker> allowed) {
        while (members.size() < replicas()) {
            Optional<Member> candidate = pickWorker(partition, members, batch, allowed);
            if (candidate.isEmpty()) {
                return;
            }
            members.add(candidate.get());
        }
    }

    /** Temporarily adds a member if a drained leader has no healthy successor. */
    private void addSuccessor(List<Member> members, PartitionState partition, MetadataBatch batch) {
        boolean needsOne = members.stream().anyMatch(member -> partition.isLedBy(member) && workers.drained(member))
                && members.stream().noneMatch(workers::healthy);
        if (needsOne && members.size() < Limits.MAX_REPLICAS) {
            pickWorker(partition.partition(), members, batch, vacantFor(partition))
                    .ifPresent(members::add);
        }
    }

    /** A replica on a degraded worker is still better than none. */
    Optional<Member> pickWorker(
            int partition, List<Member> members, MetadataBatch batch, Predicate<RegisteredWorker> allowed) {
        ToIntFunction<RegisteredWorker> load = worker -> index.replicas(worker.id()) + batch.planned(worker.id());
        Optional<Member> best = placement().pickWorker(partition, members, load, allowed);
        return best.filter(member -> workers.degraded().contains(member.worker()))
                .flatMap(_ -> placement()
                        .pickWorker(partition, members, load, allowed.and(worker -> workers.fit(worker.member()))))
                .or(() -> best);
    }

    private int replicas() {
        return settings().replicas();
    }

    private ClusterSettings settings() {
        return state.settings().orElseThrow();
    }
}
