package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.http.exchange.DatabaseHints;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.ResponseJson;
import io.vertx.core.http.HttpHeaders;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/** Maps write outcomes to HTTP responses. */
final class WriteResponses {
    private WriteResponses() {}

    static void put(Exchange exchange, Bytes key, Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            withOutcomeHeaders(exchange, applied)
                    .with(HttpHeaders.ETAG, '"' + applied.revision().toString() + '"')
                    .json(applied.existed() ? 200 : 201, written(key, applied));
        } else {
            reject(exchange, outcome);
        }
    }

    /** Responds to a TTL change. A missing key gives 404, or 412 if the client sent a condition. */
    static void expire(Exchange exchange, WriteRequest request, Outcome outcome, DatabaseHints hints) {
        if (outcome instanceof Outcome.ConditionFailed failed && isMiss(request.command(), failed)) {
            exchange.with(KvHeaders.OUTCOME, Problems.NOT_APPLIED);
            hints.keyNotFound(request.key(), exchange::reject);
        } else {
            put(exchange, request.key(), outcome);
        }
    }

    static boolean isMiss(Command command, Outcome.ConditionFailed failed) {
        return failed.current().equals(Revision.NONE) && command.condition().equals(Condition.ALWAYS);
    }

    static void delete(Exchange exchange, Bytes key, Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            withOutcomeHeaders(exchange, applied).with(KvHeaders.EXISTED, Boolean.toString(applied.existed()));
            if (applied.explanation().isEmpty()) {
                exchange.empty(204);
            } else {
                exchange.json(200, written(key, applied));
            }
        } else {
            reject(exchange, outcome);
        }
    }

    /** Responds to {@code /replicate}. An outdated record is not an error; the local one is retained. */
    static void replicate(Exchange exchange, Bytes key, Outcome outcome) {
        if (outcome instanceof Outcome.ConditionFailed failed) {
            exchange.with(KvHeaders.OUTCOME, Problems.NOT_APPLIED).json(200, json -> {
                ResponseJson.key(json, key);
                json.writeStringProperty("revision", failed.current().toString());
                json.writeBooleanProperty("written", false);
                json.writeStringProperty("detail", "The local record is at least as recent and was retained.");
            });
        } else {
            put(exchange, key, outcome);
        }
    }

    static Exchange withOutcomeHeaders(Exchange exchange, Outcome.Applied applied) {
        return exchange.with(KvHeaders.REVISION, applied.revision().toString())
                .with(KvHeaders.OUTCOME, Problems.APPLIED);
    }

    private static Bytes written(Bytes key, Outcome.Applied applied) {
        return ResponseJson.object(json -> {
            ResponseJson.key(json, key);
            json.writeStringProperty("revision", applied.revision().toString());
            applied.result().ifPresent(number -> ResponseJson.bytes(json, "value", number));
            writeAcks(json, applied);
            ExplanationJson.write(json, applied);
        });
    }

    static void writeAcks(JsonGenerator json, Outcome.Applied applied) {
        json.writeNumberProperty("acks", applied.acks());
        json.writeNumberProperty("replicas", applied.replicas());
        json.writeNumberProperty("quorum", applied.quorum());
    }

    static void reject(Exchange exchange, Outcome outcome) {
        reject(exchange, outcome, _ -> {});
    }

    /** @param more writes additional members of the problem */
    static void reject(Exchange exchange, Outcome outcome, Consumer<JsonGenerator> more) {
        switch (outcome) {
            case Outcome.Applied applied -> throw new IllegalStateException("an applied write cannot be rejected");
            case Outcome.ConditionFailed(Revision current, int _) -> {
                exchange.with(KvHeaders.OUTCOME, Problems.NOT_APPLIED);
                if (!current.equals(Revision.NONE)) {
                    exchange.with(HttpHeaders.ETAG, '"' + current.toString() + '"');
                }
                exchange.reject(
                        ProblemException.of(Problem.CONDITION_FAILED, "The condition failed; nothing was written."),
                        Problems.NOT_APPLIED,
                        more);
            }
            case Outcome.NotApplied(Problem problem, String detail) -> {
                exchange.with(KvHeaders.OUTCOME, Problems.NOT_APPLIED);
                exchange.reject(ProblemException.of(problem, detail));
            }
            case Outcome.Unknown(String detail, boolean forgotten) -> {
                exchange.with(KvHeaders.OUTCOME, Problems.UNKNOWN);
                Problem problem = forgotten ? Problem.SESSION_ENDED : Problem.DEADLINE;
                exchange.reject(ProblemException.of(problem, detail), Problems.UNKNOWN, json -> {});
            }
        }
    }
}
