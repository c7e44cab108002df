package io.quorate.server.http.kv;

import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.WriteRequest;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.Problems;
import io.quorate.server.http.exchange.ResponseJson;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/** A write that is applied, and that fewer replicas are known to have on disk than it asked for with {@code w}. */
record TooFewAcks(WriteRequest request, Outcome.Applied applied, int wanted) {
    /** Takes the outcome of a write; only one that asked for {@code w} is looked at before it is answered. */
    static Consumer<Outcome> checked(WriteRequest request, Consumer<TooFewAcks> onTooFew, Consumer<Outcome> respond) {
        return request.acks() == WriteRequest.AS_THE_CLUSTER
                ? respond
                : outcome -> of(request, outcome).ifPresentOrElse(onTooFew, () -> respond.accept(outcome));
    }

    /** The outcome of a write, if it is such a one. */
    static Optional<TooFewAcks> of(WriteRequest request, Outcome outcome) {
        if (!(outcome instanceof Outcome.Applied applied)) {
            return Optional.empty();
        }
        int wanted = Math.min(request.acks(), applied.replicas());
        return applied.acks() < wanted ? Optional.of(new TooFewAcks(request, applied, wanted)) : Optional.empty();
    }

    ProblemException problem() {
        return ProblemException.of(
                Problem.TOO_FEW_ACKS,
                "The write is applied and %d replicas have it on disk; that %d have it was not confirmed in time. Do not send it again."
                        .formatted(applied.acks(), wanted));
    }

    /** The members that the problem of a write of one command has beside the usual ones. */
    void write(JsonGenerator json) {
        writeShared(json);
        json.writeBooleanProperty("existed", applied.existed());
        applied.result().ifPresent(number -> ResponseJson.bytes(json, "value", number));
        ExplanationJson.write(json, applied);
    }

    private void writeShared(JsonGenerator json) {
        json.writeStringProperty("revision", applied.revision().toString());
        WriteResponses.writeAcks(json, applied);
    }

    void respond(Exchange exchange) {
        WriteResponses.withOutcomeHeaders(exchange, applied);
        exchange.reject(problem(), Problems.APPLIED, this::write);
    }

    /** Answers an atomic batch, with what its commands came to. */
    void respondAtomic(Exchange exchange) {
        WriteResponses.withOutcomeHeaders(exchange, applied);
        exchange.reject(problem(), Problems.APPLIED, json -> {
            writeShared(json);
            BatchResponse.items(json, request, applied);
        });
    }
}
