package io.quorate.core.controller;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.leadership.PartitionTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.message.PartitionReport.PeerProgress;
import io.quorate.core.message.PartitionReport.Role;
import io.quorate.core.port.ControllerService.ClusterView;
import io.quorate.core.port.ControllerService.PartitionView;
import io.quorate.core.port.ControllerService.ReplicaView;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Builds the partition health report for operators. */
final class PartitionViews {
    /** The maximum number of entries by which a healthy replica trails its leader. */
    private static final long HEALTHY_LAG = 1_000;

    private static final long UNKNOWN = -1;

    private final ClusterState state;
    private final Workers workers;
    private final PartitionReconciler reconciler;

    /** The members whose workers are waiting to register with a stale disk. */
    private final List<Member> staleMembers;

    PartitionViews(ClusterState state, ActiveController active, Now now) {
        this.state = state;
        this.workers = active.workers;
        this.reconciler = active.partitions;
        this.staleMembers =
                active.staleDisks.held(now).stream().map(Heartbeat::member).toList();
    }

    ClusterView all() {
        int replicas = state.settings().map(ClusterSettings::replicas).orElse(0);
        Collection<PartitionState> partitions = state.partitions().values();
        List<PartitionView> views =
                partitions.stream().map(partition -> view(partition, replicas)).toList();
        return new ClusterView(
                views,
                replicas,
                state.settings().map(ClusterSettings::effectiveWriteQuorum).orElse(0),
                count(views, view -> count(view.replicas(), ReplicaView::healthy) < replicas),
                count(partitions, partition -> !hasLeader(partition)),
                count(partitions, partition -> partition.move().isPresent()),
                state.mapVersion());
    }

    private static <T> int count(Collection<T> all, Predicate<T> condition) {
        return (int) all.stream().filter(condition).count();
    }

    /** Whether the partition has an established, live leader. */
    private boolean hasLeader(PartitionState partition) {
        return partition.established()
                && partition.leader().filter(workers::alive).isPresent();
    }

    private PartitionView view(PartitionState partition, int target) {
        PartitionTracker tracker = reconciler.tracker(partition.partition());
        List<ReplicaView> replicas = partition.configuration().members().stream()
                .map(member -> replica(member, partition, tracker))
                .toList();
        List<ReplicaView> learners = partition.learners().stream()
                .map(member -> replica(member, partition, tracker))
                .toList();
        Condition condition = condition(partition, tracker, replicas, target);
        return new PartitionView(
                partition.partition(),
                partition.term(),
                partition.leader().map(Member::worker),
                partition.established(),
                condition.name,
                condition.detail,
                replicas,
                learners);
    }

    /** @param detail the cause, and what an operator can do if the partition may not recover automatically */
    private record Condition(String name, String detail) {}

    private Condition condition(
            PartitionState partition, PartitionTracker tracker, List<ReplicaView> replicas, int target) {
        if (!hasLeader(partition)) {
            return leaderless(partition, tracker);
        }
        if (partition.move().isPresent()) {
            return new Condition("moving", moving(partition.learners()));
        }
        return noQuorum(partition)
                .or(() -> corrupt(partition, tracker))
                .or(() -> underReplication(partition, replicas, target))
                .map(detail -> new Condition("under-replicated", detail))
                .orElse(new Condition("healthy", ""));
    }

    private Condition leaderless(PartitionState partition, PartitionTracker tracker) {
        if (partition.elected().isEmpty()) {
            SortedSet<String> awaited = awaited(partition, tracker.fenced.keySet());
            return awaited.isEmpty()
                    ? new Condition("electing", "a leader is being elected")
                    : new Condition("stuck", electionNeeds(awaited));
        }
        Member leader = partition.elected().get().leader();
        if (workers.alive(leader)) {
            return new Condition(
                    "electing",
                    noQuorum(partition)
                            .filter(_ -> partition.learners().isEmpty())
                            .orElse(leader.worker() + " was elected and has not committed its barrier yet"));
        }
        // Replies to the fence of the current term do not count for the next term.
        SortedSet<String> awaited = awaited(partition, Set.of());
        String cause = "its leader " + leader.worker() + " is unreachable";
        return new Condition("stuck", awaited.isEmpty() ? cause : cause + ", and " + electionNeeds(awaited));
    }

    private static String electionNeeds(SortedSet<String> awaited) {
        return "an election needs " + String.join(" or ", awaited) + ". Start " + pronoun(awaited)
                + " on the same data, or run 'quorate salvage' if that data is permanently lost.";
    }

