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
import io.quorate.core.log.Remembered;
import io.quorate.core.log.RememberedIds;
import io.quorate.core.log.Space;
import io.quorate.core.replica.evaluation.Repeats;
import io.quorate.core.replica.evaluation.Sessions;
import io.quorate.core.replica.evaluation.WriteAttempt;
import io.quorate.core.replica.state.PendingWrite;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.replica.table.Lookup;
import java.util.Optional;

/**
 * Makes sure that each of a leader's named writes is done only once. One that was decided before gets the same answer,
 * one whose outcome is open waits for it, and one that its session has forgotten is not done again.
 */
final class Naming {
    private final int partition;
    private final Writes writes;
    private final Batch batch;
    private final WideWrites wide;
    private final Loading loading;
    private final Refusals refusals;
    private final Repeats repeats;
    private final Sessions sessions;

    Naming(
            int partition,
            WorkerContext context,
            Configuration configuration,
            Writes writes,
            Batch batch,
            WideWrites wide,
            Loading loading,
            Refusals refusals) {
        this.partition = partition;
        this.writes = writes;
        this.batch = batch;
        this.wide = wide;
        this.loading = loading;
        this.refusals = refusals;
        this.repeats = new Repeats(context.settings, configuration);
        this.sessions = new Sessions(context.settings, context.rules);
    }

    /** Takes a write with that name, unless it was taken before. */
    void admit(WriteAttempt attempt, WriteName name) {
        if (name instanceof SessionSequence sequence && sequence.session().partition() != partition) {
            wide.answer(attempt.origin, ofOtherPartition(sequence));
            return;
        }
        Bytes id = RememberedIds.of(name);
        Lookup known = writes.known(attempt, Space.REMEMBERED, id);
        if (known instanceof Lookup.NotInMemory) {
            loading.await(Space.REMEMBERED, id, attempt);
            return;
        }
        Optional<Record> record = remembered(attempt, name);
        switch (name) {
            case IdempotencyKey key -> keyed(attempt, key, record);
            case SessionSequence sequence -> numbered(attempt, sequence, record);
        }
    }

    private Outcome ofOtherPartition(SessionSequence write) {
        return new Outcome.NotApplied(
                Problem.BAD_REQUEST,
                "session %s belongs to partition %d and the key to partition %d: open a session for the key"
                        .formatted(write.session(), write.session().partition(), partition));
    }

    private static Optional<Record> remembered(WriteAttempt attempt, WriteName name) {
        return attempt.known(Space.REMEMBERED, RememberedIds.of(name)) instanceof Lookup.Found(Record record)
                ? Optional.of(record)
                : Optional.empty();
    }

    private void keyed(WriteAttempt attempt, IdempotencyKey key, Optional<Record> first) {
        if (first.isEmpty()) {
            takeNew(attempt);
        } else if (first.get().expiredAt(batch.logTimeMillis())) {
            batch.expire(new Change.Expire(Space.REMEMBERED, key.id()));
            takeNew(attempt);
        } else {
            decided(attempt, repeats.answer(key, first.get()));
        }
    }

    /** Answers with what the log says, once everything that is in it now is applied. */
    private void decided(WriteAttempt attempt, Outcome outcome) {
        refusals.addDecided(attempt, outcome, batch.lastTaken());
        writes.answerCommitted();
    }

    private void takeNew(WriteAttempt attempt) {
        Optional<Outcome> full = repeats.refusal(batch.remembered());
        if (full.isPresent()) {
            wide.answer(attempt.origin, full.get());
        } else {
            writes.take(attempt);
        }
    }

    /**
     * Decides about a numbered write. The end of a session is reported only once log time has reached it, so that no
     * later leader takes the session's writes.
     */
    private void numbered(WriteAttempt attempt, SessionSequence write, Optional<Record> session) {
        if (session.isEmpty()) {
            writes.refuse(attempt, sessions.ended(write));
        } else if (sessions.hasEnded(session.get(), batch.logTimeMillis())) {
            batch.reach(session.get().expiresMillis());
            decided(attempt, sessions.ended(write));
        } else {
            switch (sessions.judge(attempt.origin.user(), write, session.get(), repeats)) {
                case Sessions.Verdict.Take() -> writes.take(attempt);
                case Sessions.Verdict.Decided(Outcome outcome) -> decided(attempt, outcome);
                case Sessions.Verdict.Refused(Outcome outcome) -> wide.answer(attempt.origin, outcome);
            }
        }
    }

    /** Opens a session. */
    void open(WriteAttempt attempt) {
        Optional<Outcome> full = repeats.refusal(batch.remembered());
        if (full.isPresent()) {
            wide.answer(attempt.origin, full.get());
        } else {
            writes.open(attempt, sessions);
        }
    }

    /**
     * The change that remembers a write's outcome. It is logged in one entry with the write's effect, or alone if the
     * write was refused.
     */
    Change remember(WriteAttempt attempt, WriteName name, PendingWrite write, long logTimeMillis) {
        Remembered outcome = Repeats.outcome(name, write);
        return switch (name) {
            case IdempotencyKey key -> repeats.remember(key, outcome, write.revision, logTimeMillis);
            case SessionSequence sequence ->
                sessions.renew(
                        attempt.origin.user(),
                        sequence,
                        remembered(attempt, name).orElseThrow(),
                        outcome,
                        write.revision,
                        logTimeMillis);
        };
    }
}
