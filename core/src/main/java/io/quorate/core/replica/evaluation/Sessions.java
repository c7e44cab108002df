package io.quorate.core.replica.evaluation;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.SessionSequence;
import io.quorate.api.Value;
import io.quorate.core.log.Change;
import io.quorate.core.log.IdempotencyIds;
import io.quorate.core.log.IdempotencyRecord;
import io.quorate.core.log.SessionState;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.wire.SessionStateCodecV1;
import java.util.Optional;

/**
 * Decides about the numbered writes of a session. One record in the state has all that is remembered of the session,
 * and is written again with each write. An unknown session has ended or never existed, so its writes are refused.
 *
 * <p>The record's {@linkplain Record#origin() origin} is the user who owns the session. It is empty when an anonymous
 * client or a leader of release 0.2.0 wrote the record; the next authenticated writer then becomes the owner.
 */
public final class Sessions {
    /**
     * A session that remembers more than this, in bytes, takes no further write until its client has some of the
     * answers.
     */
    static final int MAX_STATE_BYTES = 64 << 10;

    /** What to do with a write. */
    public sealed interface Verdict {
        /** The write is new and is taken. */
        record Accept() implements Verdict {}

        /** The session's state has the answer. It holds whoever leads, once that state is committed. */
        record Replay(Outcome outcome) implements Verdict {}

        /** The write is not taken at present. */
        record Reject(Outcome outcome) implements Verdict {}
    }

    private final WorkerSettings settings;
    private final Rules rules;

    public Sessions(WorkerSettings settings, Rules rules) {
        this.settings = settings;
        this.rules = rules;
    }

    /** The change that opens a session for this user. */
    public Change open(String user, Revision revision, long logTimeMillis) {
        return new Change.RecordOutcome(
                IdempotencyIds.ofSession(revision), record(SessionState.NEW, user, revision, logTimeMillis));
    }

    /** Whether the session has ended by that log time, so that its writes are refused. */
    public boolean hasEnded(Record session, long logTimeMillis) {
        return rules.hasEnded(session.expiresMillis(), logTimeMillis);
    }

    /** The answer to a write of a session that has ended or is unknown. */
    public Outcome ended(SessionSequence write) {
        return new Outcome.NotApplied(
                Problem.SESSION_ENDED,
                "session %s has ended, as it was not written in for %d s, or there never was one: open another one"
                        .formatted(write.session(), settings.sessionIdleMillis() / 1_000));
    }

    /**
     * Decides what to do with a write of a session that has not ended.
     *
     * @param user empty for an anonymous client, which gets this far only while it may do everything
     */
    public Verdict evaluate(String user, SessionSequence write, Record session, IdempotencyRecords records) {
        if (!user.isEmpty() && !session.origin().isEmpty() && !user.equals(session.origin())) {
            return new Verdict.Reject(new Outcome.NotApplied(
                    Problem.FORBIDDEN,
                    "session %s belongs to another user: open a session as %s".formatted(write.session(), user)));
        }
        SessionState state = state(session, write);
        Optional<IdempotencyRecord> outcome = state.outcome(write.sequence());
        if (write.sequence() < state.lowest()) {
            return new Verdict.Replay(new Outcome.Unknown(
                    "session %s has answers to all writes below number %d and has forgotten what became of number %d; it is not done again"
                            .formatted(write.session(), state.lowest(), write.sequence()),
                    true));
        }
        if (outcome.isPresent()) {
            return new Verdict.Replay(records.replay(write, outcome.get()));
        }
        boolean full = session.value().bytes().length() > MAX_STATE_BYTES
                && SessionStateCodecV1.encode(state).length() > MAX_STATE_BYTES;
        return full
                ? new Verdict.Reject(new Outcome.NotApplied(
                        Problem.OVERLOADED,
                        "session %s remembers the outcomes of %d writes, more than %d bytes: say with the next write which of them are answered"
                                .formatted(write.session(), state.outcomes().size(), MAX_STATE_BYTES)))
                : new Verdict.Accept();
    }

    /** The change that remembers a write's outcome in its session. It is logged with the write's effect. */
    public Change renew(
            String user,
            SessionSequence write,
            Record session,
            IdempotencyRecord outcome,
            Revision revision,
            long logTimeMillis) {
        String owner = user.isEmpty() ? session.origin() : user;
        return new Change.RenewSession(
                IdempotencyIds.of(write),
                record(state(session, write).with(write.sequence(), outcome), owner, revision, logTimeMillis));
    }

    private SessionState state(Record session, SessionSequence write) {
        SessionState stored = SessionStateCodecV1.decode(session.value().bytes());
        return stored.from(rules.lowest(stored.lowest(), write.lowest()));
    }

    private Record record(SessionState state, String owner, Revision revision, long logTimeMillis) {
        Bytes encoded = SessionStateCodecV1.encode(state);
        return new Record(
                Value.raw(encoded, ""), revision, logTimeMillis, logTimeMillis + settings.sessionIdleMillis(), owner);
    }
}
