package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.ItemResult;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.core.wire.ItemResultsV1;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.ResponseJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/** Collects the results of a batch's items and responds once all have completed. */
final class BatchResponse {
    /** Limits the total size of the values read, because the response is built in memory. */
    private static final int MAX_VALUE_BYTES = 4 << 20;

    private final Exchange exchange;
    private final List<Command> items;
    private final List<Consumer<JsonGenerator>> results;
    private int pending;
    private long valueBytes;

    BatchResponse(Exchange exchange, List<Command> items) {
        this.exchange = exchange;
        this.items = items;
        this.results = new ArrayList<>(Collections.nCopies(items.size(), _ -> {}));
        this.pending = items.size();
    }

    void found(int item, Record record) {
        complete(item, found(items.get(item).key(), record));
    }

    void notRead(int item, ProblemException rejection) {
        complete(item, notRead(items.get(item).key(), rejection));
    }

    private Consumer<JsonGenerator> found(Bytes key, Record record) {
        int length = record.value().bytes().length();
        if (valueBytes + length > MAX_VALUE_BYTES) {
            return notRead(
                    key,
                    ProblemException.of(
                            Problem.VALUE_TOO_LARGE,
                            "The values read by this batch exceed the limit of " + MAX_VALUE_BYTES
                                    + " bytes. Read this key separately."));
        }
        valueBytes += length;
        // The error for a collection includes its record, so that clients that copy keys learn its revision.
        return json -> {
            Representations.wrongType(key, record.value())
                    .ifPresentOrElse(
                            rejection -> Problems.write(json, rejection, Problems.NOT_APPLIED),
                            () -> json.writeNumberProperty("status", 200));
            Representations.writeRecord(json, key, record);
            json.writeNumberProperty("modifiedMillis", record.modifiedMillis());
        };
    }

    void written(int item, WriteRequest request, Outcome outcome) {
        complete(item, json -> write(json, request, outcome));
    }

    private static void write(JsonGenerator json, WriteRequest request, Outcome outcome) {
        Command command = request.command();
        if (outcome instanceof Outcome.Applied applied) {
            Optional<ProblemException> tooFew = WriteResponses.tooFewAcks(request, applied);
            if (tooFew.isPresent()) {
                Problems.write(json, tooFew.get(), Problems.APPLIED);
                ResponseJson.key(json, command.key());
                WriteResponses.writeAcks(json, applied);
            } else {
                json.writeNumberProperty(
                        "status", command instanceof Command.Delete ? 204 : applied.existed() ? 200 : 201);
                ResponseJson.key(json, command.key());
                json.writeStringProperty("outcome", Problems.APPLIED);
            }
            json.writeStringProperty("revision", applied.revision().toString());
            json.writeBooleanProperty("existed", applied.existed());
            applied.result().ifPresent(number -> ResponseJson.bytes(json, "value", number));
            return;
        }
        ResponseJson.key(json, command.key());
        Problems.write(
                json,
                WriteResponses.isMiss(command, outcome)
                        ? ProblemException.keyNotFound(command.key())
                        : WriteResponses.problem(outcome),
                WriteResponses.nameOf(outcome));
        if (outcome instanceof Outcome.ConditionFailed failed
                && !failed.current().equals(Revision.NONE)) {
            json.writeStringProperty("revision", failed.current().toString());
        }
    }

    private static Consumer<JsonGenerator> notRead(Bytes key, ProblemException rejection) {
        return json -> {
            ResponseJson.key(json, key);
            Problems.write(json, rejection, Problems.NOT_APPLIED);
        };
    }

    private void complete(int item, Consumer<JsonGenerator> result) {
        results.set(item, result);
        pending--;
        if (pending == 0) {
            exchange.json(200, json -> ResponseJson.objects(json, "items", results, each -> each.accept(json)));
        }
    }

    static void respondAtomic(Exchange exchange, WriteRequest request, Outcome outcome) {
        List<Command> commands = request.commands();
        if (!(outcome instanceof Outcome.Applied applied)) {
            WriteResponses.reject(exchange, outcome, json -> {
                if (outcome instanceof Outcome.ConditionFailed failed) {
                    json.writeNumberProperty("item", failed.item());
                    ResponseJson.key(json, commands.get(failed.item()).key());
                }
            });
            return;
        }
        WriteResponses.withOutcomeHeaders(exchange, applied);
        Consumer<JsonGenerator> members = json -> {
            json.writeStringProperty("revision", applied.revision().toString());
            WriteResponses.writeAcks(json, applied);
            items(json, request, applied);
        };
        WriteResponses.tooFewAcks(request, applied)
                .ifPresentOrElse(
                        tooFew -> exchange.reject(tooFew, Problems.APPLIED, members),
                        () -> exchange.json(200, members));
    }

    /** Writes the per-command results of an atomic batch. */
    private static void items(JsonGenerator json, WriteRequest request, Outcome.Applied applied) {
        List<ItemResult> results = ItemResultsV1.of(request, applied);
        List<Revision> revisions = request.isAtomic() ? ItemResultsV1.revisions(applied) : List.of();
        json.writeArrayPropertyStart("items");
        for (int i = 0; i < results.size(); i++) {
            json.writeStartObject();
            item(json, request.commands().get(i).key(), results.get(i));
            if (!revisions.isEmpty() && !(request.commands().get(i) instanceof Command.Get)) {
                json.writeStringProperty("revision", revisions.get(i).toString());
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void item(JsonGenerator json, Bytes key, ItemResult result) {
        if (result.found().isPresent()) {
            Representations.writeRecord(json, key, result.found().get());
        } else {
            ResponseJson.key(json, key);
            result.result().ifPresent(number -> ResponseJson.bytes(json, "value", number));
        }
        json.writeBooleanProperty("existed", result.existed());
    }
}
