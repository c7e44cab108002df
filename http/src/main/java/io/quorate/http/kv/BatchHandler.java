package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.WriteRequest;
import io.quorate.core.key.Database;
import io.quorate.http.exchange.DatabaseHints;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.RequestKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** {@code POST /batch}: several reads and writes in one request, executed independently or atomically. */
public final class BatchHandler {
    private static final Set<String> MEMBERS = Set.of("atomic", "items");
    private static final String USAGE =
            "The body must be {\"items\":[{\"op\":\"put\",\"key\":\"…\",\"value\":\"…\"},…]}; add"
                    + " \"atomic\":true for an all-or-nothing batch.";

    /** Room for the longest key in Base64, beside the largest value. */
    private static final int KEY_BYTES = 2 << 20;

    private BatchHandler() {}

    public static void handle(WorkerCalls calls) {
        Exchange exchange = calls.exchange();
        exchange.requireJson();
        RequestKeys keys = calls.keys(List.of(WriteParameters.W, RequestKeys.DB));
        WriteParameters parameters = WriteParameters.of(exchange, keys.query(), false);
        if (!parameters.condition().equals(Condition.ALWAYS)) {
            throw ProblemException.badRequest(
                    "Specify the conditions of a batch in its items, with ifMatch or ifNoneMatch.");
        }
        int maxValueBytes = calls.settings().maxSmallValueBytes();
        exchange.readBody(
                calls.settings().maxJsonBodyBytes() + KEY_BYTES,
                () -> Representations.tooLarge(maxValueBytes),
                body -> {
                    JsonNode document = document(body);
                    List<Command> items = items(document.path("items"), keys, maxValueBytes);
                    if (document.path("atomic").booleanValue(false)) {
                        var _ = calls.partitioning();
                        WriteRequest request = parameters.request(items);
                        calls.write(request, outcome -> BatchResponse.respondAtomic(exchange, request, outcome));
                    } else {
                        boolean isDefault = keys.isDefault()
                                && document.path("items").valueStream().noneMatch(item -> item.has("db"));
                        executeIndependently(new DatabaseHints(calls, isDefault), items, parameters);
                    }
                });
    }

    private static JsonNode document(Bytes body) {
        JsonNode document = Representations.object(body, MEMBERS, USAGE);
        JsonNode atomic = document.path("atomic");
        if (!document.path("items").isArray() || !(atomic.isMissingNode() || atomic.isBoolean())) {
            throw ProblemException.badRequest(USAGE);
        }
        return document;
    }

    private static List<Command> items(JsonNode array, RequestKeys keys, int maxValueBytes) {
        if (array.isEmpty() || array.size() > WriteRequest.MAX_COMMANDS) {
            throw ProblemException.badRequest(
                    "A batch must have 1 to " + WriteRequest.MAX_COMMANDS + " items, not " + array.size() + ".");
        }
        List<Command> items = new ArrayList<>();
        for (JsonNode item : array) {
            try {
                items.add(BatchOperation.of(
                        item,
                        name -> keys.stored(database(item, keys), name),
                        value -> Representations.checked(value, maxValueBytes)));
            } catch (ProblemException rejection) {
                throw rejection.withDetail(
                        "Item " + items.size() + ": " + rejection.detail() + " Nothing was written.");
            }
        }
        return items;
    }

    private static Database database(JsonNode item, RequestKeys keys) {
        OptionalInt own = BatchOperation.database(item);
        if (own.isEmpty() && keys.isAll()) {
            throw ProblemException.badRequest("With db=all, each item requires its own db.");
        }
        return own.isPresent() ? keys.numbering().get().database(own.getAsInt()) : keys.database();
    }

    private static void executeIndependently(DatabaseHints hints, List<Command> items, WriteParameters parameters) {
        WorkerCalls calls = hints.calls();
        validateIndependent(items, parameters.idempotency());
        BatchResponse response = new BatchResponse(calls.exchange(), items);

        for (int number = 0; number < items.size(); number++) {
            int item = number;
            if (!(items.get(item) instanceof Command.Get)) {
                WriteRequest request = request(items.get(item), item, parameters);
                calls.write(request, outcome -> response.written(item, request, outcome));
            }
        }
        new BatchReads(hints, items, response).start();
    }

    private static void validateIndependent(List<Command> items, Idempotency idempotency) {
        if (idempotency instanceof Idempotency.Sequenced) {
            throw ProblemException.badRequest(
                    "Quorate-Session identifies a single write. Make the batch atomic, or send each item"
                            + " separately with its own sequence number. Nothing was written.");
        }
        if (idempotency instanceof Idempotency.Keyed(String text) && text.length() > IdempotencyKey.MAX_CHARS - 4) {
            throw ProblemException.badRequest("The Idempotency-Key of a batch is limited to "
                    + (IdempotencyKey.MAX_CHARS - 4) + " characters, because each item's index is appended to it.");
        }
        if (items.stream().anyMatch(BatchHandler::isConditionalGet)) {
            throw ProblemException.badRequest(
                    "A get can have a condition only in an atomic batch. Nothing was written.");
        }
    }

    private static boolean isConditionalGet(Command item) {
        return item instanceof Command.Get && !item.condition().equals(Condition.ALWAYS);
    }

    private static WriteRequest request(Command command, int item, WriteParameters parameters) {
        Idempotency idempotency = parameters.idempotency() instanceof Idempotency.Keyed(String text)
                ? new Idempotency.Keyed(text + "#" + item)
                : parameters.idempotency();
        return new WriteRequest(command, idempotency.of(List.of(command))).withAcks(parameters.acks());
    }
}
