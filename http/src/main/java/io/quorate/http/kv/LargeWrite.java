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
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.ItemResultsV1;
import io.quorate.http.exchange.WorkerCalls;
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
record LargeWrite(CollectionExecutor executor, KeyRequest request, Command.Put put) {
    /** Each attempt has another root, so a checksum stands for the value when a retry is recognized. */
    void start(WriteParameters parameters) {
        Value value = put.value();
        request.exchange()
                .offload(
                        () -> checksum(value.bytes()),
                        () -> {},
                        sum -> stage(parameters.request(with(new Value(sum, value.contentType(), value.form())))));
    }

    private void stage(WriteRequest named) {
        Bytes key = put.key();
        Bytes staging = InternalRecord.upload(
                key, ThreadLocalRandom.current().nextLong(), 1, request.calls().partitioning());
        Consumer<List<Reply>> onRoot = replies -> move(
                named, staging, TransferCommands.record(replies.getFirst()).orElseThrow(LargeWrite::stagingKeyChanged));
        executor.run(
                request,
                true,
                put.value().bytes().length(),
                List.of(TransferCommands.stage(key, staging, put.value())),
                _ -> executor.run(request, false, 0, List.of(TransferCommands.root(key, staging)), onRoot));
    }

    private void move(WriteRequest named, Bytes staging, Record root) {
        Command unstage = new Command.Delete(staging, Condition.hasRevision(root.revision()));
        var move = new WriteRequest(List.of(with(root.value()), unstage), named.name(), named.acks(), named.explain());
        WorkerCalls calls = request.calls();
        calls.write(move, outcome -> {
            // The staging key remains after a rejection or a replayed outcome. If this fails too, it expires.
            calls.service()
                    .as(calls.exchange().caller())
                    .write(WriteRequest.of(unstage), calls.settings().requestTimeoutMillis(), _ -> {});
            WriteResponses.respond(calls.exchange(), named, ofPut(move, outcome));
        });
    }

    private Command.Put with(Value value) {
        return new Command.Put(put.key(), value, put.condition(), put.lifetime());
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

    private static Bytes checksum(Bytes bytes) {
        return Bytes.utf8(bytes.length() + " bytes with the hash " + bytes.hash(0));
    }
}
