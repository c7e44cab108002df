package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.ItemResult;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.WriteName;
import io.quorate.api.WriteRequest;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.log.Change;
import io.quorate.core.log.IdempotencyIds;
import io.quorate.core.log.Space;
import io.quorate.core.redis.Databases;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.evaluation.AtomicEvaluation;
import io.quorate.core.replica.evaluation.AtomicLimit;
import io.quorate.core.replica.evaluation.Evaluation;
import io.quorate.core.replica.evaluation.Sessions;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.lock.Locks;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.OrphanedWrites;
import io.quorate.core.replica.state.PendingWrite;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.replica.table.Lookup;
import io.quorate.core.wire.ItemResultsV1;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A leader's write path: evaluate in arrival order, batch into entries, respond once committed and applied. Unlike in
 * etcd, the log holds the effects of commands, not the commands. TLA+ action {@code AppendWrite}.
 *
 * <p>A command that depends on the key's state is evaluated against the uncommitted tail on top of the applied state.
 * If the key is not in memory, later commands on it queue behind the load, unless all keys were cleared meanwhile. A
 * blind write is appended at once, unless the partition has pages of collections, which it might have to drop.
 */
final class Writes {
    private static final Outcome FLUSHES_OTHER_DATABASES = new Outcome.NotApplied(
            Problem.MISDIRECTED,
            "FLUSHDB cannot keep the other databases until this worker has learned that every node is upgraded to"
                    + " 0.3.0; some keys of database 0 remain, so repeat the command");

    private final Replica replica;
    private final WorkerContext context;
    private final LeaderTerm term;
    private final WriteResponder responder;
    private final WriteLimits limits;
    private final Batch batch;
    private final Locks locks;
    private final PendingLoads loads;
    private final Deduplicator deduplicator;
    private final PendingRejections rejections;
    private final Deque<PendingWrite> inLog = new ArrayDeque<>();

    Writes(
            Replica replica,
            WorkerContext context,
            LeaderTerm term,
            Batch batch,
            Lease lease,
            WriteLimits limits,
            WriteResponder responder,
            Locks locks) {
        this.locks = locks;
        this.replica = replica;
        this.context = context;
        this.term = term;
        this.batch = batch;
        this.responder = responder;
        this.limits = limits;
        this.loads = new PendingLoads(replica, this::resume);
        this.rejections = new PendingRejections(replica, lease, responder);
        this.deduplicator = new Deduplicator(
                replica.partition, context, term.configuration(), this, batch, responder, loads, rejections);
    }

    /** @param transaction null if all keys are in this partition */
    void write(Origin origin, WriteRequest request, long deadlineNanos, @Nullable Transaction transaction) {
        responder.register(origin, request, deadlineNanos);
        admit(new WriteAttempt(origin, request, deadlineNanos, transaction));
    }

    private void resume(WriteAttempt attempt) {
        attempt.isWaiting = false;
        if (term.hasEnded()) {
            replica.responder().notLeader(attempt.origin, replica.term());
        } else {
            admit(attempt);
        }
        if (attempt.transaction != null && !attempt.isWaiting) {
            attempt.transaction.end();
        }
    }

    /** Queues the write if a transaction has locked what it needs; returns whether it does. */
    private boolean waitsForLocks(WriteAttempt attempt, Claim claim) {
        if (!locks.blocks(claim) || !context.rules.writesWaitForIntents()) {
            return false;
        }
        WriteAttempt later = attempt.withoutLoaded();
        locks.await(
                claim,
                attempt.deadlineNanos,
                () -> resume(later),
                detail -> responder.respond(attempt.origin, new Outcome.NotApplied(Problem.OVERLOADED, detail)));
        return true;
    }

