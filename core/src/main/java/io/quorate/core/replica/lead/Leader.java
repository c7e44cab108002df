package io.quorate.core.replica.lead;

import io.quorate.api.ReadRequest;
import io.quorate.api.ScanRequest;
import io.quorate.api.WatchRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Member;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Order;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.message.Replication;
import io.quorate.core.port.Expiries;
import io.quorate.core.replica.catchup.ExplainedWrites;
import io.quorate.core.replica.catchup.LedTerm;
import io.quorate.core.replica.catchup.Progress;
import io.quorate.core.replica.catchup.Replicator;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.state.Answers;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import java.util.List;

/**
 * The role that leads a partition in one term. Actions {@code AppendBarrier}, {@code Commit} and {@code Establish}.
 *
 * <p>A leader begins with a barrier entry of its own term, and knows nothing of the other replicas. It serves once the
 * barrier is committed.
 */
public final class Leader {
    /** A learner that lacks no more entries than this is close enough to become a member. */
    private static final long CLOSE_ENTRIES = 256;

    private final Replica replica;
    private final WorkerContext context;
    private final LedTerm term;
    private final Batch batch;
    private final Replicator replicator;
    private final ExplainedWrites explained;
    private final WideWrites wide;
    private final Lease lease;
    private final Reads reads;
    private final Stall stall;
    private final Writes writes;
    private final Scans scans;
    private final Watches watches;
    private final Sweeper sweeper;
    private final Tap tap;
    private final WaitingRoom waitingRoom;
    private final long barrier;
    private boolean established;

    public Leader(Replica replica, WorkerContext context, Order.Lead order) {
        this.replica = replica;
        this.context = context;
        this.barrier = replica.log().last().index() + 1;
        this.term = new LedTerm(replica, context.self, order.term(), order.configuration());
        this.batch = new Batch(replica, context, order.term());
        this.explained = new ExplainedWrites(replica, context, term);
        this.replicator = new Replicator(replica, context, term, explained);
        this.wide = new WideWrites(context, term, replica.answers(), explained);
        this.lease = new Lease(replica, context, term);
        this.reads = new Reads(replica, context, term, lease, batch);
        this.stall = new Stall(replica, context, lease);
        this.writes = new Writes(replica, context, term, batch, lease, stall, wide);
        this.scans = new Scans(replica, context, term, lease, reads, batch);
        this.watches = new Watches(replica, context, lease, barrier);
        this.sweeper = new Sweeper(replica, context, batch);
        this.tap = new Tap(replica, context, lease);
        this.waitingRoom = new WaitingRoom(replica, context);
        feed(order.learners());
    }

    public void begin() {
        batch.add(new Change.Barrier());
        flush();
        serveIfDue();
    }

    /** Feeds exactly these learners besides the members. */
    public void feed(List<Member> wanted) {
        term.feed(wanted).forEach(replicator::forget);
        context.changed.set(replica.partition);
        context.wakeBy(context.nanos());
    }

    public LedTerm term() {
        return term;
    }

    public Replicator replicator() {
        return replicator;
    }

    public Tap tap() {
        return tap;
    }

    public boolean isEstablished() {
        return established;
    }

    /** Takes a client's request; {@link Answers} receives the answer. */
    public void take(Origin origin, ClientRequest request, long deadlineNanos) {
        if (!established) {
            waitingRoom.enter(origin, request, deadlineNanos);
            return;
        }
        switch (request) {
            case ClientRequest.Write(WriteRequest write) -> writes.write(origin, write, deadlineNanos);
            case ClientRequest.Read(ReadRequest read) -> reads.read(origin, read.key(), deadlineNanos);
            case ClientRequest.Scan(ScanRequest scan) -> scans.scan(origin, scan, deadlineNanos);
            case ClientRequest.Watch(WatchRequest watch) -> watches.watch(origin, watch, deadlineNanos);
        }
    }

    /** Whether the leader would answer a read at that time without asking anybody. */
    public boolean wouldReadAt(long nanos) {
        return established && lease.holdsAt(nanos);
    }

