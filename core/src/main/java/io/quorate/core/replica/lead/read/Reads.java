package io.quorate.core.replica.lead.read;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Record;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.log.Space;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.lock.Locks;
import io.quorate.core.replica.lock.LongLocks;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.response.RequestQueue;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.table.Lookup;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A leader's linearizable reads. TLA+ action {@code Read}.
 *
 * <p>The value is read first, and the lease is checked afterwards. A record that has expired by the leader's clock but not
 * by log time is read again once log time has caught up, so that no later leader finds it.
 */
public final class Reads {
    private record PendingRead(Origin origin, Bytes key, long arrivedNanos, long deadlineNanos) {}

    private final Replica replica;
    private final WorkerContext context;
    private final LeaderTerm term;
    private final Lease lease;
    private final OpenEntry openEntry;
    private final Locks locks;
    private final LongLocks longLocks;

    /** The lookups that wait for an entry, which advances log time or has a transaction's changes. */
    final RequestQueue awaitingLogTime;

    Reads(LeaderContext leader) {
        this.locks = leader.locks();
        this.longLocks = leader.longLocks();
        this.replica = leader.replica();
        this.context = leader.worker();
        this.term = leader.term();
        this.lease = leader.lease();
        this.openEntry = leader.openEntry();
        String detail = "the quorum of partition " + replica.partition + " did not confirm a key's latest change in time";
        this.awaitingLogTime = new RequestQueue(context, replica.responder(), replica.term(), detail);
    }

    public void read(Origin origin, Bytes key, long deadlineNanos) {
        if (lease.waiting() + awaitingLogTime.size() + replica.storeReads().loadsInFlight()
                >= context.settings.maxWaiting()) {
            reject(origin, Problem.OVERLOADED, "too many reads are queued in partition " + replica.partition);
            return;
        }
        lease.renew();
        start(new PendingRead(origin, key, context.nanos(), deadlineNanos));
    }

    private void start(PendingRead read) {
        if (isLocked(read.key()) || (isResolving() && openEntry.isUncommitted(Space.KEYS, read.key()))) {
            afterTransactions(
                    Claim.toRead(read.key()),
                    read.origin(),
                    read.deadlineNanos(),
                    () -> lookUp(read),
                    (problem, detail) -> reject(read.origin(), problem, detail));
        } else {
            lookUp(read);
        }
    }

    private boolean isLocked(Bytes key) {
        return !locks.isEmpty() && context.rules.enforces(Rule.READ_AWAITS_INTENTS) && locks.blocks(Claim.toRead(key));
    }

    private boolean isResolving() {
        return locks.releasedIndex() > replica.table().applied().index();
    }

    /**
     * Continues once the applied state has the changes of all transactions on these keys that may have committed. Those that
     * lock the keys meanwhile are concurrent with the read. A long write that does is awaited too, because it is applied in
     * parts.
     */
    void afterTransactions(
            Claim claim, Origin origin, long deadlineNanos, Runnable then, BiConsumer<Problem, String> reject) {
        Runnable resolved = () -> {
            if (!term.hasEnded() && longLocks.blocks(claim) && context.rules.enforces(Rule.READ_AWAITS_INTENTS)) {
                afterTransactions(claim, origin, deadlineNanos, then, reject);
            } else {
                then.run();
            }
        };
        Runnable unlocked = () -> {
            if (term.hasEnded() || !isResolving()) {
                then.run();
            } else {
                atLogTime(
                        locks.releasedIndex(),
                        origin,
                        deadlineNanos,
                        resolved,
                        detail -> reject.accept(Problem.NO_QUORUM, detail));
            }
        };
        if (!locks.isEmpty() && context.rules.enforces(Rule.READ_AWAITS_INTENTS) && locks.blocks(claim)) {
            locks.await(claim, deadlineNanos, unlocked, detail -> reject.accept(Problem.OVERLOADED, detail));
        } else {
            unlocked.run();
        }
    }

    private void lookUp(PendingRead read) {
        LogPosition applied = replica.table().applied();
        long logTime = replica.table().logTimeMillis();
        switch (replica.table().lookup(Space.KEYS, read.key())) {
            case Lookup.Found found -> valueRead(read, Optional.of(found.record()), applied, logTime);
            case Lookup.Absent _ -> valueRead(read, Optional.empty(), applied, logTime);
            case Lookup.NotInMemory _ ->
                replica.storeReads()
                        .load(
                                Space.KEYS,
                                read.key(),
                                value -> valueRead(read, value, applied, logTime),
                                () -> replica.notLeader(read.origin()));
        }
    }

    private void valueRead(PendingRead read, Optional<Record> found, LogPosition applied, long logTimeMillis) {
        if (term.hasEnded()) {
            replica.notLeader(read.origin());
            return;
        }
        if (!locks.isEmpty()
                && found.isPresent()
                && found.get().expiredAt(openEntry.logTimeMillis())
                && isLocked(read.key())) {
            // The transaction may have found the key unexpired.
            start(read);
            return;
        }
        Optional<Record> value = found.filter(record -> !record.expiredAt(logTimeMillis));
        Optional<Record> expiring = value.filter(
                record -> record.expiresMillis() != Record.NEVER && record.expiredAt(openEntry.logTimeMillis()));
        if (expiring.isEmpty()) {
            confirmAndRespond(read, value, applied);
        } else if (context.rules.enforces(Rule.EXPIRY_AWAITS_LOG_TIME)) {
            atLogTime(
                    openEntry.advanceTimeTo(expiring.get().expiresMillis()),
                    read.origin(),
                    read.deadlineNanos(),
                    () -> start(read),
                    detail -> reject(read.origin(), Problem.NO_QUORUM, detail));
        } else {
            confirmAndRespond(read, Optional.empty(), applied);
        }
    }

    private void confirmAndRespond(PendingRead read, Optional<Record> value, LogPosition applied) {
        lease.confirm(
                read.origin(),
                read.arrivedNanos(),
                read.deadlineNanos(),
                () -> replica.responder().read(read.origin(), outcome(value, applied)),
                detail -> reject(read.origin(), Problem.NO_QUORUM, detail));
    }

    /** Retries the lookup as soon as the entry is applied. */
    void atLogTime(long index, Origin origin, long deadlineNanos, Runnable retry, Consumer<String> reject) {
        awaitingLogTime.add(origin, index, deadlineNanos, retry, reject);
        context.wakeBy(deadlineNanos);
        advanced();
    }

    /** Retries the lookups whose entry has been applied. */
    public void advanced() {
        awaitingLogTime.resumeUpTo(replica.table().applied().index());
    }

    private ReadOutcome outcome(Optional<Record> value, LogPosition applied) {
        var served =
                new ReadOutcome.Served(context.self.worker(), "leader", Consistency.LINEARIZABLE, applied.revision());
        return value.<ReadOutcome>map(record -> new ReadOutcome.Found(
                        replica.clock().offset().toWallTime(StoredCollection.summarize(record)), served))
                .orElseGet(() -> new ReadOutcome.Missing(served));
    }

    private void reject(Origin origin, Problem problem, String detail) {
        replica.responder().read(origin, new ReadOutcome.NotServed(problem, detail));
    }
}
