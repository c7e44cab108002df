package io.quorate.core.replica.quorum;

import io.quorate.core.cluster.Member;
import io.quorate.core.message.Directive;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.message.Replication;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.catchup.Progress;
import io.quorate.core.replica.catchup.Replicator;
import io.quorate.core.replica.catchup.WriteTracer;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.resource.WorkerResources;
import io.quorate.core.replica.resource.WriteThrottle;
import io.quorate.core.replica.state.Replica;
import java.util.List;

/**
 * A leader's peers, and what their replies prove. {@link LeaderTerm} tracks them, and {@link Replicator} sends to them.
 * Their replies commit entries, grant the {@link Lease}, and give {@link WriteResponder} further acknowledgments; {@link
 * StallDetector} notices when they stop. {@link WriteThrottle} learns from them that a store is behind. {@link
 * RelaxedReplies} need not wait for their syncs.
 */
public final class Quorum {
    /** A learner within this many entries of the end of the log can be promoted. */
    private static final long MAX_PROMOTION_LAG = 256;

    public final LeaderTerm term;
    public final Replicator replicator;
    public final WriteResponder responder;
    public final Lease lease;
    public final StallDetector stall;
    public final WriteThrottle throttle;
    public final RelaxedReplies relaxed;
    private final Replica replica;
    private final WorkerContext context;
    private final WriteTracer tracer;
    private final Runnable advance;

    /** @param advance is called when a reply may have committed more entries */
    public Quorum(Replica replica, WorkerResources worker, Directive.Lead directive, Runnable advance) {
        this.replica = replica;
        this.context = worker.context();
        this.advance = advance;
        this.term = new LeaderTerm(replica, context.self, directive.term(), directive.configuration());
        this.tracer = new WriteTracer(replica, context, term);
        this.replicator = new Replicator(replica, context, worker.memory(), term, tracer);
        this.responder = new WriteResponder(context, term, replica.responder, tracer);
        this.lease = new Lease(replica, context, term);
        this.stall = new StallDetector(replica, context, lease);
        this.throttle = new WriteThrottle(context, worker.backpressure());
        this.relaxed = new RelaxedReplies(replica, context, term);
    }

    public List<LeaderComponent> components() {
        return List.of(throttle, replicator, responder, lease, stall, relaxed);
    }

    public void updateLearners(List<Member> wanted) {
        term.updateLearners(wanted).forEach(replicator::release);
        context.reports.changed(replica.partition);
        context.wakeBy(context.nanos());
    }

    /** Sends the entries of this event loop iteration. */
    public void replicate() {
        stall.batchFlushed();
        replicator.replicate(responder.awaitsFurtherPeers());
    }

    /** Returns the index that the leader must commit now; 0 if the commit index stays. */
    public long nextCommitIndex(long barrier) {
        if (tracer.isActive()) {
            tracer.durable(replica.log.durableIndex());
        }
        long committed =
                context.rules.committed(term.configuration, replica.log.durableIndex(), term.acknowledged(), barrier);
        if (committed <= replica.commitIndex()) {
            return 0;
        }
        stall.commitAdvanced();
        if (tracer.isActive()) {
            tracer.committed(committed);
        }
        return committed;
    }

    public void handleReply(Replication.Reply reply) {
        Progress progress = term.find(reply.from());
        if (progress == null || progress.learner) {
            term.markReplacedDisks(reply.from()).forEach(replicator::release);
        }
        if (progress == null || !context.rules.counts(reply.term(), term.number)) {
            return;
        }
        switch (reply) {
            case Replication.Appended appended -> {
                if (tracer.isActive()) {
                    tracer.acknowledged(progress, appended.index());
                }
                replicator.appended(progress, appended);
                if (appended.index() > replica.commitIndex()) {
                    advance.run();
                }
                responder.acknowledged();
            }
            case Replication.Written written -> {
                progress.written = Math.max(progress.written, written.index());
                relaxed.advance();
            }
            case Replication.Backlog backlog ->
                throttle.reported(progress.member, progress.learner ? 0 : backlog.percent());
            case Replication.Mismatch mismatch -> replicator.mismatch(progress, mismatch.hint());
            case Replication.NoReplica _ -> progress.backOff();
            case Replication.LeaseGranted granted -> lease.granted(progress, granted.sentNanos());
            case Replication.SnapshotAck ack -> replicator.chunkAcknowledged(progress, ack);
            case Replication.Traced traced -> tracer.traced(progress, traced);
            case Replication.Deposed _, Replication.ChecksumReply _ -> {}
        }
    }

    /** Sends a snapshot to a peer whose state has diverged or is corrupted. */
    public void repair(String worker) {
        term.peers().stream()
                .filter(progress -> progress.member.worker().equals(worker))
                .forEach(replicator::repair);
    }

    public List<PartitionReport.PeerProgress> peers() {
        long last = replica.log.last().index();
        return term.peers().stream()
                .map(progress -> progress.report(last, MAX_PROMOTION_LAG))
                .toList();
    }
}
