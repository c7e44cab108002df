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
import io.quorate.core.collection.CollectionType;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.FieldTimes;
import java.util.Optional;

/**
 * The state machine of one key: evaluates a command against the current record.
 *
 * @param revision of the entry that will carry the effect
 * @param logTimeMillis of that entry
 * @param offset of that entry; it converts the wall-clock times in commands and results
 */
public record Evaluation(Revision revision, long logTimeMillis, ClockOffset offset) {
    /** The effect of a command. */
    public sealed interface Result {
        /**
         * Stores the record.
         *
         * @param result returned to the client along with the revision
         */
        record Store(Record record, Optional<Bytes> result) implements Result {}

        /** Changes nothing and returns the current record. */
        record Read() implements Result {}

        /** The key is removed, whether or not it exists. */
        record Remove() implements Result {}

        /** Changes nothing and returns the reason. */
        record Reject(Outcome outcome) implements Result {}
    }

    private static final int MAX_DIGITS = 20;

    public boolean isAt(long index, long millis, ClockOffset clockOffset) {
        return revision.index() == index && logTimeMillis == millis && offset.equals(clockOffset);
    }

    /** Whether the command is a blind write: its effect does not depend on the current record. */
    public static boolean isBlind(Command command) {
        return switch (command) {
            case Command.Put put ->
                put.condition().equals(Condition.ALWAYS) && !(put.lifetime() instanceof Lifetime.Keep);
            case Command.Delete delete -> delete.condition().equals(Condition.ALWAYS);
            case Command.Add _, Command.Retime _, Command.Replicate _, Command.Get _ -> false;
            case Command.OpenSession _, Command.Clear _ -> false;
        };
    }

    /** @param current empty if the key is missing or expired */
    public Result of(Command command, Optional<Record> current) {
        if (!command.condition().holds(current)) {
            return conditionFailed(current);
        }
        return switch (command) {
            case Command.Put put -> put(put, current);
            case Command.Delete _ -> new Result.Remove();
            case Command.Get _ -> new Result.Read();
            case Command.Add add -> add(add, current);
            case Command.Retime expire ->
                current.<Result>map(record -> expire(expire, record)).orElseGet(() -> conditionFailed(current));
            case Command.Replicate replicate -> replicate(replicate, current);
            case Command.OpenSession _, Command.Clear _ ->
                throw new IllegalArgumentException("the command applies to a partition, not to a key");
        };
    }

    /** Returns the change that an unconditional put or delete makes. */
    public Change changeOf(Command write, Optional<Record> current) {
        return of(write, current) instanceof Result.Store store
                ? new Change.Put(write.key(), store.record())
                : new Change.Delete(write.key());
    }

    private static Result conditionFailed(Optional<Record> current) {
        Revision revision = current.map(Record::revision).orElse(Revision.NONE);
        return new Result.Reject(new Outcome.ConditionFailed(revision));
    }

    private Result put(Command.Put command, Optional<Record> current) {
        return stored(
                FieldTimes.shifted(command.value(), offset.millis()),
                expiresMillis(command.lifetime(), current),
                Optional.empty());
    }

    private Result expire(Command.Retime command, Record current) {
        long expires = expiresMillis(command.lifetime(), Optional.of(current));
        return stored(current.value(), expires, Optional.empty());
    }

    private long expiresMillis(Lifetime lifetime, Optional<Record> current) {
        return lifetime instanceof Lifetime.Until(long unixMillis)
                ? Math.max(0, offset.toLogTime(unixMillis))
                : lifetime.expiresMillis(logTimeMillis, current);
    }

    /** Converts a stored record's times to wall-clock time. */
    public Record toWallTime(Record stored) {
        return offset.toWallTime(stored);
    }

    /** The log time of the entry, as a wall-clock time. */
    public long wallMillis() {
        return offset.toWallTime(logTimeMillis);
    }

    private Result stored(Value value, long expiresMillis, Optional<Bytes> result) {
        return new Result.Store(Record.of(value, revision, logTimeMillis, expiresMillis), result);
    }

    private Result add(Command.Add command, Optional<Record> current) {
        Optional<Long> before =
                current.map(record -> number(record.value().bytes())).orElse(Optional.of(0L));
        if (before.isEmpty()) {
            return notAnInteger(current.flatMap(record -> CollectionType.of(record.value()))
                    .map(type ->
                            "the key holds a " + type.label() + ", not a 64-bit integer; change it with Redis commands")
                    .orElse("the value of the key is not a 64-bit integer"));
        }
        long sum = before.get() + command.amount();
        boolean overflows = ((before.get() ^ sum) & (command.amount() ^ sum)) < 0;
        if (overflows) {
            return notAnInteger(
                    "the sum of %d and %d overflows a 64-bit integer".formatted(before.get(), command.amount()));
        }
        Bytes text = Bytes.utf8(Long.toString(sum));
        Value value = current.map(record -> new Value(
                        text, record.value().contentType(), record.value().form()))
                .orElseGet(() -> Value.json(Long.toString(sum)));
        return stored(value, current.map(Record::expiresMillis).orElse(Record.NEVER), Optional.of(text));
    }

    private static Result notAnInteger(String detail) {
        return new Result.Reject(new Outcome.NotApplied(Problem.NOT_AN_INTEGER, detail));
    }

    /** Parses a decimal integer, accepting only the canonical form. */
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

    private Result replicate(Command.Replicate command, Optional<Record> current) {
        if (current.filter(record -> !isNewer(command, toWallTime(record))).isPresent()) {
            return conditionFailed(current);
        }
        long time = command.originTimeMillis();
        long wallMillis = time == Command.Replicate.ONLY_IF_ABSENT ? offset.toWallTime(logTimeMillis) : time;
        long modified = command.origin().isEmpty() ? offset.toLogTime(wallMillis) : wallMillis;
        return new Result.Store(
                Record.of(command.value(), revision, modified, Record.NEVER).withOrigin(command.origin()),
                Optional.empty());
    }

    private static boolean isNewer(Command.Replicate command, Record record) {
        if (command.originTimeMillis() != record.modifiedMillis()) {
            return command.originTimeMillis() > record.modifiedMillis();
        }
        return command.origin().compareTo(record.origin()) > 0;
    }
}
