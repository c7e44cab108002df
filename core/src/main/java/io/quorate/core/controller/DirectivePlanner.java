package io.quorate.core.controller;

import io.quorate.core.cluster.Member;
import io.quorate.core.controller.leadership.PartitionTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ElectedLeader;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.Directive;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.message.PartitionReport.PeerProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Derives the directives that bring a partition's workers to the committed state. They are recomputed from that state
 * and the workers' reports each time, so a lost directive is resent and a completed one is not.
 */
final class DirectivePlanner {
    /** A directive and the worker that executes it. */
    record Addressed(String worker, Directive directive) {}

    private final Workers workers;
    private final PartitionState partition;
    private final PartitionTracker tracker;
    private final List<Addressed> planned = new ArrayList<>();

    DirectivePlanner(Workers workers, PartitionState partition, PartitionTracker tracker) {
        this.workers = workers;
        this.partition = partition;
        this.tracker = tracker;
    }

    /** Returns the directives in execution order. */
    List<Addressed> plan() {
        if (partition.elected().isEmpty()) {
            fence();
        } else {
            createMissing();
            lead(partition.elected().get());
        }
        createLearners();
        drop();
        return planned;
    }

    private void fence() {
        for (Member member : partition.fenceTargets()) {
            if (tracker.fenced.containsKey(member) || !workers.hasCurrentDisk(member)) {
                continue;
            }
            boolean fresh = !partition.isRetained(member) && !holds(member);
            if (fresh || isMissing(member)) {
                create(member);
            }
            send(member, new Directive.Fence(partition.partition(), partition.term(), tracker.releasedTerm));
        }
    }

    private void lead(ElectedLeader elected) {
        Optional<PartitionReport> leaderReport = tracker.leaderReport(partition);
        if (!workers.isCurrentIncarnation(elected)) {
            return;
        }
        if (leaderReport.isEmpty()) {
            send(
                    elected.leader(),
                    new Directive.Lead(
                            partition.partition(),
                            partition.term(),
                            partition.configuration(),
                            partition.learners(),
                            elected.incarnation()));
        } else if (!reportedLearners(leaderReport.get()).equals(new TreeSet<>(partition.learners()))) {
            send(
                    elected.leader(),
                    new Directive.SetLearners(partition.partition(), partition.term(), partition.learners()));
        }
    }

    private static Set<Member> reportedLearners(PartitionReport report) {
        return report.peers().stream()
                .filter(PeerProgress::learner)
                .map(PeerProgress::member)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * A member without a replica on its disk never had one, or lost it to a delayed drop. Either way it has
     * acknowledged nothing as this member, so an empty replica is correct.
     */
    private void createMissing() {
        partition.configuration().members().stream().filter(this::isMissing).forEach(this::create);
    }

    private void createLearners() {
        partition.learners().stream()
                .filter(learner -> workers.hasCurrentDisk(learner) && !holds(learner))
                .forEach(this::create);
    }

    /** Drops replicas that are in neither the current nor a retained configuration. TLA+ action {@code OrderDrop}. */
    private void drop() {
        for (String holder : tracker.reports.keySet()) {
            workers.memberOf(holder)
                    .filter(member -> !partition.needs(member))
                    .ifPresent(member -> send(member, new Directive.Drop(partition.partition(), partition.term())));
        }
    }

    private boolean isMissing(Member member) {
        return workers.hasCurrentDisk(member)
                && !holds(member)
                && (tracker.missing.contains(member) || workers.reportedFully(member));
    }

    private boolean holds(Member member) {
        return tracker.reports.containsKey(member.worker());
    }

    private void create(Member member) {
        send(member, new Directive.Create(partition.partition(), partition.term(), member));
    }

    private void send(Member to, Directive directive) {
        planned.add(new Addressed(to.worker(), directive));
    }
}
