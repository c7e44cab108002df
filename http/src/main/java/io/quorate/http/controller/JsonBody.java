package io.quorate.http.controller;

import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.ProblemException;
import io.quorate.platform.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * The request body that a route expects.
 *
 * @param expected describes a valid body, for the error message
 */
record JsonBody<T>(Class<T> type, int maxBytes, String expected) {
    static final int SMALL = 4 << 10;
    static final int LARGE = 64 << 10;

    /** Passes the parsed body to the handler, with its JSON for the audit log, or rejects the request. */
    void read(Exchange exchange, BiConsumer<T, JsonNode> handler) {
        exchange.requireJson();
        exchange.query(List.of());
        exchange.readBody(maxBytes, body -> {
            JsonNode json = AdminJson.object(body).orElseThrow(this::invalid);
            handler.accept(AdminJson.readRequest(json, type).orElseThrow(this::invalid), json);
        });
    }

    /** Rejects the request unless its body meets a further condition. */
    void require(boolean valid) {
        if (!valid) {
            throw invalid();
        }
    }

    ProblemException invalid() {
        return ProblemException.badRequest("Invalid request body. Expected " + expected + ".");
    }

    /** Returns a service callback that rejects the request with the service's problem, or else runs the action. */
    static Consumer<Optional<String>> onSuccess(Exchange exchange, Runnable action) {
        return exchange.guarded(problem -> {
            if (problem.isPresent()) {
                throw ProblemException.badRequest(Sentence.terminated(problem.get()));
            }
            action.run();
        });
    }
}
