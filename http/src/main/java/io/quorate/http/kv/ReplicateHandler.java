package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.RequestKeys;
import io.quorate.http.message.ResponseJson;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** {@code POST /replicate/{key}}: stores a record from another cluster or an import (last writer wins). */
public final class ReplicateHandler {
    private static final Set<String> MEMBERS =
            Set.of("value", "valueBase64", "contentType", "originTimeMillis", "origin");
    private static final int MAX_ORIGIN_CHARS = 256;
    private static final String USAGE =
            "The body must be {\"value\": \"…\", \"originTimeMillis\": …, \"origin\": \"…\"}; for binary data,"
                    + " use valueBase64 and contentType.";

    private ReplicateHandler() {}

    public static void handle(WorkerCalls calls) {
        Exchange exchange = calls.exchange();
        exchange.requireJson();
        Bytes key = KeyRequest.of(calls, RequestKeys.parametersWith()).key();
        int maxValueBytes = calls.settings().maxSmallValueBytes();
        exchange.readBody(
                calls.settings().maxJsonBodyBytes(),
                () -> Representations.tooLarge(maxValueBytes),
                body -> write(calls, WriteRequest.of(command(key, body, maxValueBytes))));
    }

    /** An outdated record is not an error; the local one is retained. */
    private static void write(WorkerCalls calls, WriteRequest request) {
        calls.write(request, outcome -> {
            if (outcome instanceof Outcome.ConditionFailed failed) {
                calls.exchange().with(KvHeaders.OUTCOME, Problems.NOT_APPLIED).json(200, json -> {
                    ResponseJson.key(json, request.key());
                    json.writeStringProperty("revision", failed.current().toString());
                    json.writeBooleanProperty("written", false);
                    json.writeStringProperty("detail", "The local record is at least as recent and was retained.");
                });
            } else {
                WriteResponses.respond(calls.exchange(), request, outcome);
            }
        });
    }

    private static Command command(Bytes key, Bytes body, int maxValueBytes) {
        JsonNode document = Representations.object(body, MEMBERS, USAGE);
        Value value = Representations.checked(ValueMembers.value(document), maxValueBytes);
        String origin = origin(document.path("origin"));
        return new Command.Replicate(key, value, timeMillis(document.path("originTimeMillis")), origin);
    }

    private static String origin(JsonNode origin) {
        if (origin.isMissingNode()) {
            return "";
        }
        boolean isValid = origin.isString()
                && origin.stringValue().length() <= MAX_ORIGIN_CHARS
                && !JsonValue.hasLoneSurrogate(origin.stringValue());
        if (!isValid) {
            throw ProblemException.badRequest(
                    "origin must be a string of at most " + MAX_ORIGIN_CHARS + " characters.");
        }
        return origin.stringValue();
    }

    private static long timeMillis(JsonNode time) {
        if (time.isMissingNode()) {
            return Command.Replicate.ONLY_IF_ABSENT;
        }
        if (!time.isIntegralNumber() || !time.canConvertToLong() || time.longValue() < 0) {
            throw ProblemException.badRequest("originTimeMillis must be a Unix time in milliseconds.");
        }
        return time.longValue();
    }
}
