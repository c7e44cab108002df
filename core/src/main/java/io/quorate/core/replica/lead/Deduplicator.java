package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.SessionSequence;
import io.quorate.api.WriteName;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.log.Change;
import io.quorate.core.log.IdempotencyIds;
import io.quorate.core.log.IdempotencyRecord;
import io.quorate.core.log.Space;
import io.quorate.core.replica.evaluation.IdempotencyRecords;
import io.quorate.core.replica.evaluation.Sessions;
import io.quorate.core.replica.state.PendingWrite;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.replica.table.Lookup;
import java.util.Optional;

/**
 * Applies each idempotent write at most once. A retry gets the recorded outcome, waiting for it to commit if necessary.
 * A write whose outcome its session has discarded is not applied again.
 */
final class Deduplicator {
    private final int partition;
    private final Writes writes;
    private final Batch batch;
    private final WriteResponder responder;
    private final PendingLoads loads;
    private final PendingRejections rejections;
    private final IdempotencyRecords records;
    private final Sessions sessions;

    Deduplicator(
            int partition,
            WorkerContext context,
            Configuration configuration,
            Writes writes,
            Batch batch,
            WriteResponder responder,
            PendingLoads loads,
            PendingRejections rejections) {
        this.partition = partition;
        this.writes = writes;
        this.batch = batch;
        this.responder = responder;
        this.loads = loads;
        this.rejections = rejections;
        this.records = new IdempotencyRecords(context.settings, configuration);
        this.sessions = new Sessions(context.settings, context.rules);
    }

    /** Accepts the write unless it is a retry. */
    void admit(WriteAttempt attempt, WriteName writeId) {
        if (writeId instanceof SessionSequence sequence && sequence.session().partition() != partition) {
            responder.respond(attempt.origin, ofOtherPartition(sequence));
            return;
        }
        Bytes id = IdempotencyIds.of(writeId);
        Lookup known = writes.known(attempt, Space.IDEMPOTENCY, id);
        if (known instanceof Lookup.NotInMemory) {
            loads.await(Space.IDEMPOTENCY, id, attempt);
            return;
        }
        Optional<Record> record = storedRecord(attempt, writeId);
        switch (writeId) {
            case IdempotencyKey key -> admitKeyed(attempt, key, record);
            case SessionSequence sequence -> admitSequenced(attempt, sequence, record);
        }
    }

    private Outcome ofOtherPartition(SessionSequence write) {
        return new Outcome.NotApplied(
                Problem.BAD_REQUEST,
                "session %s belongs to partition %d and the key to partition %d: open a session for the key"
                        .formatted(write.session(), write.session().partition(), partition));
    }

    private static Optional<Record> storedRecord(WriteAttempt attempt, WriteName writeId) {
        return attempt.known(Space.IDEMPOTENCY, IdempotencyIds.of(writeId)) instanceof Lookup.Found(Record record)
                ? Optional.of(record)
                : Optional.empty();
    }

    private void admitKeyed(WriteAttempt attempt, IdempotencyKey key, Optional<Record> first) {
        if (first.isEmpty()) {
            acceptNew(attempt);
        } else if (first.get().expiredAt(batch.logTimeMillis())) {
            batch.expire(new Change.Expire(Space.IDEMPOTENCY, key.id()));
            acceptNew(attempt);
        } else {
            replay(attempt, records.replay(key, first.get()));
        }
    }

    /** Responds with a logged outcome once the current log is applied. */
    private void replay(WriteAttempt attempt, Outcome outcome) {
        rejections.addFinal(attempt, outcome, batch.lastAssignedIndex());
        writes.respondToCommitted();
    }

    private void acceptNew(WriteAttempt attempt) {
        Optional<Outcome> full = records.rejection(batch.idempotencyRecords());
        if (full.isPresent()) {
            responder.respond(attempt.origin, full.get());
        } else {
            writes.accept(attempt);
        }
    }

    /**
     * Handles a session write. A session is reported as ended only once log time has reached its expiry, so that no
     * later leader accepts its writes.
     */
    private void admitSequenced(WriteAttempt attempt, SessionSequence write, Optional<Record> session) {
        if (session.isEmpty()) {
            writes.reject(attempt, sessions.ended(write));
        } else if (sessions.hasEnded(session.get(), batch.logTimeMillis())) {
            batch.advanceTimeTo(session.get().expiresMillis());
            replay(attempt, sessions.ended(write));
        } else {
            switch (sessions.evaluate(attempt.origin.user(), write, session.get(), records)) {
                case Sessions.Result.Accept() -> writes.accept(attempt);
                case Sessions.Result.Replay(Outcome outcome) -> replay(attempt, outcome);
                case Sessions.Result.Reject(Outcome outcome) -> responder.respond(attempt.origin, outcome);
            }
        }
    }

    void open(WriteAttempt attempt) {
        Optional<Outcome> full = records.rejection(batch.idempotencyRecords());
        if (full.isPresent()) {
            responder.respond(attempt.origin, full.get());
        } else {
            writes.open(attempt, sessions);
        }
    }

    /**
     * Returns the change that records a write's outcome. It is logged with the write's effect, or alone for a rejected
     * write.
     */
    Change recordOutcome(WriteAttempt attempt, WriteName writeId, PendingWrite write, long logTimeMillis) {
        IdempotencyRecord outcome = IdempotencyRecords.outcome(writeId, write);
        return switch (writeId) {
            case IdempotencyKey key -> records.store(key, outcome, write.revision, logTimeMillis);
            case SessionSequence sequence ->
                sessions.renew(
                        attempt.origin.user(),
                        sequence,
                        storedRecord(attempt, writeId).orElseThrow(),
                        outcome,
                        write.revision,
                        logTimeMillis);
        };
    }
}
