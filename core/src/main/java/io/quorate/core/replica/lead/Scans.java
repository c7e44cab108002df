package io.quorate.core.replica.lead;

import io.quorate.api.Consistency;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.message.ClientAnswer;
import io.quorate.core.replica.catchup.LedTerm;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.Positions;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.replica.table.ScannedPage;
import java.util.List;

/**
 * A leader's scans. Each page shows the state at one applied index. Like a read, it is answered only if nobody else
 * led.
 *
 * <p>A page with a record that has expired by the leader's clock but not by log time is read again once log time has
 * caught up, so that no later leader finds what one reader did not.
 */
final class Scans {
    /** The most pages of a partition that are being read or wait to be answered. */
    static final int MAX_UNDER_WAY = 16;

    /** @param arrivedMillis the log time that an entry would have got when the scan arrived */
    private record Scanning(
            Origin origin, ScanRequest request, long arrivedNanos, long arrivedMillis, long deadlineNanos) {}

    private final Replica replica;
    private final WorkerContext context;
    private final LedTerm term;
    private final Lease lease;
    private final Reads reads;
    private final Batch batch;
    private int underWay;

    Scans(Replica replica, WorkerContext context, LedTerm term, Lease lease, Reads reads, Batch batch) {
        this.replica = replica;
        this.context = context;
        this.term = term;
        this.lease = lease;
        this.reads = reads;
        this.batch = batch;
    }

    void scan(Origin origin, ScanRequest request, long deadlineNanos) {
        if (underWay >= MAX_UNDER_WAY) {
            answer(
                    origin,
                    new ScanOutcome.NotServed(
                            Problem.OVERLOADED, "too many scans wait in partition " + replica.partition));
            return;
        }
        underWay++;
        lease.renew();
        look(new Scanning(origin, request, context.nanos(), batch.logTimeMillis(), deadlineNanos));
    }

    private void look(Scanning scanning) {
        LogPosition applied = replica.table().applied();
        replica.storeReads()
                .scan(scanning.request(), page -> found(scanning, page, applied), () -> notLeader(scanning));
    }

    private void found(Scanning scanning, ScannedPage page, LogPosition applied) {
        if (term.isOver()) {
            notLeader(scanning);
        } else if (page.expiresMillis() <= scanning.arrivedMillis()) {
            reads.atLogTime(new Reads.AtLogTime(
                    batch.reach(scanning.arrivedMillis()),
                    scanning.origin(),
                    scanning.deadlineNanos(),
                    () -> look(scanning),
                    detail -> refuse(scanning, detail)));
        } else {
            lease.confirm(new Lease.Claim(
                    scanning.origin(),
                    scanning.arrivedNanos(),
                    scanning.deadlineNanos(),
                    () -> answer(scanning, page, applied),
                    detail -> refuse(scanning, detail)));
        }
    }

    private void answer(Scanning scanning, ScannedPage page, LogPosition applied) {
        underWay--;
        var served = new ReadOutcome.Served(
                context.self.worker(), "leader", Consistency.LINEARIZABLE, Positions.revision(applied));
        ClockOffset offset = replica.clock().offset();
        List<KeyedRecord> records = offset.isNone()
                ? page.records()
                : page.records().stream().map(offset::toWallTime).toList();
        answer(scanning.origin(), new ScanOutcome.Page(records, page.count(), page.next(), served));
    }

    private void answer(Origin origin, ScanOutcome outcome) {
        replica.answers().answer(origin, new ClientAnswer.Scanned(outcome));
    }

    private void refuse(Scanning scanning, String detail) {
        underWay--;
        answer(scanning.origin(), new ScanOutcome.NotServed(Problem.NO_QUORUM, detail));
    }

    private void notLeader(Scanning scanning) {
        underWay--;
        replica.answers().notLeader(scanning.origin(), replica.term());
    }
}
