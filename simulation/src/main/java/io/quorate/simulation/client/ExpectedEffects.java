package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Lifetime;
import io.quorate.api.Outcome;
import io.quorate.api.Record;
import io.quorate.api.SessionSequence;
import io.quorate.api.Value;
import io.quorate.api.WriteName;
import io.quorate.api.WriteRequest;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.SystemKeys;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.check.WriteIds;
import java.util.Optional;

/** The expected log changes of each command, implemented independently of the core. */
final class ExpectedEffects {
    private ExpectedEffects() {}

    /** Whether the command's condition holds for the previous record. */
    static boolean holds(Command command, Optional<Record> before) {
        return switch (command) {
            case Command.Replicate replicate -> before.isEmpty() || newer(replicate, before.get());
            case Command.Retime retime ->
                before.isPresent() && retime.condition().holds(before);
            case Command.OpenSession _, Command.Clear _ -> true;
            case Command.Put _, Command.Delete _, Command.Add _, Command.Get _ ->
                command.condition().holds(before);
        };
    }

    private static boolean newer(Command.Replicate command, Record before) {
        return command.originTimeMillis() != before.modifiedMillis()
                ? command.originTimeMillis() > before.modifiedMillis()
                : command.origin().compareTo(before.origin()) > 0;
    }

    /** Whether the entry contains the changes of an acknowledged write. */
    static boolean isInEntry(
            Entry entry, PendingCall call, Command command, Outcome.Applied done, Optional<Record> before) {
        boolean recorded = call.write()
                .flatMap(WriteRequest::name)
                .filter(name -> entry.changes().stream().noneMatch(change -> isIdempotencyRecordOf(change, name)))
                .isEmpty();
        return recorded && (command instanceof Command.Get || hasChangeOf(entry, command, done, before));
    }

    private static boolean hasChangeOf(Entry entry, Command command, Outcome.Applied done, Optional<Record> before) {
        return entry.changes().stream().anyMatch(change -> switch (change) {
            case Change.Put put ->
                put.key().equals(command.key()) && isResultOf(put.record(), command, done, before, entry);
            case Change.Delete delete -> delete.key().equals(command.key()) && command instanceof Command.Delete;
            case Change.Clear _ ->
                command instanceof Command.Clear && entry.changes().size() == 1;
            case Change.PutPage _, Change.DeletePage _, Change.Expire _, Change.RecordOutcome _, Change.PutSystem _ ->
                false;
            case Change.Barrier _, Change.Checksum _, Change.Time _, Change.Publish _ -> false;
        });
    }

    private static boolean isIdempotencyRecordOf(Change change, WriteName name) {
        return switch (name) {
            case IdempotencyKey key ->
                change instanceof Change.RecordOutcome outcome && outcome.id().equals(key.id());
            case SessionSequence numbered ->
                change instanceof Change.PutSystem renew
                        && renew.id().equals(SystemKeys.of(numbered))
                        && CommittedLog.session(renew.record())
                                .outcome(numbered.sequence())
                                .isPresent();
        };
    }

    private static boolean isResultOf(
            Record record, Command command, Outcome.Applied done, Optional<Record> before, Entry entry) {
        return switch (command) {
            case Command.Put put ->
                record.value().equals(put.value()) && record.expiresMillis() == expires(put.lifetime(), before, entry);
            case Command.Replicate replicate -> record.value().equals(replicate.value());
            case Command.Add add -> {
                long sum = before.map(found -> number(found.value())).orElse(0L) + add.amount();
                yield number(record.value()) == sum
                        && done.result().equals(Optional.of(record.value().bytes()))
                        && record.expiresMillis()
                                == before.map(Record::expiresMillis).orElse(Record.NEVER);
            }
            case Command.Retime retime ->
                before.filter(found -> found.value().equals(record.value())).isPresent()
                        && record.expiresMillis() == expires(retime.lifetime(), before, entry);
            case Command.Delete _, Command.Get _, Command.OpenSession _, Command.Clear _ -> false;
        };
    }

    private static long expires(Lifetime lifetime, Optional<Record> before, Entry entry) {
        return switch (lifetime) {
            case Lifetime.Forever _ -> Record.NEVER;
            case Lifetime.Keep _ -> before.map(Record::expiresMillis).orElse(Record.NEVER);
            case Lifetime.For(long millis) -> entry.logTimeMillis() + millis;
            case Lifetime.Until(long unixMillis) ->
                unixMillis + entry.clockOffset().millis();
        };
    }

    private static long number(Value value) {
        return Long.parseLong(value.bytes().toString());
    }

    /** Whether the log contains the write. Returns false for writes that cannot be identified. */
    static boolean isInLog(CommittedLog log, PendingCall call) {
        Optional<Bytes> writeId = call.write().flatMap(WriteIds::of);
        if (writeId.isPresent()) {
            return log.wasExecuted(writeId.get());
        }
        return call.commands().stream().anyMatch(command -> switch (command) {
            case Command.Put put -> isInLog(log, put.key(), put.value());
            case Command.Replicate replicate -> isInLog(log, replicate.key(), replicate.value());
            case Command.Delete _, Command.Add _, Command.Retime _, Command.Get _ -> false;
            case Command.OpenSession _, Command.Clear _ -> false;
        });
    }

    private static boolean isInLog(CommittedLog log, Bytes key, Value value) {
        return log.versions(key, 0, Long.MAX_VALUE).values().stream()
                .flatMap(Optional::stream)
                .anyMatch(record -> record.value().equals(value));
    }
}
