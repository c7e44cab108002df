package io.quorate.core.replica.evaluation;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.SessionSequence;
import io.quorate.api.Value;
import io.quorate.core.log.Change;
import io.quorate.core.log.IdempotencyRecord;
import io.quorate.core.log.SessionState;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.wire.SessionStateCodecV1;
import java.util.Optional;

/**
 * Deduplicates the writes of client sessions by sequence number, like the client sessions of the Raft dissertation. A
 * session is one record in the replicated state, rewritten with each write. An unknown session has expired or never
 * existed, so its writes are rejected.
 *
 * <p>The record's {@linkplain Record#origin() origin} is the user who owns the session. It is empty when an anonymous
 * client or a leader of release 0.2.0 wrote the record; the next authenticated writer then becomes the owner.
 */
public final class Sessions {
    /** A session with a larger state accepts no writes until its client acknowledges some responses. */
    static final int MAX_STATE_BYTES = 64 << 10;

    /** How to handle a write. */
    public sealed interface Result {
        /** The write is new. */
        record Accept() implements Result {}

        /** The session's state determines the outcome, which is final once that state is committed. */
        record Replay(Outcome outcome) implements Result {}

        /** The write is rejected, and the rejection is not recorded. */
        record Reject(Outcome outcome) implements Result {}
    }

    private final WorkerSettings settings;
    private final Rules rules;

    public Sessions(WorkerSettings settings, Rules rules) {
        this.settings = settings;
        this.rules = rules;
    }

    /** Returns the change that opens a session for the user. */
    public Change open(String user, Revision revision, long logTimeMillis) {
        return new Change.RecordOutcome(
                SystemKeys.ofSession(revision), record(SessionState.NEW, user, revision, logTimeMillis));
    }

    /** Whether the session has expired at that log time. */
    public boolean hasEnded(Record session, long logTimeMillis) {
        return rules.hasEnded(session.expiresMillis(), logTimeMillis);
    }

    /** Returns the outcome of a write in an expired or unknown session. */
    public Outcome ended(SessionSequence write) {
        return new Outcome.NotApplied(
                Problem.SESSION_ENDED,
                "session %s has ended after %d s without a write, or never existed: open a new session"
                        .formatted(write.session(), settings.sessionIdleMillis() / 1_000));
    }

    /**
     * Evaluates a write in a live session.
     *
     * @param user empty for an anonymous client, which gets here only while it has full access
     */
    public Result evaluate(String user, SessionSequence write, Record session, IdempotencyRecords records) {
        if (!user.isEmpty() && !session.origin().isEmpty() && !user.equals(session.origin())) {
            return new Result.Reject(new Outcome.NotApplied(
                    Problem.FORBIDDEN,
                    "session %s belongs to another user: open a session as %s".formatted(write.session(), user)));
        }
        SessionState state = state(session, write);
        Optional<IdempotencyRecord> outcome = state.outcome(write.sequence());
        if (write.sequence() < state.lowest()) {
            return new Result.Replay(new Outcome.Unknown(
                    ("session %s has acknowledged all writes below sequence number %d and discarded the"
                                    + " outcome of %d; the write is not applied again")
                            .formatted(write.session(), state.lowest(), write.sequence()),
                    true));
        }
        if (outcome.isPresent()) {
            return new Result.Replay(records.replay(write, outcome.get()));
        }
        boolean full = session.value().bytes().length() > MAX_STATE_BYTES
                && SessionStateCodecV1.encode(state).length() > MAX_STATE_BYTES;
        return full
                ? new Result.Reject(new Outcome.NotApplied(
                        Problem.OVERLOADED,
                        ("session %s stores the outcomes of %d writes, more than %d bytes: acknowledge"
                                        + " the received responses with the next write")
                                .formatted(write.session(), state.outcomes().size(), MAX_STATE_BYTES)))
                : new Result.Accept();
    }

    /** Returns the change that records a write's outcome in its session. It is logged with the write's effect. */
    public Change renew(
            String user,
            SessionSequence write,
            Record session,
            IdempotencyRecord outcome,
            Revision revision,
            long logTimeMillis) {
        String owner = user.isEmpty() ? session.origin() : user;
        return new Change.PutSystem(
                SystemKeys.of(write),
                record(state(session, write).with(write.sequence(), outcome), owner, revision, logTimeMillis));
    }

    private SessionState state(Record session, SessionSequence write) {
        SessionState stored = SessionStateCodecV1.decode(session.value().bytes());
        return stored.from(rules.lowest(stored.lowest(), write.lowest()));
    }

    private Record record(SessionState state, String owner, Revision revision, long logTimeMillis) {
        Bytes encoded = SessionStateCodecV1.encode(state);
        return Record.of(Value.raw(encoded, ""), revision, logTimeMillis, logTimeMillis + settings.sessionIdleMillis())
                .withOrigin(owner);
    }
}
