package io.quorate.core.wire;

import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Session;
import io.quorate.api.SessionSequence;
import io.quorate.api.WriteName;
import io.quorate.api.WriteRequest;
import java.util.List;
import java.util.Optional;

/** Random writes of every kind, with random conditions and TTLs. */
final class RandomCommands {
    private final RandomValues values;

    RandomCommands(RandomValues values) {
        this.values = values;
    }

    WriteRequest request() {
        return switch (values.below(8)) {
            case 0 -> WriteRequest.of(new Command.OpenSession(values.key()));
            case 1 -> WriteRequest.of(new Command.Clear(values.key()));
            default -> new WriteRequest(values.several(1 + values.below(3), this::command), name());
        };
    }

    private Optional<WriteName> name() {
        return switch (values.below(4)) {
            case 0 -> Optional.of(new IdempotencyKey(values.id(), values.anyLong()));
            case 1 -> Optional.of(numbered());
            default -> Optional.empty();
        };
    }

    private SessionSequence numbered() {
        long lowest = 1 + values.number() / 2;
        return new SessionSequence(
                new Session(values.partition(), values.revision()),
                lowest + values.below(SessionSequence.MAX_OPEN),
                lowest,
                values.anyLong());
    }

    Command command() {
        return switch (values.below(6)) {
            case 0 -> new Command.Put(values.key(), values.value(), condition(), ttl());
            case 1 -> new Command.Delete(values.key(), condition());
            case 2 -> new Command.Add(values.key(), values.anyLong(), condition());
            case 3 -> new Command.Retime(values.key(), ttl(), condition());
            case 4 -> new Command.Get(values.key(), condition());
            default ->
                new Command.Replicate(
                        values.key(),
                        values.value(),
                        values.anyBoolean() ? Command.Replicate.ONLY_IF_ABSENT : values.anyLong(),
                        values.text());
        };
    }

    private Condition condition() {
        return switch (values.below(5)) {
            case 0 -> Condition.ALWAYS;
            case 1 -> new Condition.Exists();
            case 2 -> new Condition.Absent();
            case 3 -> new Condition.AnyOf(revisions());
            default -> new Condition.NoneOf(revisions());
        };
    }

    private List<Revision> revisions() {
        return values.several(values.below(values.anyBoolean() ? 3 : Condition.MAX_REVISIONS + 1), values::revision);
    }

    private Lifetime ttl() {
        return switch (values.below(4)) {
            case 0 -> Lifetime.FOREVER;
            case 1 -> new Lifetime.Keep();
            case 2 -> new Lifetime.For(1 + values.number() % Lifetime.MAX_MILLIS);
            default -> new Lifetime.Until(values.number() % Record.NEVER);
        };
    }
}