    private void admit(WriteAttempt attempt) {
        Optional<Outcome> rejection = limits.rejection(attempt.request, attempt.deadlineNanos);
        if (rejection.isPresent()) {
            responder.respond(attempt.origin, rejection.get());
        } else if (attempt.request.opensSession()) {
            deduplicator.open(attempt);
        } else if (attempt.request.clears()) {
            clearUnlessMarked(attempt, new RunView(replica, context, batch));
        } else if (attempt.request.name().isPresent()) {
            deduplicator.admit(attempt, attempt.request.name().get());
        } else {
            accept(attempt);
        }
    }

    /** Opens a session. An entry opens at most one, because its position is the session ID. */
    void open(WriteAttempt attempt, Sessions sessions) {
        batch.makeRoomFor(List.of(), Optional.of(IdempotencyIds.ofSession(batch.revision())));
        batch.add(sessions.open(attempt.origin.user(), batch.revision(), batch.logTimeMillis()));
        inLog(PendingWrite.evaluated(attempt.origin, batch.revision(), false, Optional.empty()));
    }

    /**
     * Rejects a FLUSHDB that would also delete other databases. Its gateway has not yet learned of feature level 4, which
     * others have used already.
     */
    private void clearUnlessMarked(WriteAttempt attempt, RunView view) {
        Runnable notLeader = () -> replica.responder().notLeader(attempt.origin, replica.term());
        if (term.hasEnded()) {
            notLeader.run();
        } else if (Databases.isFlushKey(attempt.request.key())
                && Databases.anyIsMarked(key -> view.read(Space.KEYS, key))) {
            responder.respond(attempt.origin, FLUSHES_OTHER_DATABASES);
        } else if (view.hasMisses()) {
            view.load(() -> clearUnlessMarked(attempt, view), notLeader);
        } else if (!waitsForLocks(attempt, Claim.toClear())) {
            limits.rejection(attempt.request, attempt.deadlineNanos)
                    .ifPresentOrElse(rejection -> responder.respond(attempt.origin, rejection), () -> clear(attempt));
        }
    }

    /** Removes all keys, in an entry of its own. */
    private void clear(WriteAttempt attempt) {
        batch.close();
        batch.add(new Change.Clear());
        inLog(PendingWrite.evaluated(attempt.origin, batch.revision(), false, Optional.empty()));
        batch.close();
    }

    /** Accepts a write that is not a retry. */
    void accept(WriteAttempt attempt) {
        WriteRequest request = attempt.request;
        if (attempt.transaction != null && !attempt.transaction.isReady()) {
            WriteAttempt later = attempt.withoutLoaded();
            attempt.transaction.acquire(() -> resume(later), failure -> responder.respond(attempt.origin, failure));
            return;
        }
        if (attempt.transaction == null && !locks.isEmpty() && waitsForLocks(attempt, Claim.of(request.commands()))) {
            return;
        }
        boolean blind = !request.isRepeatable()
                && !request.isAtomic()
                && !batch.mayHavePages()
                && Evaluation.isBlind(request.command());
        Optional<Bytes> unknown = Optional.empty();
        for (Command command : request.commands()) {
            boolean isUnknown = !attempt.remote().has(command.key())
                    && known(attempt, Space.KEYS, command.key()) instanceof Lookup.NotInMemory;
            if (isUnknown && unknown.isEmpty()) {
                unknown = Optional.of(command.key());
            }
        }
        Optional<Bytes> wanted = unknown.filter(key -> !blind || loads.isInFlight(Space.KEYS, key));
        if (wanted.isPresent()) {
            loads.await(Space.KEYS, wanted.get(), attempt);
        } else if (blind) {
            appendBlind(attempt, attempt.known(Space.KEYS, request.key()));
        } else {
            evaluate(attempt);
        }
    }

    /** Returns the key's state as of the end of the log. */
    Lookup known(WriteAttempt attempt, Space space, Bytes key) {
        Lookup inMemory = batch.lookup(space, key);
        if (!(inMemory instanceof Lookup.NotInMemory)) {
            attempt.observed(space, key, inMemory);
        }
        return attempt.known(space, key);
    }

