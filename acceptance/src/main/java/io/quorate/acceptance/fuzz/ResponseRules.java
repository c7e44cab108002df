package io.quorate.acceptance.fuzz;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Invariants of every HTTP response, whatever the request was. */
final class ResponseRules {
    private static final Set<Integer> DOCUMENTED_SERVER_ERRORS = Set.of(503, 504, 507);
    private static final Pattern INTERNALS = Pattern.compile(
            "\\bat [\\w.$/]+\\([\\w ]+(\\.java:\\d+)?\\)|\\b\\w*(Exception|Error)\\b|\\bio\\.(quorate|vertx|netty)\\.");

    private ResponseRules() {}

    /** Returns the invariants that one response violates. */
    static List<String> violations(RawResponse response) {
        List<String> violations = new ArrayList<>();
        if (response.status() >= 500 && !DOCUMENTED_SERVER_ERRORS.contains(response.status())) {
            violations.add("unexpected status " + response.status());
        }
        // Skip the status line: its reason phrase is defined by HTTP and may contain "Error".
        String text = response.head().replaceFirst(".*", "") + "\n" + response.body();
        Matcher internals = INTERNALS.matcher(text);
        if (internals.find()) {
            violations.add("the response leaks internals: " + internals.group());
        }
        if (response.status() >= 400) {
            problem(response).ifPresent(violations::add);
        }
        return violations;
    }

    private static Optional<String> problem(RawResponse response) {
        if (!response.header("Content-Type").equals("application/problem+json")) {
            return Optional.of("the error response is not application/problem+json");
        }
        // A response to HEAD has a Content-Length but no body.
        if (response.body().isEmpty() && !response.header("Content-Length").matches("0?")) {
            return Optional.empty();
        }
        try {
            JsonNode body = JsonMapper.shared().readTree(response.body().getBytes(StandardCharsets.ISO_8859_1));
            boolean complete = body.path("type").asString("").startsWith("urn:quorate:problem:")
                    && body.path("status").asInt(0) == response.status()
                    && !body.path("title").asString("").isEmpty()
                    && !body.path("detail").asString("").isEmpty()
                    && body.has("outcome")
                    && body.has("retryable");
            return complete ? Optional.empty() : Optional.of("the problem document is incomplete");
        } catch (JacksonException malformed) {
            return Optional.of("the problem document is not valid JSON");
        }
    }

    /** Returns the violations in everything received on a connection. */
    static List<String> violations(Burst burst, Received received) {
        List<String> violations = new ArrayList<>();
        for (RawResponse response : received.responses()) {
            violations(response)
                    .forEach(each -> violations.add(each + ": " + response.head() + "\n" + response.body()));
        }
        if (!received.isValidPrefix()) {
            violations.add("received bytes that are not an HTTP response: " + received.rest());
        }
        if (burst.kind().isWellFramed() && !received.isOpenWatch()) {
            checkResponseCount(burst, received).ifPresent(violations::add);
        }
        return violations;
    }

    private static Optional<String> checkResponseCount(Burst burst, Received received) {
        if (!received.closed()) {
            return Optional.of("the server neither responded nor closed the connection");
        }
        long finalResponses = received.responses().stream()
                .filter(response -> response.status() >= 200)
                .count();
        boolean closedEarly = !received.responses().isEmpty()
                && received.responses().getLast().header("Connection").equalsIgnoreCase("close");
        return finalResponses == burst.requests() + 1 || closedEarly
                ? Optional.empty()
                : Optional.of(burst.requests() + 1 + " requests received " + finalResponses + " responses");
    }
}
