package io.quorate.cli.client;

import io.quorate.client.http.ConnectionSecurity;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends JSON requests to the first reachable controller. Thread-safe. */
public final class ClusterClient implements AutoCloseable {
    private static final JsonMapper MAPPER = new JsonMapper();

    private final Http http;
    private final Set<String> controllers;
    private final Duration timeout;

    /**
     * @param controllers their HTTP addresses
     * @param timeout the timeout of one request
     */
    public ClusterClient(List<String> controllers, Duration timeout, ConnectionSecurity security) {
        this.http = new Http(security);
        this.controllers = new CopyOnWriteArraySet<>(controllers);
        this.timeout = timeout;
    }

    /** Adds controllers to try if the earlier ones are unreachable. */
    public void addFallbacks(List<String> addresses) {
        controllers.addAll(addresses);
    }

    /** Percent-encodes everything except letters, digits and {@code -_.}. */
    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A");
    }

    /** Sends a GET, and returns the response body. */
    public JsonNode controller(String target) throws RequestFailedException {
        return toController("GET", target, Optional.empty()).json();
    }

    /** Sends a JSON body, and returns the response body. */
    public JsonNode change(String method, String target, Map<String, ?> body) throws RequestFailedException {
        return toController(method, target, Optional.of(MAPPER.writeValueAsString(body)))
                .json();
    }

    public JsonNode delete(String target) throws RequestFailedException {
        return toController("DELETE", target, Optional.empty()).json();
    }

    private Http.Reply.Response toController(String method, String target, Optional<String> json)
            throws RequestFailedException {
        return send(
                "controller",
                controllers,
                new Http.Request(method, target, json),
                ": start one, or specify another with --controller or CONTROLLER. If a majority of the controllers is permanently lost, see 'quorate controller recover --help'.");
    }

    /** Only a GET moves on to the next node after a lost response, because any other request may have been applied. */
    private Http.Reply.Response send(String role, Collection<String> nodes, Http.Request request, String advice)
            throws RequestFailedException {
        List<String> failures = new ArrayList<>();
        for (String node : nodes) {
            switch (http.send(node, request, timeout)) {
                case Http.Reply.Response response
                when response.isSuccess() -> {
                    return response;
                }
                case Http.Reply.Response response -> throw RequestFailedException.fromResponse(response);
                case Http.Reply.NotSent(String detail) -> failures.add(node + ": " + detail);
                case Http.Reply.Lost(String detail)
                when request.method().equals("GET") -> failures.add(node + ": " + detail);
                case Http.Reply.Lost(String detail) ->
                    throw RequestFailedException.noResponse(node + " did not respond (" + detail
                            + "). The request may have been applied; check before you retry it.");
            }
        }
        throw RequestFailedException.unreachable(
                "No " + role + " is responding (" + String.join("; ", failures) + ")" + advice);
    }

    /** Sends one request to the first reachable worker, without routing or retries. */
    public Http.Reply.Response worker(List<String> workers, Http.Request request) throws RequestFailedException {
        return send("worker", workers, request, "; the request was not applied.");
    }

    @Override
    public void close() {
        http.close();
    }
}
