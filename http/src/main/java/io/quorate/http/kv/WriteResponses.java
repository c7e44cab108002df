package io.quorate.http.kv;

import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.EntityTags;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.ResponseJson;
import io.vertx.core.http.HttpHeaders;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/** Maps write outcomes to HTTP responses. */
public final class WriteResponses {
    private WriteResponses() {}

    /** Returns the problem of a write that is not known to be applied. */
    public static ProblemException problem(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Applied _ -> throw new IllegalArgumentException("the write was applied");
            case Outcome.ConditionFailed _ ->
                ProblemException.of(Problem.CONDITION_FAILED, "The condition failed; nothing was written.");
            case Outcome.NotApplied(Problem problem, String detail) -> ProblemException.of(problem, detail);
            case Outcome.Unknown(String detail, boolean forgotten) ->
                ProblemException.of(forgotten ? Problem.SESSION_ENDED : Problem.DEADLINE, detail);
        };
    }

    /** Returns the member {@code outcome} of that problem. */
    static String nameOf(Outcome failure) {
        return failure instanceof Outcome.Unknown ? Problems.UNKNOWN : Problems.NOT_APPLIED;
    }

    /** Returns the problem if fewer replicas have acknowledged a write than its parameter {@code w} requested. */
    static Optional<ProblemException> tooFewAcks(WriteRequest request, Outcome.Applied applied) {
        int requested = Math.min(request.acks(), applied.replicas());
        return applied.acks() < requested
                ? Optional.of(ProblemException.of(
                        Problem.TOO_FEW_ACKS,
                        "The write was applied, but only " + applied.acks() + " of the " + requested
                                + " requested replicas acknowledged it in time. Do not retry it."))
                : Optional.empty();
    }

    /** Whether a change of a TTL has found no key. That is 404, or 412 if the client sent a condition. */
    static boolean isMiss(Command command, Outcome outcome) {
        return command instanceof Command.Retime
                && command.condition().equals(Condition.ALWAYS)
                && outcome instanceof Outcome.ConditionFailed failed
                && failed.current().equals(Revision.NONE);
    }

    /** Responds to the write of one key. */
    static void respond(Exchange exchange, WriteRequest request, Outcome outcome) {
        if (!(outcome instanceof Outcome.Applied applied)) {
            reject(exchange, outcome);
            return;
        }
        withOutcomeHeaders(exchange, applied);
        Optional<ProblemException> tooFew = tooFewAcks(request, applied);
        Consumer<JsonGenerator> members = json -> {
            ResponseJson.key(json, request.key());
            writeResult(json, applied);
        };
        if (tooFew.isPresent()) {
            exchange.reject(tooFew.get(), Problems.APPLIED, json -> {
                json.writeBooleanProperty("existed", applied.existed());
                writeResult(json, applied);
            });
        } else if (!(request.command() instanceof Command.Delete)) {
            exchange.with(HttpHeaders.ETAG, EntityTags.of(applied.revision()))
                    .json(applied.existed() ? 200 : 201, members);
        } else if (applied.explanation().isEmpty()) {
            exchange.with(KvHeaders.EXISTED, Boolean.toString(applied.existed()))
                    .empty(204);
        } else {
            exchange.with(KvHeaders.EXISTED, Boolean.toString(applied.existed()))
                    .json(200, members);
        }
    }

    static Exchange withOutcomeHeaders(Exchange exchange, Outcome.Applied applied) {
        return exchange.with(KvHeaders.REVISION, applied.revision().toString())
                .with(KvHeaders.OUTCOME, Problems.APPLIED);
    }

    private static void writeResult(JsonGenerator json, Outcome.Applied applied) {
        json.writeStringProperty("revision", applied.revision().toString());
        applied.result().ifPresent(number -> ResponseJson.bytes(json, "value", number));
        writeAcks(json, applied);
        applied.explanation()
                .ifPresent(trace -> json.writeName(ExplanationJson.MEMBER)
                        .writeRawValue(ExplanationJson.of(trace).toString()));
    }

    static void writeAcks(JsonGenerator json, Outcome.Applied applied) {
        json.writeNumberProperty("acks", applied.acks());
        json.writeNumberProperty("replicas", applied.replicas());
        json.writeNumberProperty("quorum", applied.quorum());
    }

    static void reject(Exchange exchange, Outcome failure) {
        reject(exchange, failure, _ -> {});
    }

    /** @param more writes additional members of the problem */
    static void reject(Exchange exchange, Outcome failure, Consumer<JsonGenerator> more) {
        if (failure instanceof Outcome.ConditionFailed failed
                && !failed.current().equals(Revision.NONE)) {
            exchange.with(HttpHeaders.ETAG, EntityTags.of(failed.current()));
        }
        exchange.with(KvHeaders.OUTCOME, nameOf(failure)).reject(problem(failure), nameOf(failure), more);
    }
}
