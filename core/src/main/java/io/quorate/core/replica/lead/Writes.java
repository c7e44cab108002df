package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.ItemResult;
import io.quorate.api.Outcome;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.WriteName;
import io.quorate.api.WriteRequest;
import io.quorate.core.log.Change;
import io.quorate.core.log.RememberedIds;
import io.quorate.core.log.Space;
import io.quorate.core.replica.catchup.LedTerm;
import io.quorate.core.replica.evaluation.AtomicEvaluation;
import io.quorate.core.replica.evaluation.AtomicLimit;
import io.quorate.core.replica.evaluation.Evaluation;
import io.quorate.core.replica.evaluation.Sessions;
import io.quorate.core.replica.evaluation.WriteAttempt;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.Orphans;
import io.quorate.core.replica.state.PendingWrite;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.replica.table.Lookup;
import io.quorate.core.wire.ItemResultsV1;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A leader's writes. They are evaluated in the order in which they arrive, gathered into entries, and answered once
 * committed and applied. Action {@code AppendWrite}.
 *
 * <p>A command that depends on the key's state is evaluated against the uncommitted tail on top of the applied state.
 * If only the store knows the key, later commands on that key queue behind the load, unless all keys were removed
 * meanwhile. A command that depends on nothing is appended at once.
 */
final class Writes {
    private final Replica replica;
    private final WorkerContext context;
    private final LedTerm term;
    private final WideWrites wide;
    private final WriteLimits limits;
    private final Batch batch;
    private final Loading loading;
    private final Naming naming;
    private final Refusals refusals;
    private final Deque<PendingWrite> inLog = new ArrayDeque<>();

    Writes(
            Replica replica,
            WorkerContext context,
            LedTerm term,
            Batch batch,
            Lease lease,
            Stall stall,
            WideWrites wide) {
        this.replica = replica;
        this.context = context;
        this.term = term;
        this.batch = batch;
        this.wide = wide;
        this.limits = new WriteLimits(replica, context, term, stall, wide);
        this.loading = new Loading(replica, this::resume);
        this.refusals = new Refusals(replica, lease, wide);
        this.naming =
                new Naming(replica.partition, context, term.configuration(), this, batch, wide, loading, refusals);
    }

    void write(Origin origin, WriteRequest request, long deadlineNanos) {
        wide.take(origin, request, deadlineNanos);
        admit(new WriteAttempt(origin, request, context.nanos(), deadlineNanos));
    }

    private void resume(WriteAttempt attempt) {
        if (term.isOver()) {
            replica.answers().notLeader(attempt.origin, replica.term());
        } else {
            admit(attempt);
        }
    }

    private void admit(WriteAttempt attempt) {
        Optional<Outcome> refusal = limits.refusal(attempt.request, attempt.deadlineNanos);
        if (refusal.isPresent()) {
            wide.answer(attempt.origin, refusal.get());
        } else if (attempt.request.opensSession()) {
            naming.open(attempt);
        } else if (attempt.request.clears()) {
            clear(attempt);
        } else if (attempt.request.name().isPresent()) {
            naming.admit(attempt, attempt.request.name().get());
        } else {
            take(attempt);
        }
    }

    /** Opens a session. An entry opens no more than one, because its position is the session's name. */
    void open(WriteAttempt attempt, Sessions sessions) {
        batch.makeRoomFor(List.of(), Optional.of(RememberedIds.ofSession(batch.revision())));
        batch.add(sessions.open(attempt.origin.user(), batch.revision(), batch.logTimeMillis()));
        inLog(PendingWrite.evaluated(attempt.origin, batch.revision(), false, Optional.empty()));
    }

    /** Removes all keys, in an entry of its own. */
    private void clear(WriteAttempt attempt) {
        batch.close();
        batch.add(new Change.Clear());
        inLog(PendingWrite.evaluated(attempt.origin, batch.revision(), false, Optional.empty()));
        batch.close();
    }

    /** Takes a write that was not taken before. */
    void take(WriteAttempt attempt) {
        WriteRequest request = attempt.request;
        boolean blind = !request.isRepeatable() && !request.isAtomic() && Evaluation.isBlind(request.command());
        Optional<Bytes> unknown = Optional.empty();
        for (Command command : request.commands()) {
            boolean isUnknown = known(attempt, Space.KEYS, command.key()) instanceof Lookup.NotInMemory;
            if (isUnknown && unknown.isEmpty()) {
                unknown = Optional.of(command.key());
            }
        }
        Optional<Bytes> wanted = unknown.filter(key -> !blind || loading.isUnderWay(Space.KEYS, key));
        if (wanted.isPresent()) {
            loading.await(Space.KEYS, wanted.get(), attempt);
        } else if (blind) {
            blind(attempt, attempt.known(Space.KEYS, request.key()));
        } else {
            evaluate(attempt);
        }
    }

    /** What will be there once everything in the log is applied. */
    Lookup known(WriteAttempt attempt, Space space, Bytes key) {
        Lookup inMemory = batch.lookup(space, key);
        if (!(inMemory instanceof Lookup.NotInMemory)) {
            attempt.saw(space, key, inMemory);
        }
        return attempt.known(space, key);
    }

