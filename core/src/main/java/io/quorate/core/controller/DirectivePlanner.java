package io.quorate.core.controller;

import io.quorate.core.cluster.Member;
import io.quorate.core.controller.leadership.PartitionTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ElectedLeader;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.Directive;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.message.PartitionReport.PeerProgress;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Derives the directives that bring a partition's workers to the committed state. They are recomputed from that state
 * and the workers' reports each time, so a lost directive is resent and a completed one is not.
 */
final class DirectivePlanner {
    private final Workers workers;

    DirectivePlanner(Workers workers) {
        this.workers = workers;
    }

    /** Emits each directive with its worker, in execution order. */
    void plan(PartitionState partition, PartitionTracker tracker, BiConsumer<String, Directive> sink) {
        if (partition.elected().isEmpty()) {
            fence(partition, tracker, sink);
        } else {
            createMissing(partition, tracker, sink);
            lead(partition, partition.elected().get(), tracker, sink);
        }
        createLearners(partition, tracker, sink);
        drop(partition, tracker, sink);
    }

    private void fence(PartitionState partition, PartitionTracker tracker, BiConsumer<String, Directive> sink) {
        for (Member member : partition.fenceTargets()) {
            if (tracker.fenced.containsKey(member) || !workers.hasCurrentDisk(member)) {
                continue;
            }
            boolean fresh = !partition.isRetained(member) && !holds(member, tracker);
            if (fresh || isMissing(member, tracker)) {
                sink.accept(member.worker(), create(partition, member));
            }
            sink.accept(
                    member.worker(),
                    new Directive.Fence(partition.partition(), partition.term(), tracker.releasedTerm));
        }
    }

    private void lead(
            PartitionState partition,
            ElectedLeader elected,
            PartitionTracker tracker,
            BiConsumer<String, Directive> sink) {
        String leader = elected.leader().worker();
        Optional<PartitionReport> leaderReport = tracker.leaderReport(partition);
        if (!workers.isCurrentIncarnation(elected)) {
            return;
        }
        if (leaderReport.isEmpty()) {
            sink.accept(
                    leader,
                    new Directive.Lead(
                            partition.partition(),
                            partition.term(),
                            partition.configuration(),
                            partition.learners(),
                            elected.incarnation()));
        } else if (!reportedLearners(leaderReport.get()).equals(new TreeSet<>(partition.learners()))) {
            sink.accept(
                    leader, new Directive.SetLearners(partition.partition(), partition.term(), partition.learners()));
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
    private void createMissing(PartitionState partition, PartitionTracker tracker, BiConsumer<String, Directive> sink) {
        for (Member member : partition.configuration().members()) {
            if (isMissing(member, tracker)) {
                sink.accept(member.worker(), create(partition, member));
            }
        }
    }

    private void createLearners(
            PartitionState partition, PartitionTracker tracker, BiConsumer<String, Directive> sink) {
        for (Member learner : partition.learners()) {
            if (workers.hasCurrentDisk(learner) && !holds(learner, tracker)) {
                sink.accept(learner.worker(), create(partition, learner));
            }
        }
    }

    /** Drops replicas that are in neither the current nor a retained configuration. TLA+ action {@code OrderDrop}. */
    private void drop(PartitionState partition, PartitionTracker tracker, BiConsumer<String, Directive> sink) {
        for (String holder : tracker.reports.keySet()) {
            workers.memberOf(holder)
                    .filter(member -> !partition.needs(member))
                    .ifPresent(
                            member -> sink.accept(holder, new Directive.Drop(partition.partition(), partition.term())));
        }
    }

    private boolean isMissing(Member member, PartitionTracker tracker) {
        return workers.hasCurrentDisk(member)
                && !holds(member, tracker)
                && (tracker.missing.contains(member) || workers.reportedFully(member));
    }

    private static boolean holds(Member member, PartitionTracker tracker) {
        return tracker.reports.containsKey(member.worker());
    }

    private static Directive create(PartitionState partition, Member member) {
        return new Directive.Create(partition.partition(), partition.term(), member);
    }
}
