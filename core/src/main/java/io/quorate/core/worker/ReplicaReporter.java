package io.quorate.core.worker;

import io.quorate.core.cluster.Now;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.quorum.StallDetector;
import io.quorate.core.replica.state.WorkerLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Selects the replica reports for the next heartbeat: those that changed, and those that may have been lost. */
public final class ReplicaReporter {
    /** The minimum interval between progress-only reports, because under load every partition progresses constantly. */
    private static final long PROGRESS_INTERVAL_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    private final WorkerContext context;
    private final WorkerLog log;
    private final Replicas replicas;
    private long progressReportedNanos;

    /** The last reports taken, and whether they were a full report. */
    private List<PartitionReport> taken = List.of();

    private boolean tookAll;

    /** The durable sequence number when reports were last taken; -1 if they may have been lost. */
    private long reportedSequence;

    /** Whether the log had not advanced between the last two heartbeats. */
    private boolean logWasIdle;

    ReplicaReporter(WorkerContext context, WorkerLog log, Replicas replicas) {
        this.context = context;
        this.log = log;
        this.replicas = replicas;
        this.reportedSequence = log.durableSequence();
        this.progressReportedNanos = context.nanos() - PROGRESS_INTERVAL_NANOS;
    }

    public boolean isEmpty() {
        return context.reports.isEmpty() && reportedSequence == log.durableSequence();
    }

    /**
     * Reports the first write after an idle interval at once, because a disk snapshot from before it is detected as
     * stale only once the controller has the new watermark. Further writes wait for the regular heartbeat.
     */
    void logSynced() {
        if (logWasIdle && reportedSequence != log.durableSequence()) {
            logWasIdle = false;
            context.emit(new Effect.ReportNow());
        }
    }

    private void markSequenceReported() {
        logWasIdle = reportedSequence == log.durableSequence();
        reportedSequence = log.durableSequence();
    }

    /**
     * Whether the next report must list all replicas, the only way to show that one was dropped. Directives and
     * heartbeats are sent separately, so only the worker knows which report followed the drop.
     */
    public boolean isFullReportDue() {
        return context.reports.isFullReportDue();
    }

    /**
     * Takes reports of at most {@code limit} partitions that changed since their last report. Those that only appended
     * and applied more entries are included once a second.
     */
    public List<PartitionReport> take(int limit) {
        if (context.nanos() - progressReportedNanos >= PROGRESS_INTERVAL_NANOS) {
            progressReportedNanos = context.nanos();
            context.reports.includeProgress();
        }
        List<PartitionReport> reports = new ArrayList<>();
        while (reports.size() < limit) {
            int partition = context.reports.take();
            if (partition < 0) {
                break;
            }
            replicas.find(partition).ifPresent(replica -> reports.add(replica.report()));
        }
        taken = reports;
        tookAll = false;
        markSequenceReported();
        return reports;
    }

    public List<PartitionReport> takeAll() {
        context.reports.tookFullReport();
        taken = replicas.all().stream().map(ReplicaRoles::report).toList();
        tookAll = true;
        markSequenceReported();
        return taken;
    }

    /**
     * Requeues only the last reports taken, which may not have arrived. With thousands of partitions, a full report
     * would further delay an overloaded controller.
     */
    public void lost() {
        if (tookAll) {
            context.reports.requireFullReport();
        }
        reportedSequence = -1;
        logWasIdle = false;
        taken.forEach(report -> context.reports.changed(report.partition()));
    }

    /** Returns the partitions whose leader on this worker is stalled. */
    List<Integer> stalled() {
        List<Integer> stalled = new ArrayList<>();
        for (int p : context.reports.awaitingQuorum()) {
            Optional<StallDetector> waiting =
                    replicas.leader(p).map(leader -> leader.quorum.stall).filter(StallDetector::awaitsQuorum);
            context.reports.awaitsQuorum(p, waiting.isPresent());
            if (waiting.filter(StallDetector::isStalled).isPresent()) {
                stalled.add(p);
            }
        }
        return stalled;
    }
}
