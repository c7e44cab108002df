package io.quorate.core.controller;

import io.quorate.api.Limits;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.controller.leadership.PartitionTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.placement.Replacement;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The replicas of one partition on reachable workers, and how a salvage (unsafe recovery) would continue from them. */
final class SurvivingReplicas {
    private final int partition;
    private final Optional<PartitionState> committedState;
    private final PartitionTracker tracker;
    private final Workers workers;
    private final SortedMap<Member, PartitionReport> held = new TreeMap<>();
    /** Whether the most up-to-date surviving log is guaranteed to contain every acknowledged write. */
    final boolean lossless;

    /**
     * @param stale whether the controller's state may be missing committed commands
     * @param staleReplicas replicas on stale disks; they count toward no quorum, but their logs may be salvaged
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
                : committedState.map(workers::canElect).orElse(true);
        held.putAll(staleReplicas);
    }

    /**
     * Whether no leader can have been elected after the last known one. That requires fencing this leader, or F
     * members, which intersect any W; and a fenced replica has a higher term or has been dropped.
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

    /** Returns the members of the highest term as reported by its leader, leader first; empty without such a report. */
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

    Stream<String> missingWorkers() {
        Stream<Member> members = reportedMembers().isEmpty()
                ? committedState.stream().flatMap(known -> known.fenceTargets().stream())
                : reportedMembers().stream();
        return members.filter(member -> !workers.alive(member)).map(Member::worker);
    }

    /** Returns the usable replicas, most up-to-date first. */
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
     * Whether the log may end in a superseded term and be missing entries that another survivor applied under a later
     * leader. A complete fence would find a better log, but among survivors this one could win, and applied entries
     * cannot be undone.
     */
    private boolean mayHaveDiverged(PartitionReport report) {
        long lastTerm = report.last().term();
        return held.values().stream()
                .anyMatch(other -> other.commitIndex() > report.commitIndex()
                        && other.last().term() < lastTerm
                        && lastTerm < other.term()
                        && !report.agreesWith(other, other.commitIndex()));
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
                                tracker.isCorrupted(member)))
                        .filter(survivor -> survivor.last().index() > 0)
                        .toList());
    }

    /**
     * Returns the partition's state with a new term whose election requires every survivor; empty if there are too few
     * workers for the write quorum.
     *
     * @param termJump the distance above the highest known term
     */
    Optional<PartitionState> salvagedState(long termJump, int writeQuorum, Replacement replacement) {
        List<Member> survivors = survivors();
        List<Member> members = new ArrayList<>();
        for (Member survivor : survivors) {
            if (members.size() < Limits.MAX_REPLICAS
                    && members.stream().map(Member::process).noneMatch(survivor.process()::equals)) {
                members.add(survivor);
            }
        }
        replacement.fill(members, partition, new MetadataBatch(), _ -> true);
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
