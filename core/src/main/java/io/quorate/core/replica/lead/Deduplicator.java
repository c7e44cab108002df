package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Session;
import io.quorate.api.SessionSequence;
import io.quorate.api.Value;
import io.quorate.api.WriteName;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.log.Change;
import io.quorate.core.log.IdempotencyRecord;
import io.quorate.core.log.IdempotencyRecord.Status;
import io.quorate.core.log.SessionState;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.Next;
import io.quorate.core.replica.response.PendingWrite;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.wire.IdempotencyRecordCodecV1;
import io.quorate.core.wire.SessionStateCodecV1;
import java.util.List;
import java.util.Optional;

/**
 * Applies each idempotent write at most once. A retry has no effect, and gets the outcome of the first attempt, waiting
 * for it to commit if necessary. This survives a failover, because the outcomes are part of the replicated state.
 *
 * <p>An idempotency key has one record, which is not evicted before it expires.
 *
 * <p>A session deduplicates its writes by sequence number, like the client sessions of the Raft dissertation. It is one
 * record, rewritten with each write. An unknown session has expired or never existed, so its writes are rejected. A write
 * whose outcome its session has discarded is not applied again.
 *
 * <p>The {@linkplain Record#origin() origin} of a session's record is the user who owns it. It is empty when an anonymous
 * client or a leader of release 0.2.0 wrote the record; the next authenticated writer then becomes the owner.
 */
final class Deduplicator {
    /** A session with a larger state accepts no writes until its client acknowledges some responses. */
    private static final int MAX_STATE_BYTES = 64 << 10;

    private final int partition;
    private final OpenEntry openEntry;
    private final WorkerSettings settings;
    private final Rules rules;
    private final Configuration configuration;

    Deduplicator(LeaderContext leader) {
        this.partition = leader.replica().partition;
        this.openEntry = leader.openEntry();
        this.settings = leader.worker().settings;
        this.rules = leader.worker().rules;
        this.configuration = leader.term().configuration;
    }

    /** Returns how a retry or an invalid write continues; empty if the write is new. */
    Optional<Next> intercept(WriteEvaluator.Attempt attempt, WriteName writeId) {
        if (writeId instanceof SessionSequence write && write.session().partition() != partition) {
            return Optional.of(new Next.Reject(
                    Problem.BAD_REQUEST,
                    "session %s belongs to partition %d and the key to partition %d: open a session for the key"
                            .formatted(write.session(), write.session().partition(), partition)));
        }
        Optional<Record> record = storedRecord(attempt, writeId);
        if (attempt.view.hasMisses()) {
            return Optional.of(Next.LOAD);
        }
        return switch (writeId) {
            case IdempotencyKey key -> interceptKeyed(attempt, key, record);
            case SessionSequence sequence -> interceptSequenced(attempt, sequence, record);
        };
    }

    private static Optional<Record> storedRecord(WriteEvaluator.Attempt attempt, WriteName writeId) {
        return attempt.view.read(Space.SYSTEM, SystemKeys.of(writeId));
    }

    private Optional<Next> interceptKeyed(WriteEvaluator.Attempt attempt, IdempotencyKey key, Optional<Record> first) {
        if (first.isPresent()) {
            if (!first.get().expiredAt(openEntry.logTimeMillis())) {
                IdempotencyRecord outcome =
                        IdempotencyRecordCodecV1.decode(first.get().value().bytes());
                return Optional.of(attempt.replay(replayed(key, outcome)));
            }
            openEntry.expire(new Change.Expire(Space.SYSTEM, key.id()));
        }
        return rejectionIfFull().map(attempt::refuse);
    }

    /** Returns the rejection if the partition has no room for another record. */
    private Optional<Outcome> rejectionIfFull() {
        int count = openEntry.idempotencyRecords();
        return count < settings.maxIdempotencyRecords()
                ? Optional.empty()
                : Optional.of(new Outcome.NotApplied(
                        Problem.IDEMPOTENCY_FULL,
                        ("the partition has reached its limit of %d idempotency keys and sessions, and keys expire"
                                        + " after %d s; writes without an idempotency key are still accepted")
                                .formatted(count, settings.idempotencyMillis() / 1_000)));
    }

    /** A session is reported as ended only once log time has reached its expiry, so that no later leader accepts its writes. */
    private Optional<Next> interceptSequenced(
            WriteEvaluator.Attempt attempt, SessionSequence write, Optional<Record> session) {
        if (session.isEmpty()) {
            return Optional.of(attempt.confirm(ended(write)));
        }
        if (session.get().expiresMillis() <= openEntry.logTimeMillis()
                && rules.enforces(Rule.SESSION_ENDS_BY_LOG_TIME)) {
            openEntry.advanceTimeTo(session.get().expiresMillis());
            return Optional.of(attempt.replay(ended(write)));
        }
        return interceptInSession(attempt, write, session.get());
    }

    private Outcome ended(SessionSequence write) {
        return new Outcome.NotApplied(
                Problem.SESSION_ENDED,
                "session %s has ended after %d s without a write, or never existed: open a new session"
                        .formatted(write.session(), settings.sessionIdleMillis() / 1_000));
    }