    /** Appends the write at once. Whether it replaced something is looked up while the disk works. */
    private void blind(WriteAttempt attempt, Lookup before) {
        Command command = attempt.request.command();
        batch.makeRoomFor(List.of(command.key()), Optional.empty());
        long logTime = batch.logTimeMillis();
        Revision revision = batch.revision();
        batch.add(
                switch (batch.evaluation().of(command, Optional.empty())) {
                    case Evaluation.Verdict.Store store -> new Change.Put(command.key(), store.record());
                    case Evaluation.Verdict.Remove _ -> new Change.Delete(command.key());
                    case Evaluation.Verdict.Tell _, Evaluation.Verdict.Refuse _ ->
                        throw new IllegalStateException("a blind write is not refused");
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
                                    answerIfCommitted(write, applied(write));
                                },
                                () -> unread(write));
        }
    }

    /**
     * Ends a look-up that failed. Nobody can tell whether the write replaced something: a record that cannot be read
     * may have expired, and a replica that was deleted knows nothing any more.
     */
    private void unread(PendingWrite write) {
        write.unread();
        answerIfCommitted(write, term.isOver() ? Orphans.UNKNOWN : applied(write));
    }

    private void answerIfCommitted(PendingWrite write, Outcome outcome) {
        if (write.committed) {
            wide.answer(write.origin, outcome);
        }
    }

    private void evaluate(WriteAttempt attempt) {
        WriteRequest request = attempt.request;
        batch.makeRoomFor(
                request.commands().stream().map(Command::key).toList(),
                request.name().map(RememberedIds::of));
        long logTime = batch.logTimeMillis();
        Evaluation evaluation = batch.evaluation();
        switch (AtomicEvaluation.of(request.commands(), evaluation, key -> unexpired(attempt, key, logTime))) {
            case AtomicEvaluation.Refused(Outcome outcome) -> {
                reachWhatHasExpired(attempt, logTime);
                refused(attempt, outcome);
            }
            case AtomicEvaluation.Done(List<Change> changes, List<ItemResult> items) -> {
                Optional<Outcome> tooLarge = AtomicLimit.refusal(request, changes, items);
                if (tooLarge.isPresent()) {
                    wide.answer(attempt.origin, tooLarge.get());
                } else {
                    done(attempt, changes, items);
                }
            }
        }
    }

    /** Advances log time to the expiry of the write's expired keys, because the refusal reveals that they are gone. */
    private void reachWhatHasExpired(WriteAttempt attempt, long logTimeMillis) {
        for (Command command : attempt.request.commands()) {
            found(attempt, command.key())
                    .filter(record -> record.expiredAt(logTimeMillis))
                    .ifPresent(record -> batch.reach(record.expiresMillis()));
        }
    }

    private static Optional<Record> found(WriteAttempt attempt, Bytes key) {
        return attempt.known(Space.KEYS, key) instanceof Lookup.Found(Record record)
                ? Optional.of(record)
                : Optional.empty();
    }

    private static Optional<Record> unexpired(WriteAttempt attempt, Bytes key, long logTimeMillis) {
        return found(attempt, key).filter(record -> !record.expiredAt(logTimeMillis));
    }

    private void done(WriteAttempt attempt, List<Change> changes, List<ItemResult> items) {
        ItemResult first = items.getFirst();
        PendingWrite write = attempt.request.isAtomic()
                ? PendingWrite.evaluated(
                        attempt.origin, batch.revision(), false, Optional.of(ItemResultsV1.encode(items)))
                : PendingWrite.evaluated(attempt.origin, batch.revision(), first.existed(), first.result());
        for (Change change : changes.isEmpty() ? List.of(new Change.Time()) : changes) {
            batch.add(change);
            if (context.rules.mayCloseBetween()) {
                batch.close();
            }
        }
        attempt.request
                .name()
                .ifPresent(name -> batch.add(naming.remember(attempt, name, write, batch.logTimeMillis())));
        inLog(write);
    }

    private void refused(WriteAttempt attempt, Outcome outcome) {
        Optional<WriteName> name = attempt.request.name();
        if (name.isPresent()) {
            batch.makeRoomFor(List.of(attempt.request.key()), name.map(RememberedIds::of));
            PendingWrite write = PendingWrite.refused(attempt.origin, batch.revision(), outcome);
            batch.add(naming.remember(attempt, name.get(), write, batch.logTimeMillis()));
            inLog(write);
        } else {
            refuse(attempt, outcome);
        }
    }

    /** Answers with what was found, if nobody else leads. Nothing is logged. */
    void refuse(WriteAttempt attempt, Outcome outcome) {
        refusals.add(attempt, outcome, batch.lastTaken(), context.nanos());
        answerCommitted();
    }

    private void inLog(PendingWrite write) {
        inLog.addLast(write);
        wide.appended(write);
    }

    /** Answers everything that is committed and applied. */
    void answerCommitted() {
        long applied = replica.table().applied().index();
        while (!inLog.isEmpty() && inLog.getFirst().revision.index() <= applied) {
            PendingWrite write = inLog.removeFirst();
            if (write.existed != null) {
                wide.answer(write.origin, applied(write));
            } else {
                write.committed = true;
            }
        }
        refusals.answerCommitted();
    }

    private Outcome applied(PendingWrite write) {
        return write.outcome(
                term.acknowledgements(write.revision.index()),
                term.configuration().members().size(),
                term.configuration().writeQuorum());
    }

    /** Leaves the writes that are in the log to the next leaders, and hands back the others. */
    void stepDown() {
        long last = replica.log().last().index();
        for (PendingWrite write : inLog) {
            if (write.revision.index() <= last) {
                replica.orphans().add(write, term.configuration());
            } else {
                replica.answers().notLeader(write.origin, replica.term());
            }
        }
        inLog.clear();
        refusals.stepDown();
        loading.stepDown();
    }
}