    /** Appends the write at once. Whether the key existed is looked up while the entry is being replicated. */
    private void appendBlind(WriteAttempt attempt, Lookup before) {
        Command command = attempt.request.command();
        batch.makeRoomFor(List.of(command.key()), Optional.empty());
        long logTime = batch.logTimeMillis();
        Revision revision = batch.revision();
        batch.add(
                switch (batch.evaluation().of(command, Optional.empty())) {
                    case Evaluation.Result.Store store -> new Change.Put(command.key(), store.record());
                    case Evaluation.Result.Remove _ -> new Change.Delete(command.key());
                    case Evaluation.Result.Read _, Evaluation.Result.Reject _ ->
                        throw new IllegalStateException("a blind write cannot be rejected");
                });
        PendingWrite write = new PendingWrite(attempt.origin, revision);
        inLog(write);
        switch (before) {
            case Lookup.Found(Record record) -> write.existed = !record.expiredAt(logTime);
            case Lookup.Absent _ -> write.existed = false;
            case Lookup.NotInMemory _ ->
                replica.storeReads()
                        .load(
                                Space.KEYS,
                                command.key(),
                                record -> {
                                    write.existed = record.filter(found -> !found.expiredAt(logTime))
                                            .isPresent();
                                    respondIfCommitted(write, applied(write));
                                },
                                () -> loadFailed(write));
        }
    }

    /**
     * Handles a failed lookup. Whether the key existed is then unknown: an unreadable record may have expired, and a
     * dropped replica has no data.
     */
    private void loadFailed(PendingWrite write) {
        write.loadFailed();
        respondIfCommitted(write, term.hasEnded() ? OrphanedWrites.UNKNOWN : applied(write));
    }

    private void respondIfCommitted(PendingWrite write, Outcome outcome) {
        if (write.committed) {
            responder.respond(write.origin, outcome);
        }
    }

    private void evaluate(WriteAttempt attempt) {
        WriteRequest request = attempt.request;
        batch.makeRoomFor(
                request.commands().stream().map(Command::key).toList(),
                request.name().map(IdempotencyIds::of));
        long logTime = batch.logTimeMillis();
        Evaluation evaluation = batch.evaluation();
        switch (AtomicEvaluation.of(
                request.commands(),
                key -> attempt.remote().evaluation(key, evaluation),
                key -> unexpired(attempt, key, logTime))) {
            case AtomicEvaluation.Rejected(Outcome outcome) -> {
                advanceTimePastExpiries(attempt, logTime);
                rejected(attempt, outcome);
            }
            case AtomicEvaluation.Accepted(List<Change> changes, List<ItemResult> items) -> {
                Optional<Outcome> tooLarge = AtomicLimit.rejection(request, changes, items);
                if (tooLarge.isPresent()) {
                    responder.respond(attempt.origin, tooLarge.get());
                } else {
                    appendAccepted(attempt, changes, items);
                }
            }
        }
    }

    /**
     * Advances log time past the expiry of the write's expired keys, because the rejection reveals that they are gone.
     */
    private void advanceTimePastExpiries(WriteAttempt attempt, long logTimeMillis) {
        for (Command command : attempt.request.commands()) {
            found(attempt, command.key())
                    .filter(record ->
                            record.expiredAt(logTimeMillis) && !attempt.remote().has(command.key()))
                    .ifPresent(record -> batch.advanceTimeTo(record.expiresMillis()));
        }
    }

    private static Optional<Record> found(WriteAttempt attempt, Bytes key) {
        if (attempt.remote().has(key)) {
            return attempt.remote().stored(key);
        }
        return attempt.known(Space.KEYS, key) instanceof Lookup.Found(Record record)
                ? Optional.of(record)
                : Optional.empty();
    }

    private static Optional<Record> unexpired(WriteAttempt attempt, Bytes key, long logTimeMillis) {
        return attempt.remote().has(key)
                ? attempt.remote().unexpired(key)
                : found(attempt, key).filter(record -> !record.expiredAt(logTimeMillis));
    }

