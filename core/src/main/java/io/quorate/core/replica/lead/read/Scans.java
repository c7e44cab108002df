package io.quorate.core.replica.lead.read;

import io.quorate.api.KeyedRecord;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ScanOutcome;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.table.ScannedPage;
import java.util.List;
import java.util.function.Consumer;

/**
 * A leader's scans. Each page is a consistent view at one applied index, and is confirmed by the lease like a read.
 *
 * <p>A page with a record that has expired by the leader's clock but not by log time is read again once log time has
 * caught up, so that no later leader returns a record that a client saw expire.
 */
public final class Scans {
    /** The maximum number of concurrent page reads per partition. */
    static final int MAX_IN_FLIGHT = 16;

    private final LeaderContext leader;
    private final Replica replica;
    private final Reads reads;
    private int inFlight;

    Scans(LeaderContext leader, Reads reads) {
        this.leader = leader;
        this.replica = leader.replica();
        this.reads = reads;
    }

    public void scan(Origin origin, ClientRequest.Scan request, long deadlineNanos) {
        var scan = new PendingRead<>(leader, origin, request, deadlineNanos, () -> inFlight--);
        if (++inFlight > MAX_IN_FLIGHT) {
            scan.reject(Problem.OVERLOADED, "too many scans are in progress in partition " + replica.partition);
            return;
        }
        leader.lease().renew();
        awaitLocks(scan, leader.openEntry().logTimeMillis());
    }

    /** @param arrivedMillis the log time at which the scan arrived */
    private void awaitLocks(PendingRead<ClientRequest.Scan> scan, long arrivedMillis) {
        Claim claim = Claim.toList(scan.request.request().prefix());
        reads.afterTransactions(claim, scan, () -> readPage(scan, arrivedMillis));
    }

    private void readPage(PendingRead<ClientRequest.Scan> scan, long arrivedMillis) {
        if (leader.term().hasEnded()) {
            scan.notLeader();
            return;
        }
        if (scan.request.avoidsTransactions()
                && replica.transactions().wasUsed()
                && leader.worker().rules.enforces(Rule.LISTING_PAUSES_TRANSACTIONS)) {
            scan.reject(Problem.CONDITION_FAILED, "partition " + replica.partition + " takes part in transactions");
            return;
        }
        LogPosition applied = replica.table.applied();
        Consumer<ScannedPage> onScanned = page -> found(scan, arrivedMillis, page, applied);
        replica.storeReads.scan(scan.request.request(), scan.request.pattern(), onScanned, scan::notLeader);
    }

    private void found(
            PendingRead<ClientRequest.Scan> scan, long arrivedMillis, ScannedPage page, LogPosition applied) {
        if (leader.term().hasEnded()) {
            scan.notLeader();
        } else if (page.expiresMillis() <= arrivedMillis) {
            long index = leader.openEntry().advanceTimeTo(arrivedMillis);
            reads.atLogTime(index, scan, () -> awaitLocks(scan, arrivedMillis));
        } else {
            scan.confirm(() -> scan.respond(reply(page, scan.served(applied))));
        }
    }

    private ClientReply reply(ScannedPage page, ReadOutcome.Served served) {
        ClockOffset offset = replica.clock.offset();
        List<KeyedRecord> records = offset.isNone()
                ? page.records()
                : page.records().stream().map(offset::toWallTime).toList();
        return new ClientReply.Scanned(new ScanOutcome.Page(records, page.count(), page.next(), served));
    }
}
