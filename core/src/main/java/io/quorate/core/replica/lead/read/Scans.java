package io.quorate.core.replica.lead.read;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.table.ScannedPage;
import java.util.List;

/**
 * A leader's scans. Each page is a consistent view at one applied index, and is confirmed by the lease like a read.
 *
 * <p>A page with a record that has expired by the leader's clock but not by log time is read again once log time has
 * caught up, so that no later leader returns a record that a client saw expire.
 */
public final class Scans {
    /** The maximum number of concurrent page reads per partition. */
    static final int MAX_IN_FLIGHT = 16;

    /** @param arrivedMillis the log time at which the scan arrived */
    private record PendingScan(
            Origin origin,
            ScanRequest request,
            boolean avoidsTransactions,
            Bytes pattern,
            long arrivedNanos,
            long arrivedMillis,
            long deadlineNanos) {}

    private final Replica replica;
    private final WorkerContext context;
    private final LeaderTerm term;
    private final Lease lease;
    private final Reads reads;
    private final OpenEntry openEntry;

    private int inFlight;

    Scans(LeaderContext leader, Reads reads) {
        this.replica = leader.replica();
        this.context = leader.worker();
        this.term = leader.term();
        this.lease = leader.lease();
        this.reads = reads;
        this.openEntry = leader.openEntry();
    }

    public void scan(Origin origin, ClientRequest.Scan asked, long deadlineNanos) {
        if (inFlight >= MAX_IN_FLIGHT) {
            respond(
                    origin,
                    new ScanOutcome.NotServed(
                            Problem.OVERLOADED, "too many scans are in progress in partition " + replica.partition));
            return;
        }
        inFlight++;
        lease.renew();
        var scan = new PendingScan(
                origin,
                asked.request(),
                asked.avoidsTransactions(),
                asked.pattern(),
                context.nanos(),
                openEntry.logTimeMillis(),
                deadlineNanos);
        awaitLocks(scan);
    }

    private void awaitLocks(PendingScan scan) {
        reads.afterTransactions(
                Claim.toList(scan.request().prefix()),
                scan.origin(),
                scan.deadlineNanos(),
                () -> readPage(scan),
                (problem, detail) -> reject(scan, problem, detail));
    }

    private void readPage(PendingScan scan) {
        if (term.hasEnded()) {
            notLeader(scan);
            return;
        }
        if (scan.avoidsTransactions()
                && replica.transactions().wasUsed()
                && context.rules.enforces(Rule.LISTING_PAUSES_TRANSACTIONS)) {
            reject(scan, Problem.CONDITION_FAILED, "partition " + replica.partition + " takes part in transactions");
            return;
        }
        LogPosition applied = replica.table().applied();
        replica.storeReads()
                .scan(scan.request(), scan.pattern(), page -> found(scan, page, applied), () -> notLeader(scan));
    }

    private void found(PendingScan scan, ScannedPage page, LogPosition applied) {
        if (term.hasEnded()) {
            notLeader(scan);
        } else if (page.expiresMillis() <= scan.arrivedMillis()) {
            reads.atLogTime(
                    openEntry.advanceTimeTo(scan.arrivedMillis()),
                    scan.origin(),
                    scan.deadlineNanos(),
                    () -> awaitLocks(scan),
                    detail -> reject(scan, Problem.NO_QUORUM, detail));
        } else {
            lease.confirm(
                    scan.origin(),
                    scan.arrivedNanos(),
                    scan.deadlineNanos(),
                    () -> respond(scan, page, applied),
                    detail -> reject(scan, Problem.NO_QUORUM, detail));
        }
    }

    private void respond(PendingScan scan, ScannedPage page, LogPosition applied) {
        inFlight--;
        var served =
                new ReadOutcome.Served(context.self.worker(), "leader", Consistency.LINEARIZABLE, applied.revision());
        ClockOffset offset = replica.clock().offset();
        List<KeyedRecord> records = offset.isNone()
                ? page.records()
                : page.records().stream().map(offset::toWallTime).toList();
        respond(scan.origin(), new ScanOutcome.Page(records, page.count(), page.next(), served));
    }

    private void respond(Origin origin, ScanOutcome outcome) {
        replica.responder().respond(origin, new ClientReply.Scanned(outcome));
    }

    private void reject(PendingScan scan, Problem problem, String detail) {
        inFlight--;
        respond(scan.origin(), new ScanOutcome.NotServed(problem, detail));
    }

    private void notLeader(PendingScan scan) {
        inFlight--;
        replica.notLeader(scan.origin());
    }
}