    private void appendAccepted(WriteAttempt attempt, List<Change> changes, List<ItemResult> items) {
        ItemResult first = items.getFirst();
        List<Revision> revisions = attempt.transaction == null
                ? List.of()
                : attempt.request.commands().stream()
                        .map(command -> attempt.remote().revision(command.key(), batch.revision()))
                        .toList();
        PendingWrite write = attempt.request.isAtomic()
                ? PendingWrite.evaluated(
                        attempt.origin, batch.revision(), false, Optional.of(ItemResultsV1.encode(items, revisions)))
                : PendingWrite.evaluated(attempt.origin, batch.revision(), first.existed(), first.result());
        for (Change change : changes.isEmpty() ? List.of(new Change.Time()) : changes) {
            if (!attempt.remote().take(change)) {
                batch.add(change);
            }
            dropReplacedPages(attempt, change);
            if (context.rules.maySplitWrite()) {
                batch.close();
            }
        }
        if (attempt.transaction != null) {
            attempt.transaction.decide();
        }
        attempt.request
                .name()
                .ifPresent(writeId ->
                        batch.add(deduplicator.recordOutcome(attempt, writeId, write, batch.logTimeMillis())));
        inLog(write);
    }

    /** Only a change of the TTL keeps a collection. */
    private void dropReplacedPages(WriteAttempt attempt, Change change) {
        Bytes kept = change instanceof Change.Put put
                ? StoredCollection.idOf(put.record().value())
                : Bytes.EMPTY;
        change.clientKey()
                .flatMap(key -> found(attempt, key))
                .map(before -> StoredCollection.idOf(before.value()))
                .filter(id -> context.rules.dropsReplacedPages(id.equals(kept)))
                .filter(id -> !attempt.remote().takePage(id, Bytes.EMPTY))
                .ifPresent(batch::dropPages);
    }

    private void rejected(WriteAttempt attempt, Outcome outcome) {
        Optional<WriteName> writeId = attempt.request.name();
        if (writeId.isPresent()) {
            batch.makeRoomFor(List.of(attempt.request.key()), writeId.map(IdempotencyIds::of));
            PendingWrite write = PendingWrite.rejected(attempt.origin, batch.revision(), outcome);
            batch.add(deduplicator.recordOutcome(attempt, writeId.get(), write, batch.logTimeMillis()));
            inLog(write);
        } else {
            reject(attempt, outcome);
        }
    }

    /** Rejects the write without logging it, after confirming leadership. */
    void reject(WriteAttempt attempt, Outcome outcome) {
        rejections.add(attempt, outcome, batch.lastAssignedIndex(), context.nanos());
        respondToCommitted();
    }

    private void inLog(PendingWrite write) {
        inLog.addLast(write);
        responder.appended(write);
    }

    void respondToCommitted() {
        long applied = replica.table().applied().index();
        while (!inLog.isEmpty() && inLog.getFirst().revision.index() <= applied) {
            PendingWrite write = inLog.removeFirst();
            if (write.existed != null) {
                responder.respond(write.origin, applied(write));
            } else {
                write.committed = true;
            }
        }
        rejections.respondToCommitted();
    }

    private Outcome applied(PendingWrite write) {
        return write.outcome(
                term.acknowledgements(write.revision.index()),
                term.configuration().members().size(),
                term.configuration().writeQuorum());
    }

    /**
     * Orphans the logged writes, whose outcome depends on the next leader, and returns the others to their gateways.
     */
    void stepDown() {
        long last = replica.log().last().index();
        for (PendingWrite write : inLog) {
            if (write.revision.index() <= last) {
                replica.orphans().add(write, term.configuration());
            } else {
                replica.responder().notLeader(write.origin, replica.term());
            }
        }
        inLog.clear();
        rejections.stepDown();
        loads.stepDown();
    }
}