    /** Takes the result of a search for what has expired. */
    public void expired(long logTimeMillis, Expiries expiries) {
        sweeper.found(logTimeMillis, expiries);
    }

    /** Appends an entry at which the replicas compare their states. */
    public void checksum(long comparison) {
        batch.add(new Change.Checksum(comparison));
    }

    /** Ends a turn of the event loop: closes the entry being gathered and sends what is new. */
    public void flush() {
        batch.close();
        stall.turnEnded();
        replicator.replicate();
    }

    /** Commits what W members have, and answers the requests that waited for it. */
    public void advance() {
        if (explained.isAsked()) {
            explained.durable(replica.log().durableIndex());
        }
        long committed = context.rules.committed(
                term.configuration(), replica.log().durableIndex(), term.acknowledged(), barrier);
        if (committed <= replica.commitIndex()) {
            return;
        }
        stall.answered();
        if (explained.isAsked()) {
            explained.committed(committed);
        }
        replica.committed(committed);
        serveIfDue();
        writes.answerCommitted();
        reads.advanced();
        watches.advanced();
        replicator.commitAdvanced();
    }

    private void serveIfDue() {
        if (!established && context.rules.serves(replica.commitIndex(), barrier)) {
            established = true;
            context.changed.set(replica.partition);
            context.emit(new Effect.ReportNow());
            waitingRoom.open(this::take);
            sweeper.tick();
        }
    }

    public void applied(Entry entry) {
        batch.applied(entry);
        sweeper.applied(entry);
        tap.pass();
    }

    public void answer(Replication.Reply reply) {
        Progress progress = term.find(reply.from());
        if (progress == null || progress.learner) {
            term.otherDiskAnswers(reply.from()).forEach(replicator::forget);
        }
        if (progress == null || !context.rules.counts(reply.term(), term.number())) {
            return;
        }
        switch (reply) {
            case Replication.Appended appended -> {
                if (explained.isAsked()) {
                    explained.acknowledged(progress, appended.index());
                }
                replicator.appended(progress, appended);
                if (appended.index() > replica.commitIndex()) {
                    advance();
                }
                wide.acknowledged();
            }
            case Replication.Mismatch mismatch -> replicator.mismatch(progress, mismatch.hint());
            case Replication.NoReplica _ -> progress.backOff();
            case Replication.LeaseGranted granted -> lease.granted(progress, granted.sentNanos());
            case Replication.SnapshotTaken taken -> replicator.snapshotTaken(progress, taken);
            case Replication.Traced traced -> explained.traced(progress, traced);
            case Replication.Deposed _, Replication.ChecksumIs _ -> {}
        }
    }

    /**
     * Sends this state to a replica whose own differs or is damaged. If a transfer is under way, it did not fit, and it
     * begins again.
     */
    public void repair(String worker) {
        term.everybody().stream()
                .filter(progress -> progress.member.worker().equals(worker))
                .forEach(replicator::repair);
    }

    /** Does everything that is due. */
    public void tick() {
        batch.logOffset();
        replicator.tick();
        wide.tick();
        reads.tick();
        lease.tick();
        watches.tick();
        waitingRoom.tick();
        if (established) {
            sweeper.tick();
        }
        stall.tick();
    }

    /** Whether something waits for the quorum to answer. */
    public boolean waits() {
        return stall.waits();
    }

    /** Whether its quorum has not answered for longer than it should. */
    public boolean isStalled() {
        return stall.isStalled();
    }

    public void stepDown() {
        term.end();
        wide.stepDown();
        writes.stepDown();
        lease.stepDown();
        reads.stepDown();
        watches.stepDown();
        waitingRoom.close();
        term.everybody().forEach(replicator::forget);
    }

    public List<PartitionReport.PeerProgress> peers() {
        long last = replica.log().last().index();
        return term.everybody().stream()
                .map(progress -> progress.report(last, CLOSE_ENTRIES))
                .toList();
    }
}
