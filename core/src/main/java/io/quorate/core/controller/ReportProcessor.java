package io.quorate.core.controller;

import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.leadership.PartitionTracker;
import io.quorate.core.controller.liveness.Admission;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RetainedConfiguration;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.message.PartitionReport.PeerProgress;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** Updates the trackers from workers' heartbeats and directive replies. */
final class ReportProcessor {
    private final ClusterState state;
    private final Workers workers;
    private final PartitionReconciler partitions;
    private final Admission admission;

    ReportProcessor(ClusterState state, Workers workers, PartitionReconciler partitions, Admission admission) {
        this.state = state;
        this.workers = workers;
        this.partitions = partitions;
        this.admission = admission;
    }

    /** Processes a registered worker's heartbeat; returns whether it has evidence of a failure. */
    boolean heartbeat(Heartbeat heartbeat, Now now) {
        WorkerTracker tracker = workers.tracker(heartbeat.worker(), now);
        boolean wasDraining = tracker.draining;
        boolean wasHealthy = tracker.healthy();
        tracker.heartbeatReceived(heartbeat, now);
        boolean newEvidence = recordFailureEvidence(tracker, heartbeat);
        boolean changed = workers.heartbeatReceived(tracker, now) || wasDraining != tracker.draining;
        recordReplicas(tracker, heartbeat);
        if (tracker.draining && !wasDraining) {
            tracker.awaitRestart(storedBytes() / Math.max(1, state.workers().size()));
        }
        if (changed || wasHealthy != tracker.healthy()) {
            partitions.markWorkerDirty(tracker.id);
            partitions.markPendingRepairsDirty();
        }
        return newEvidence;
    }

    /** Returns the size of all replicas. Even the loss of an empty worker moves data, when the others are rebalanced. */
    private long storedBytes() {
        return state.partitions().keySet().stream()
                .flatMap(partition -> partitions.tracker(partition).reports.values().stream())
                .mapToLong(PartitionReport::sizeBytes)
                .sum();
    }

    private boolean recordFailureEvidence(WorkerTracker tracker, Heartbeat heartbeat) {
        boolean changed = workers.reportUnreachable(tracker, heartbeat.unreachable());
        BitSet stalled = new BitSet();
        heartbeat.stalled().stream().filter(partition -> partition >= 0).forEach(stalled::set);
        tracker.stalled = stalled;
        stalled.stream().forEach(partitions::markDirty);
        return changed || !stalled.isEmpty();
    }

    private void recordReplicas(WorkerTracker tracker, Heartbeat heartbeat) {
        BitSet reported = new BitSet();
        for (PartitionReport report : heartbeat.reports()) {
            if (!state.isPartition(report.partition())) {
                continue;
            }
            reported.set(report.partition());
            tracker.held.set(report.partition());
            PartitionTracker partition = partitions.tracker(report.partition());
            PartitionReport before = partition.reports.put(tracker.id, report);
            partition.missing.removeIf(member -> member.worker().equals(tracker.id));
            if (before == null || needsReconciling(before, report)) {
                partitions.markDirty(report.partition());
            }
        }
        if (heartbeat.full()) {
            BitSet dropped = (BitSet) tracker.held.clone();
            dropped.andNot(reported);
            dropped.stream().forEach(partition -> notHeld(tracker, partition));
            if (!tracker.fullReport) {
                tracker.fullReport = true;
                partitions.markWorkerDirty(tracker.id);
                if (tracker.loops > 1) {
                    // The other loops of the process could receive no replica until now.
                    partitions.markPendingRepairsDirty();
                }
            }
        }
    }

    /** Whether more than the progress of writes has changed. */
    private static boolean needsReconciling(PartitionReport before, PartitionReport after) {
        return before.term() != after.term()
                || before.role() != after.role()
                || before.established() != after.established()
                || before.damaged() != after.damaged()
                || before.verified() != after.verified()
                || !learners(before).equals(learners(after));
    }

    private static List<PeerProgress> learners(PartitionReport report) {
        return report.peers().stream().filter(PeerProgress::learner).toList();
    }

    private void notHeld(WorkerTracker tracker, int partition) {
        tracker.held.clear(partition);
        partitions.tracker(partition).reports.remove(tracker.id);
        partitions.markDirty(partition);
    }

    void handleReply(DirectiveReply reply) {
        Member from = reply.from();
        if (!state.isPartition(reply.partition()) || !workers.hasCurrentDisk(from)) {
            return;
        }
        PartitionTracker tracker = partitions.tracker(reply.partition());
        Optional<PartitionState> partition = state.partition(reply.partition());
        if (partition.isEmpty()) {
            return;
        }
        switch (reply) {
            case DirectiveReply.Fenced fenced -> fenced(fenced, partition.get(), tracker);
            case DirectiveReply.LeaseReleased released -> released(from, released.term(), partition.get(), tracker);
            case DirectiveReply.TermTooOld tooOld -> tracker.termOnDisk = Math.max(tracker.termOnDisk, tooOld.term());
            case DirectiveReply.NotHeld notHeld -> {
                workers.find(from.worker()).ifPresent(worker -> notHeld(worker, notHeld.partition()));
                tracker.missing.add(from);
            }
        }
        partitions.markDirty(reply.partition());
    }

    /** A fence reply counts only for the current term, from the fenced disk and its registered incarnation. */
    private void fenced(DirectiveReply.Fenced reply, PartitionState partition, PartitionTracker tracker) {
        Member from = reply.from();
        boolean registered =
                state.incarnationOf(from) == reply.incarnation() && !admission.isDisputed(from, reply.incarnation());
        boolean expected = partition.term() == reply.term()
                && partition.elected().isEmpty()
                && partition.fenceTargets().contains(from);
        if (!registered || !expected) {
            return;
        }
        tracker.fenced.put(from, reply.last());
        tracker.missing.remove(from);
        released(from, reply.term(), partition, tracker);
    }

    /**
     * Records that the last leader has released its lease, so that the other members need not wait for it to expire.
     */
    private void released(Member from, long term, PartitionState partition, PartitionTracker tracker) {
        if (partition.retained().isEmpty() || partition.elected().isPresent()) {
            return;
        }
        RetainedConfiguration last = partition.retained().getLast();
        if (last.elected().leader().equals(from) && last.term() <= term && tracker.releasedTerm < last.term()) {
            tracker.releasedTerm = last.term();
            tracker.backoff.reset();
        }
    }

    /** Discards the reports of a worker's previous incarnation. */
    void restarted(String worker, Now now) {
        WorkerTracker tracker = workers.tracker(worker, now);
        tracker.held.stream().forEach(partition -> {
            partitions.tracker(partition).forget(worker);
            partitions.markDirty(partition);
        });
        BitSet assigned = partitions.index.of(worker);
        assigned.stream().forEach(partition -> partitions.tracker(partition).forget(worker));
        tracker.restarted(now);
        workers.clearUnreachable(worker);
        workers.degraded().forget(worker);
        partitions.markWorkerDirty(worker);
        partitions.markPendingRepairsDirty();
    }
}
