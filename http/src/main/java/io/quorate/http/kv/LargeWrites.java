package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Limits;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.port.WorkerService;
import io.quorate.core.wire.ItemResultsV1;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.ProblemException;
import io.quorate.redis.transfer.TransferCommands;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * {@code PUT /kv/{key}} with a value of more than {@link Limits#MAX_VALUE_BYTES} (ADR 54). A long request stores the value
 * under a {@linkplain InternalRecord#upload staging key}. An ordinary atomic write then moves its root to the key, so that conditions,
 * idempotency and acknowledgements are those of any other write.
 */
record LargeWrites(CollectionExecutor executor) {

    void put(Exchange exchange, WriteParameters parameters, Command.Put put) {
        exchange.offload(() -> checksum(put.value().bytes()), () -> {}, sum -> stage(exchange, parameters, put, sum));
    }

    private void stage(Exchange exchange, WriteParameters parameters, Command.Put put, Bytes checksum) {
        Bytes key = put.key();
        Value value = put.value();
        // Each attempt has another root, so a checksum stands for the value when a retry is recognized.
        WriteRequest named = parameters.request(with(put, new Value(checksum, value.contentType(), value.form())));
        Bytes staging = InternalRecord.upload(key, ThreadLocalRandom.current().nextLong(), 1, executor.partitioning());
        executor.run(
                exchange,
                key,
                true,
                value.bytes().length(),
                List.of(TransferCommands.stage(key, staging, value)),
                _ -> executor.run(
                        exchange,
                        key,
                        false,
                        0,
                        List.of(TransferCommands.root(key, staging)),
                        replies -> move(
                                exchange,
                                named,
                                staging,
                                TransferCommands.record(replies.getFirst())
                                        .orElseThrow(LargeWrites::stagingKeyChanged))));
    }

    private void move(Exchange exchange, WriteRequest named, Bytes staging, Record root) {
        Command unstage = new Command.Delete(staging, Condition.hasRevision(root.revision()));
        var move = new WriteRequest(
                List.of(with((Command.Put) named.command(), root.value()), unstage),
                named.name(),
                named.acks(),
                named.explain());
        Consumer<Outcome> respond = TooFewAcks.checked(
                named, few -> few.respond(exchange), outcome -> WriteResponses.put(exchange, named.key(), outcome));
        WorkerService asCaller = executor.service.as(exchange.caller());
        asCaller.write(move, executor.settings.requestTimeoutMillis(), exchange.guarded(outcome -> {
            // The staging key remains after a rejection or a replayed outcome. If this fails too, it expires.
            asCaller.write(WriteRequest.of(unstage), executor.settings.requestTimeoutMillis(), _ -> {});
            respond.accept(ofPut(move, outcome));
        }));
    }

    private static Outcome ofPut(WriteRequest move, Outcome outcome) {
        if (outcome instanceof Outcome.ConditionFailed failed && failed.item() > 0) {
            throw stagingKeyChanged();
        }
        return outcome instanceof Outcome.Applied applied
                ? new Outcome.Applied(
                        applied.revision(),
                        ItemResultsV1.of(move, applied).getFirst().existed(),
                        applied.acks(),
                        applied.replicas(),
                        applied.quorum(),
                        Optional.empty(),
                        applied.explanation())
                : outcome;
    }

    private static ProblemException stagingKeyChanged() {
        return ProblemException.of(
                Problem.NOT_READY,
                "Another request deleted the value while it was being stored. Send it as a new write.");
    }

    private static Command.Put with(Command.Put put, Value value) {
        return new Command.Put(put.key(), value, put.condition(), put.lifetime());
    }

    private static Bytes checksum(Bytes bytes) {
        return Bytes.utf8(bytes.length() + " bytes with the hash " + bytes.hash(0));
    }
}
