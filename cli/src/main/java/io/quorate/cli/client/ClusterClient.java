package io.quorate.cli.client;

import io.quorate.api.Problem;
import io.quorate.client.http.ConnectionSecurity;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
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
    private static final Duration SLOW_BATCH = Duration.ofSeconds(1);

    private final Http http;
    private final Set<String> controllers;
    private final Duration timeout;

    /** The workers that batches go to; asked for again after one has failed, or was slow. */
    private volatile List<String> batchWorkers = List.of();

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
    public void fallBackOn(List<String> addresses) {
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

    public JsonNode post(String target, Map<String, ?> body) throws RequestFailedException {
        return change("POST", target, body);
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
                "No " + role + " answers (" + String.join("; ", failures) + ")" + advice);
    }

    /** Sends a batch to any worker. */
    public JsonNode batch(String body) throws RequestFailedException {
        return batch("", body);
    }

    /** Sends a batch to any worker, to the one at that address if it is up. */
    public JsonNode batch(String best, String body) throws RequestFailedException {
        List<String> workers = new ArrayList<>(batchWorkers);
        if (workers.isEmpty()) {
            workers.addAll(workersFor(""));
            batchWorkers = List.copyOf(workers);
        }
        Collections.rotate(workers, -Math.max(0, workers.indexOf(best)));
        long begunNanos = System.nanoTime();
        boolean smooth = false;
        try {
            JsonNode answer = worker(workers, new Http.Request("POST", "/batch", Optional.of(body)))
                    .json();
            smooth = System.nanoTime() - begunNanos < SLOW_BATCH.toNanos();
            return answer;
        } finally {
            if (!smooth) {
                batchWorkers = List.of();
            }
        }
    }

    /**
     * The workers to ask for a key, best first: its leader, its other replicas, the others that are up.
     *
     * @param key empty for no key in particular
     */
    public List<String> workersFor(String key) throws RequestFailedException {
        LinkedHashSet<String> workers = new LinkedHashSet<>();
        JsonNode registered = registered();
        if (!registered.isEmpty() && !key.isEmpty()) {
            addReplicas(key, workers);
        }
        for (JsonNode worker : registered) {
            if (!worker.path("status").asString("").equals("down")) {
                workers.add(worker.path("address").asString(worker.path("http").asString("")));
            }
        }
        if (workers.isEmpty()) {
            throw RequestFailedException.unreachable(
                    "No worker is registered yet: start one, for example with 'quorate worker'.");
        }
        return List.copyOf(workers);
    }

    /** Who may not see how the workers are still finds them in the map. */
    private JsonNode registered() throws RequestFailedException {
        try {
            return controller("/workers").path("workers");
        } catch (RequestFailedException refused) {
            if (refused.exitCode() != Problem.FORBIDDEN.exitCode()) {
                throw refused;
            }
            return controller("/map").path("workers");
        }
    }

    /** A cluster without partitions yet has none to name; whoever is request then says what is missing. */
    private void addReplicas(String key, Set<String> workers) {
        try {
            JsonNode map = controller("/map?key=" + encoded(key));
            String primary = map.path("primary").asString("");
            if (!primary.isEmpty()) {
                workers.add(primary);
            }
            map.path("replicas").forEach(replica -> workers.add(replica.asString("")));
        } catch (RequestFailedException notYet) {
            workers.clear();
        }
    }

    /** Sends one request to the first reachable worker, without routing or retries. */
    public Http.Reply.Response worker(List<String> workers, Http.Request request) throws RequestFailedException {
        return send("worker", workers, request, "; the request was not applied.");
    }

    public static String valueBody(String value) {
        return MAPPER.writeValueAsString(Map.of("value", value));
    }

    @Override
    public void close() {
        http.close();
    }
}