    /** The leader is alive, so new replicas can be copied from it and no salvage is needed. */
    private Optional<String> noQuorum(PartitionState partition) {
        Configuration configuration = partition.configuration();
        List<String> missing = missing(partition);
        return missing.isEmpty() || configuration.members().size() - missing.size() >= configuration.writeQuorum()
                ? Optional.empty()
                : Optional.of("no quorum for reads and writes: " + unreachable(missing));
    }

    private static Optional<String> corrupt(PartitionState partition, PartitionTracker tracker) {
        String corrupted = partition.configuration().members().stream()
                .filter(tracker::isCorrupted)
                .map(Member::worker)
                .collect(Collectors.joining(", "));
        return corrupted.isEmpty()
                ? Optional.empty()
                : Optional.of("the replica on " + corrupted + " is partly unreadable and is being replaced");
    }

    private Optional<String> underReplication(PartitionState partition, List<ReplicaView> replicas, int target) {
        if (count(replicas, ReplicaView::healthy) >= target) {
            return Optional.empty();
        }
        List<String> missing = missing(partition);
        if (!missing.isEmpty()) {
            return Optional.of(unreachable(missing));
        }
        if (replicas.size() < target) {
            return Optional.of("only " + replicas.size() + " of " + target + " replicas exist. Add workers.");
        }
        return Optional.of(replicas.stream()
                .filter(replica -> !replica.healthy())
                .map(ReplicaView::worker)
                .sorted()
                .collect(Collectors.joining(
                        ", ", "not caught up with the leader: ", ". If this persists, check the workers' logs.")));
    }

    private List<String> missing(PartitionState partition) {
        return partition.configuration().members().stream()
                .filter(member -> !workers.alive(member))
                .map(this::name)
                .sorted()
                .toList();
    }

    private static String unreachable(List<String> missing) {
        return String.join(", ", missing) + (missing.size() == 1 ? " is" : " are") + " unreachable. Start "
                + pronoun(missing) + ", or add a worker if there is no replacement.";
    }

    private static String pronoun(Collection<String> names) {
        return names.size() == 1 ? "it" : "them";
    }

    /** A worker that runs on another disk is shown as up, so its ID alone would be misleading. */
    private String name(Member member) {
        if (staleMembers.contains(member)) {
            return member.worker() + " with its original disk (it is running on a stale disk)";
        }
        boolean replaced = state.worker(member.worker())
                .filter(registered -> !registered.member().equals(member))
                .isPresent();
        return replaced ? member.worker() + " with its former disk" : member.worker();
    }

    private static String moving(List<Member> learners) {
        return learners.isEmpty()
                ? "applying new settings"
                : "replicas are being prepared on "
                        + learners.stream().map(Member::worker).collect(Collectors.joining(", "));
    }

    /** Returns the workers that must return before the fence can complete; empty if the reachable ones are enough. */
    private SortedSet<String> awaited(PartitionState partition, Set<Member> fenced) {
        SortedSet<Member> reachable = new TreeSet<>(partition.fenceTargets());
        reachable.removeIf(member -> !workers.alive(member) && !fenced.contains(member));
        SortedSet<String> awaited = new TreeSet<>();
        if (!ControllerRules.STANDARD.fenceIsComplete(partition, reachable, member -> !workers.alive(member))) {
            partition.fenceTargets().stream()
                    .filter(member -> !reachable.contains(member))
                    .filter(member -> partition.retained().isEmpty() || partition.isRetained(member))
                    .forEach(member -> awaited.add(name(member)));
        }
        return awaited;
    }

    private ReplicaView replica(Member member, PartitionState partition, PartitionTracker tracker) {
        Optional<PartitionReport> own = Optional.ofNullable(tracker.reports.get(member.worker()));
        Optional<PartitionReport> leader = tracker.leaderReport(partition);
        Optional<PeerProgress> progress = tracker.peer(partition, member);
        boolean leads = leader.isPresent() && own.equals(leader);
        long lag = leads ? 0 : lag(leader, progress);
        boolean healthy = workers.alive(member)
                && lag != UNKNOWN
                && lag <= HEALTHY_LAG
                && own.filter(report ->
                                report.term() == partition.term() && report.role() != Role.FENCED && !report.damaged())
                        .isPresent();
        return new ReplicaView(
                member.worker(),
                own.map(PartitionReport::commitIndex).orElse(UNKNOWN),
                lag,
                healthy,
                progress.map(PeerProgress::snapshotPercent).orElse((int) UNKNOWN));
    }

    private static long lag(Optional<PartitionReport> leader, Optional<PeerProgress> progress) {
        return progress.filter(peer -> peer.matchIndex() >= 0)
                .map(peer -> Math.max(0, leader.orElseThrow().last().index() - peer.matchIndex()))
                .orElse(UNKNOWN);
    }
}
