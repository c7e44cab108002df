package io.quorate.core.controller;

import io.quorate.api.Limits;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.controller.leadership.PartitionTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.placement.Replacement;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.Members;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RetainedConfiguration;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.port.SalvagePlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What is left of one partition on the workers that are heard, and how it goes on from there. */
final class SurvivingReplicas {
    private final int partition;
    private final Optional<PartitionState> committedState;
    private final PartitionTracker tracker;
    private final Workers workers;
    private final SortedMap<Member, PartitionReport> held = new TreeMap<>(Members.ORDER);
    private final boolean lossless;

    /**
     * @param stale whether later decisions than those of the state may have been made
     * @param staleReplicas the replicas on old copies of disks: they prove nothing, but their logs are survivors like any other
     */
    SurvivingReplicas(
            int partition,
            ClusterState state,
            PartitionTracker tracker,
            Workers workers,
            boolean stale,
            Map<Member, PartitionReport> staleReplicas) {
        this.partition = partition;
        this.committedState = state.partition(partition);
        this.tracker = tracker;
        this.workers = workers;
        tracker.reports.forEach((id, report) ->
                workers.memberOf(id).filter(workers::alive).ifPresent(member -> held.put(member, report)));
        this.lossless = stale
                ? hasNoLaterLeader()
                : committedState.map(this::canBeFenced).orElse(true);
        held.putAll(staleReplicas);
    }

    /** Whether every acknowledged write is certain to be in the greatest log that is left. */
    boolean isLossless() {
        return lossless;
    }

    private boolean canBeFenced(PartitionState known) {
        Set<Member> alive = known.fenceTargets();
        alive.removeIf(member -> !workers.alive(member));
        return ControllerRules.STANDARD.fenceIsComplete(known, alive, workers::lost);
    }

    /**
     * Whether no leader can have been elected after the last one that is known. That takes a fence of this leader, or of F
     * members, which meet any W; and a replica that was fenced has a greater term, or is gone.
     */
    private boolean hasNoLaterLeader() {
        Optional<PartitionState> current =
                committedState.filter(known -> known.term() == term() && known.established());
        if (current.isEmpty()) {
            return !reportedMembers().isEmpty() && held.keySet().containsAll(reportedMembers());
        }
        Configuration configuration = current.get().configuration();
        return held.keySet().stream().anyMatch(current.get()::isLedBy)
                && ControllerRules.count(configuration, held.keySet()) >= configuration.writeQuorum();
    }

    private long term() {
        return held.values().stream()
                .mapToLong(PartitionReport::term)
                .reduce(committedState.map(PartitionState::term).orElse(0L), Math::max);
    }

    /** The members of the greatest term as its leader, the first of them, reports them; none if no leader does. */
    private List<Member> reportedMembers() {
        List<Member> members = new ArrayList<>();
        held.forEach((member, report) -> {
            if (report.established() && report.term() == term()) {
                members.add(member);
                report.peers().stream().filter(peer -> !peer.learner()).forEach(peer -> members.add(peer.member()));
            }
        });
        return members;
    }

    /** The workers of members that are not there. */
    Stream<String> missingWorkers() {
        Stream<Member> members = reportedMembers().isEmpty()
                ? committedState.stream().flatMap(known -> known.fenceTargets().stream())
                : reportedMembers().stream();
        return members.filter(member -> !workers.alive(member)).map(Member::worker);
    }

    /** The replicas to go on with, the best first. */
    private List<Member> survivors() {
        Comparator<PartitionReport> better =
                Comparator.comparing(PartitionReport::last).thenComparing(PartitionReport::established);
        return held.entrySet().stream()
                .filter(each -> lossless || !mayHaveDiverged(each.getValue()))
                .sorted(Map.Entry.comparingByValue(better.reversed()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Whether the log may end in an abandoned term, and lack what another survivor has applied under a later leader. A
     * complete fence would find a greater log; among survivors this one could win, and nothing applied can be undone.
     */
    private boolean mayHaveDiverged(PartitionReport report) {
        long lastTerm = report.last().term();
        return held.values().stream()
                .anyMatch(other -> other.commitIndex() > report.commitIndex()
                        && other.last().term() < lastTerm
                        && lastTerm < other.term());
    }

    SalvagePlan.Loss loss() {
        long committed = tracker.reports.values().stream()
                .mapToLong(PartitionReport::commitIndex)
                .reduce(0, Math::max);
        return new SalvagePlan.Loss(
                partition,
                committed,
                survivors().stream()
                        .map(member -> new SalvagePlan.Survivor(
                                member.worker(),
                                Objects.requireNonNull(held.get(member)).last(),
                                tracker.isDamaged(member)))
                        .filter(survivor -> survivor.last().index() > 0)
                        .toList());
    }

    /**
     * The partition in a term whose election hears every survivor; empty if there are too few workers for the write quorum.
     *
     * @param termJump how far the term lies above any that is known
     */
    Optional<PartitionState> salvagedState(long termJump, int writeQuorum, Replacement replacement) {
        List<Member> survivors = survivors();
        List<Member> members = new ArrayList<>(survivors.subList(0, Math.min(survivors.size(), Limits.MAX_REPLICAS)));
        replacement.fill(members, partition, new MetadataBatch());
        if (members.size() < writeQuorum) {
            return Optional.empty();
        }
        return Optional.of(new PartitionState(
                partition,
                term() + termJump,
                new Configuration(members, writeQuorum),
                Optional.empty(),
                committedState.map(PartitionState::establishedTerm).orElse(0L),
                survivors.isEmpty() ? List.of() : List.of(RetainedConfiguration.ofSurvivors(term(), survivors)),
                List.of(),
                Optional.empty()));
    }
}
