package io.quorate.core.replica.evaluation;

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
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.replica.state.PendingWrite;
import io.quorate.core.wire.IdempotencyRecordCodecV1;
import java.util.Optional;

/**
 * Remembers writes that their clients may repeat. A repetition gets the outcome of the first attempt and does nothing
 * more. That holds under the next leader too, because the log and the state carry the outcomes. None is forgotten
 * early.
 */
public final class IdempotencyRecords {
    private final WorkerSettings settings;
    private final Configuration configuration;

    public IdempotencyRecords(WorkerSettings settings, Configuration configuration) {
        this.settings = settings;
        this.configuration = configuration;
    }

    /** The reason why no further write can be remembered; empty if one can. */
    public Optional<Outcome> rejection(int count) {
        return count < settings.maxIdempotencyRecords()
                ? Optional.empty()
                : Optional.of(new Outcome.NotApplied(
                        Problem.IDEMPOTENCY_FULL,
                        "the partition remembers %d idempotency keys and sessions and takes no more until some are %d s old; "
                                        .formatted(count, settings.idempotencyMillis() / 1_000)
                                + "writes without one are taken"));
    }

    /** What to remember of a write with this name, once it is committed. */
    public static IdempotencyRecord outcome(WriteName name, PendingWrite write) {
        return new IdempotencyRecord(
                name.fingerprint(),
                write.rejection.map(IdempotencyRecords::end).orElse(IdempotencyRecord.Status.APPLIED),
                write.rejection.map(IdempotencyRecords::found).orElse(write.revision),
                write.rejection.map(IdempotencyRecords::item).orElse(0),
                Boolean.TRUE.equals(write.existed),
                write.result);
    }

    /** The change that remembers the outcome. It is logged in one entry with the write's effect. */
    public Change store(IdempotencyKey idempotency, IdempotencyRecord outcome, Revision revision, long logTimeMillis) {
        return new Change.RecordOutcome(
                idempotency.id(),
                new Record(
                        Value.raw(IdempotencyRecordCodecV1.encode(outcome), ""),
                        revision,
                        logTimeMillis,
                        logTimeMillis + settings.idempotencyMillis(),
                        ""));
    }

    /** The answer to a repetition. */
    public Outcome replay(IdempotencyKey idempotency, Record record) {
        return replay(
                idempotency, IdempotencyRecordCodecV1.decode(record.value().bytes()));
    }

    /** The answer to a repetition of a write whose first attempt ended like this. */
    public Outcome replay(WriteName name, IdempotencyRecord first) {
        if (first.fingerprint() != name.fingerprint()) {
            return new Outcome.NotApplied(Problem.IDEMPOTENCY_REUSED, reused(name));
        }
        return switch (first.status()) {
            case CONDITION_FAILED -> new Outcome.ConditionFailed(first.revision(), first.item());
            case NOT_AN_INTEGER ->
                new Outcome.NotApplied(
                        Problem.NOT_AN_INTEGER, "what was there was not a number that could be added to");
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

    private static String reused(WriteName name) {
        return switch (name) {
            case IdempotencyKey _ ->
                "the idempotency key was sent before with another write to this key; nothing was written: "
                        + "send a new idempotency key with a new write";
            case SessionSequence(Session session, long sequence, long _, long _) ->
                "number %d of session %s was sent before with another write; nothing was written: "
                                .formatted(sequence, session)
                        + "give each write of a session a number of its own";
        };
    }

    private static IdempotencyRecord.Status end(Outcome rejection) {
        return rejection instanceof Outcome.ConditionFailed
                ? IdempotencyRecord.Status.CONDITION_FAILED
                : IdempotencyRecord.Status.NOT_AN_INTEGER;
    }

    private static Revision found(Outcome rejection) {
        return rejection instanceof Outcome.ConditionFailed failed ? failed.current() : Revision.NONE;
    }

    private static int item(Outcome rejection) {
        return rejection instanceof Outcome.ConditionFailed failed ? failed.item() : 0;
    }
}
