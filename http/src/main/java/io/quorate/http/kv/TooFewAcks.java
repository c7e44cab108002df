package io.quorate.http.kv;

import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.WriteRequest;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.ResponseJson;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/** An applied write that fewer replicas acknowledged than its {@code w} parameter requested. */
record TooFewAcks(WriteRequest request, Outcome.Applied applied, int requested) {
    /** Returns an outcome handler that checks the acknowledgements if the write specified {@code w}. */
    static Consumer<Outcome> checked(WriteRequest request, Consumer<TooFewAcks> onTooFew, Consumer<Outcome> respond) {
        return request.acks() == WriteRequest.AS_THE_CLUSTER
                ? respond
                : outcome -> of(request, outcome).ifPresentOrElse(onTooFew, () -> respond.accept(outcome));
    }

    /** Returns empty unless the write was applied with too few acknowledgements. */
    static Optional<TooFewAcks> of(WriteRequest request, Outcome outcome) {
        if (!(outcome instanceof Outcome.Applied applied)) {
            return Optional.empty();
        }
        int requested = Math.min(request.acks(), applied.replicas());
        return applied.acks() < requested ? Optional.of(new TooFewAcks(request, applied, requested)) : Optional.empty();
    }

    ProblemException problem() {
        return ProblemException.of(
                Problem.TOO_FEW_ACKS,
                ("The write was applied, but only %d of the %d requested replicas acknowledged it in"
                                + " time. Do not retry it.")
                        .formatted(applied.acks(), requested));
    }

    /** Writes the additional problem members for a single-command write. */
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

    void respondAtomic(Exchange exchange) {
        WriteResponses.withOutcomeHeaders(exchange, applied);
        exchange.reject(problem(), Problems.APPLIED, json -> {
            writeShared(json);
            BatchResponse.items(json, request, applied);
        });
    }
}