    /** An anonymous client gets here only while it has full access. A refusal is not recorded. */
    private Optional<Next> interceptInSession(WriteEvaluator.Attempt attempt, SessionSequence write, Record session) {
        String user = attempt.origin.user();
        if (!user.isEmpty() && !session.origin().isEmpty() && !user.equals(session.origin())) {
            return Optional.of(attempt.refuse(new Outcome.NotApplied(
                    Problem.FORBIDDEN,
                    "session %s belongs to another user: open a session as %s".formatted(write.session(), user))));
        }
        SessionState state = state(session, write);
        if (write.sequence() < state.lowest()) {
            return Optional.of(attempt.replay(new Outcome.Unknown(
                    ("session %s has acknowledged all writes below sequence number %d and discarded the"
                                    + " outcome of %d; the write is not applied again")
                            .formatted(write.session(), state.lowest(), write.sequence()),
                    true)));
        }
        Optional<IdempotencyRecord> outcome = state.outcome(write.sequence());
        if (outcome.isPresent()) {
            return Optional.of(attempt.replay(replayed(write, outcome.get())));
        }
        if (session.value().bytes().length() > MAX_STATE_BYTES
                && SessionStateCodecV1.encode(state).length() > MAX_STATE_BYTES) {
            return Optional.of(attempt.refuse(new Outcome.NotApplied(
                    Problem.OVERLOADED,
                    ("session %s stores the outcomes of %d writes, more than %d bytes: acknowledge"
                                    + " the received responses with the next write")
                            .formatted(write.session(), state.outcomes().size(), MAX_STATE_BYTES))));
        }
        return Optional.empty();
    }

    private SessionState state(Record session, SessionSequence write) {
        SessionState stored = SessionStateCodecV1.decode(session.value().bytes());
        return stored.from(rules.lowest(stored.lowest(), write.lowest()));
    }

    /** Returns the outcome for a retry, given that of the first attempt. */
    private Outcome replayed(WriteName writeId, IdempotencyRecord first) {
        if (first.fingerprint() != writeId.fingerprint()) {
            return new Outcome.NotApplied(Problem.IDEMPOTENCY_REUSED, reused(writeId));
        }
        return switch (first.status()) {
            case CONDITION_FAILED -> new Outcome.ConditionFailed(first.revision(), first.item());
            case NOT_AN_INTEGER ->
                new Outcome.NotApplied(
                        Problem.NOT_AN_INTEGER, "the value of the key was not a 64-bit integer, or the sum overflowed");
            case APPLIED ->
                new Outcome.Applied(
                        first.revision(),
                        first.existed(),
                        configuration.writeQuorum(),
                        configuration.members().size(),
                        configuration.writeQuorum(),
                        first.result());
        };
    }

    private static String reused(WriteName writeId) {
        return switch (writeId) {
            case IdempotencyKey _ ->
                "the idempotency key was already used for a different write to this key; nothing was"
                        + " written: use a new idempotency key for each write";
            case SessionSequence(Session session, long sequence, long _, long _) ->
                ("sequence number %d of session %s was already used for a different write; nothing was"
                                + " written: use a new sequence number for each write")
                        .formatted(sequence, session);
        };
    }

    /** An entry opens at most one session, because its position is the session ID. */
    Next openSession(WriteEvaluator.Attempt attempt) {
        Optional<Outcome> full = rejectionIfFull();
        if (full.isPresent()) {
            return attempt.refuse(full.get());
        }
        openEntry.makeRoomFor(List.of(), Optional.of(SystemKeys.ofSession(openEntry.revision())));
        Revision revision = openEntry.revision();
        openEntry.add(new Change.RecordOutcome(
                SystemKeys.ofSession(revision), sessionRecord(SessionState.NEW, attempt.origin.user(), revision)));
        return attempt.logged(PendingWrite.evaluated(attempt.origin, revision, false, Optional.empty()));
    }

    /** Logs a write's outcome in the open entry: with the write's effect, or alone for a rejected write. */
    void recordOutcome(WriteEvaluator.Attempt attempt, WriteName writeId, PendingWrite write) {
        IdempotencyRecord outcome = outcomeOf(writeId, write);
        switch (writeId) {
            case IdempotencyKey key -> {
                Bytes encoded = IdempotencyRecordCodecV1.encode(outcome);
                openEntry.add(new Change.RecordOutcome(
                        key.id(), record(encoded, write.revision, settings.idempotencyMillis())));
            }
            case SessionSequence sequence -> {
                Record session = storedRecord(attempt, writeId).orElseThrow();
                SessionState state = state(session, sequence).with(sequence.sequence(), outcome);
                String owner = attempt.origin.user().isEmpty() ? session.origin() : attempt.origin.user();
                openEntry.add(
                        new Change.PutSystem(SystemKeys.of(writeId), sessionRecord(state, owner, write.revision)));
            }
        }
    }

    private static IdempotencyRecord outcomeOf(WriteName writeId, PendingWrite write) {
        long fingerprint = writeId.fingerprint();
        boolean existed = Boolean.TRUE.equals(write.existed);
        return switch (write.rejection.orElse(null)) {
            case null -> new IdempotencyRecord(fingerprint, Status.APPLIED, write.revision, 0, existed, write.result);
            case Outcome.ConditionFailed failed ->
                new IdempotencyRecord(
                        fingerprint, Status.CONDITION_FAILED, failed.current(), failed.item(), existed, write.result);
            default ->
                new IdempotencyRecord(fingerprint, Status.NOT_AN_INTEGER, Revision.NONE, 0, existed, write.result);
        };
    }

    private Record sessionRecord(SessionState state, String owner, Revision revision) {
        return record(SessionStateCodecV1.encode(state), revision, settings.sessionIdleMillis())
                .withOrigin(owner);
    }

    private Record record(Bytes content, Revision revision, long ttlMillis) {
        long logTimeMillis = openEntry.logTimeMillis();
        return Record.of(Value.raw(content, ""), revision, logTimeMillis, logTimeMillis + ttlMillis);
    }
}
