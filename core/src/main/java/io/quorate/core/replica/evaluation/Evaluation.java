package io.quorate.core.replica.evaluation;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.log.ClockOffset;
import java.util.Optional;

/** Evaluates a command against what is there: the state machine of a key. */
public final class Evaluation {
    /** What a command does. */
    public sealed interface Verdict {
        /**
         * The key gets this record.
         *
         * @param result what the answer has besides the revision
         */
        record Store(Record record, Optional<Bytes> result) implements Verdict {}

        /** Nothing changes; the answer tells what is there. */
        record Read() implements Verdict {}

        /** The key is removed, whether or not it exists. */
        record Remove() implements Verdict {}

        /** Nothing changes, and the answer says why. */
        record Reject(Outcome outcome) implements Verdict {}
    }

    private static final int MAX_DIGITS = 20;

    private final Revision revision;
    private final long logTimeMillis;
    private final ClockOffset offset;

    /**
     * @param revision of the entry that will carry the effect
     * @param logTimeMillis of that entry
     * @param offset of that entry; it converts the wall-clock times in commands and results
     */
    public Evaluation(Revision revision, long logTimeMillis, ClockOffset offset) {
        this.revision = revision;
        this.logTimeMillis = logTimeMillis;
        this.offset = offset;
    }

    /** Whether the command has the same effect whatever is there. Only whether it replaces something may differ. */
    public static boolean isBlind(Command command) {
        return switch (command) {
            case Command.Put put ->
                put.condition().equals(Condition.ALWAYS) && !(put.lifetime() instanceof Lifetime.Keep);
            case Command.Delete delete -> delete.condition().equals(Condition.ALWAYS);
            case Command.Add _, Command.Retime _, Command.Replicate _, Command.Get _ -> false;
            case Command.OpenSession _, Command.Clear _ -> false;
        };
    }

    /**
     * Evaluates a command.
     *
     * @param current what is there; empty if it has expired
     */
    public Verdict of(Command command, Optional<Record> current) {
        if (!command.condition().holds(current)) {
            return conditionFailed(current);
        }
        return switch (command) {
            case Command.Put put -> put(put, current);
            case Command.Delete _ -> new Verdict.Remove();
            case Command.Get _ -> new Verdict.Read();
            case Command.Add add -> add(add, current);
            case Command.Retime retime ->
                current.<Verdict>map(record -> retime(retime, record)).orElseGet(() -> conditionFailed(current));
            case Command.Replicate replicate -> replicate(replicate, current);
            case Command.OpenSession _, Command.Clear _ ->
                throw new IllegalArgumentException("the command is for a whole partition, not for one key");
        };
    }

    private static Verdict conditionFailed(Optional<Record> current) {
        Revision revision = current.map(Record::revision).orElse(Revision.NONE);
        return new Verdict.Reject(new Outcome.ConditionFailed(revision));
    }

    private Verdict put(Command.Put command, Optional<Record> current) {
        return stored(command.value(), expiresMillis(command.lifetime(), current), Optional.empty());
    }

    private Verdict retime(Command.Retime command, Record current) {
        long expires = expiresMillis(command.lifetime(), Optional.of(current));
        return stored(current.value(), expires, Optional.empty());
    }

    private long expiresMillis(Lifetime lifetime, Optional<Record> current) {
        return lifetime instanceof Lifetime.Until(long unixMillis)
                ? Math.max(0, offset.toLogTime(unixMillis))
                : lifetime.expiresMillis(logTimeMillis, current);
    }

    /** A stored record as the client sees it. */
    Record toWallTime(Record stored) {
        return offset.toWallTime(stored);
    }

    private Verdict stored(Value value, long expiresMillis, Optional<Bytes> result) {
        return new Verdict.Store(new Record(value, revision, logTimeMillis, expiresMillis, ""), result);
    }

    private Verdict add(Command.Add command, Optional<Record> current) {
        Optional<Long> before =
                current.map(record -> number(record.value().bytes())).orElse(Optional.of(0L));
        if (before.isEmpty()) {
            return notAnInteger("the value of the key is not a whole number of 64 bits");
        }
        long sum = before.get() + command.amount();
        boolean overflows = ((before.get() ^ sum) & (command.amount() ^ sum)) < 0;
        if (overflows) {
            return notAnInteger(
                    "the sum of %d and %d is not a whole number of 64 bits".formatted(before.get(), command.amount()));
        }
        Bytes text = Bytes.utf8(Long.toString(sum));
        Value value = current.map(record -> new Value(
                        text, record.value().contentType(), record.value().form()))
                .orElseGet(() -> Value.json(Long.toString(sum)));
        return stored(value, current.map(Record::expiresMillis).orElse(Record.NEVER), Optional.of(text));
    }

    private static Verdict notAnInteger(String detail) {
        return new Verdict.Reject(new Outcome.NotApplied(Problem.NOT_AN_INTEGER, detail));
    }

    /** The number that the bytes spell, if they are exactly what adding would write. */
    private static Optional<Long> number(Bytes bytes) {
        if (bytes.isEmpty() || bytes.length() > MAX_DIGITS) {
            return Optional.empty();
        }
        return bytes.asUtf8().flatMap(text -> {
            try {
                long number = Long.parseLong(text);
                return Long.toString(number).equals(text) ? Optional.of(number) : Optional.empty();
            } catch (NumberFormatException notANumber) {
                return Optional.empty();
            }
        });
    }

    private Verdict replicate(Command.Replicate command, Optional<Record> current) {
        if (current.filter(record -> !isNewer(command, toWallTime(record))).isPresent()) {
            return conditionFailed(current);
        }
        long time = command.originTimeMillis();
        long wallMillis = time == Command.Replicate.ONLY_IF_ABSENT ? offset.toWallTime(logTimeMillis) : time;
        long modified = command.origin().isEmpty() ? offset.toLogTime(wallMillis) : wallMillis;
        return new Verdict.Store(
                new Record(command.value(), revision, modified, Record.NEVER, command.origin()), Optional.empty());
    }

    private static boolean isNewer(Command.Replicate command, Record record) {
        if (command.originTimeMillis() != record.modifiedMillis()) {
            return command.originTimeMillis() > record.modifiedMillis();
        }
        return command.origin().compareTo(record.origin()) > 0;
    }
}
