package io.quorate.core.replica.lead.read;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Record;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.log.Space;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.RequestView;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.lock.Locks;
import io.quorate.core.replica.quorum.CommitQueue;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.response.RequestQueue;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.table.Lookup;
import java.util.Optional;

/**
 * A leader's linearizable reads. TLA+ action {@code Read}.
 *
 * <p>The value is read first, and the lease is checked afterwards. A record that has expired by the leader's clock but not
 * by log time is read again once log time has caught up, so that no later leader finds it.
 */
public final class Reads {
    private final Replica replica;
    private final WorkerContext context;
    private final LeaderContext leader;
    private final OpenEntry openEntry;
    private final Locks locks;

    /** The lookups that wait for an entry, which advances log time or has a transaction's changes. */
    final RequestQueue awaitingLogTime;

    Reads(LeaderContext leader) {
        this.locks = leader.locks();
        this.replica = leader.replica();
        this.context = leader.worker();
        this.leader = leader;
        this.openEntry = leader.openEntry();
        String detail =
                "the quorum of partition " + replica.partition + " did not confirm a key's latest change in time";
        this.awaitingLogTime = new RequestQueue(context, replica.responder, replica.term(), detail);
    }

    public void read(Origin origin, ClientRequest.Read request, long deadlineNanos) {
        var read = new PendingRead<>(leader, origin, request, deadlineNanos, () -> {});
        int waiting = leader.lease().waiting()
                + awaitingLogTime.size()
                + leader.relaxed().size();
        if (waiting + replica.storeReads.loadsInFlight() >= context.settings.maxWaiting()) {
            read.reject(Problem.OVERLOADED, "too many reads are queued in partition " + replica.partition);
            return;
        }
        leader.lease().renew();
        start(read);
    }

    private void start(PendingRead<ClientRequest.Read> read) {
        Bytes key = read.request.request().key();
        if (isLocked(key) || (isResolving() && openEntry.isUncommitted(Space.KEYS, key))) {
            afterTransactions(Claim.toRead(key), read, () -> lookUp(read));
        } else {
            lookUp(read);
        }
    }

    private boolean isLocked(Bytes key) {
        return !locks.isEmpty() && context.rules.enforces(Rule.READ_AWAITS_INTENTS) && locks.blocks(Claim.toRead(key));
    }

    private boolean isResolving() {
        return locks.releasedIndex() > replica.table.applied().index();
    }

    /**
     * Continues once the applied state has the changes of all transactions on these keys that may have committed. Those that
     * lock the keys meanwhile are concurrent with the read. A long write that does is awaited too, because it is applied in
     * parts.
     */
    void afterTransactions(Claim claim, PendingRead<?> read, Runnable then) {
        Runnable resolved = () -> {
            if (!leader.term().hasEnded()
                    && leader.longLocks().blocks(claim)
                    && context.rules.enforces(Rule.READ_AWAITS_INTENTS)) {
                afterTransactions(claim, read, then);
            } else {
                then.run();
            }
        };
        Runnable unlocked = () -> {
            if (leader.term().hasEnded() || !isResolving()) {
                then.run();
            } else {
                atLogTime(locks.releasedIndex(), read, resolved);
            }
        };
        if (!locks.isEmpty() && context.rules.enforces(Rule.READ_AWAITS_INTENTS) && locks.blocks(claim)) {
            locks.await(claim, read.deadlineNanos, unlocked, detail -> read.reject(Problem.OVERLOADED, detail));
        } else {
            unlocked.run();
        }
    }

    private void lookUp(PendingRead<ClientRequest.Read> read) {
        Bytes key = read.request.request().key();
        if (leader.relaxed().isAheadOfState(Database.of(key))
                && !leader.term().hasEnded()
                && openEntry.isUncommitted(Space.KEYS, key)
                && context.rules.enforces(Rule.READ_SEES_RELAXED_WRITES)) {
            lookUpUncommitted(read, key);
            return;
        }
        LogPosition applied = replica.table.applied();
        long logTime = replica.table.logTimeMillis();
        switch (replica.table.lookup(Space.KEYS, key)) {
            case Lookup.Found found -> valueRead(read, Optional.of(found.record()), applied, logTime);
            case Lookup.Absent _ -> valueRead(read, Optional.empty(), applied, logTime);
            case Lookup.NotInMemory _ ->
                replica.storeReads.load(
                        Space.KEYS, key, value -> valueRead(read, value, applied, logTime), read::notLeader);
        }
    }

    /** A relaxed reply may have shown this version, so it is read like one of a Redis command. */
    private void lookUpUncommitted(PendingRead<ClientRequest.Read> read, Bytes key) {
        RequestView view = new RequestView(leader);
        Optional<Record> value = view.stored(key).filter(record -> !view.hasExpired(record.expiresMillis()));
        // The response names this position, at which the key must not change again.
        openEntry.close();
        LogPosition position = new LogPosition(leader.term().number, view.requiredIndex());
        leader.await(position.index(), Database.of(key), new CommitQueue.Listener() {
            @Override
            public void applied() {
                confirmAndRespond(read, value, position);
            }

            @Override
            public void deposed() {
                read.notLeader();
            }
        });
    }

    private void valueRead(
            PendingRead<ClientRequest.Read> read, Optional<Record> found, LogPosition applied, long logTimeMillis) {
        if (leader.term().hasEnded()) {
            read.notLeader();
            return;
        }
        if (!locks.isEmpty()
                && found.isPresent()
                && found.get().expiredAt(openEntry.logTimeMillis())
                && isLocked(read.request.request().key())) {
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
            atLogTime(openEntry.advanceTimeTo(expiring.get().expiresMillis()), read, () -> start(read));
        } else {
            confirmAndRespond(read, Optional.empty(), applied);
        }
    }

    private void confirmAndRespond(PendingRead<?> read, Optional<Record> value, LogPosition applied) {
        read.confirm(() -> read.respond(new ClientReply.Read(outcome(value, read.served(applied)))));
    }

    private ReadOutcome outcome(Optional<Record> value, ReadOutcome.Served served) {
        return value.<ReadOutcome>map(record -> new ReadOutcome.Found(
                        replica.clock.offset().toWallTime(StoredCollection.summarize(record)), served))
                .orElseGet(() -> new ReadOutcome.Missing(served));
    }

    /** Retries the lookup as soon as the entry is applied. */
    void atLogTime(long index, PendingRead<?> read, Runnable retry) {
        awaitingLogTime.add(read.origin, index, read.deadlineNanos, retry, read::timedOut);
        context.wakeBy(read.deadlineNanos);
        advanced();
    }

    /** Retries the lookups whose entry has been applied. */
    public void advanced() {
        awaitingLogTime.resumeUpTo(replica.table.applied().index());
    }
}
