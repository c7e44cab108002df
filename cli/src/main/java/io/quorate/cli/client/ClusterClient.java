package io.quorate.cli.client;

import io.quorate.api.Problem;
import io.quorate.client.http.ConnectionSecurity;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks the controllers who has a key, and the workers for it. */
public final class ClusterClient implements AutoCloseable {
    private static final JsonMapper MAPPER = new JsonMapper();
    private static final Duration SLOW_BATCH = Duration.ofSeconds(1);

    private final Http http;
    private final Set<String> controllers;
    private final Duration limit;

    /** The workers that batches go to; asked for again after one has failed, or was slow. */
    private volatile List<String> batchWorkers = List.of();

    /**
     * @param controllers their HTTP addresses
     * @param limit how long one request may take
     */
    public ClusterClient(List<String> controllers, Duration limit, ConnectionSecurity trust) {
        this.http = new Http(trust);
        this.controllers = new CopyOnWriteArraySet<>(controllers);
        this.limit = limit;
    }

    /** Asks these controllers as well, when those before do not answer. */
    public void fallBackOn(List<String> addresses) {
        controllers.addAll(addresses);
    }

    /** Percent-encodes what is not a letter, a digit or one of {@code -_.}. */
    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A");
    }

    /** What a controller answers to a GET. */
    public JsonNode controller(String target) throws RequestFailedException {
        return ofController("GET", target, Optional.empty()).json();
    }

    /** Posts JSON to a controller. */
    public JsonNode post(String target, Map<String, ?> body) throws RequestFailedException {
        return change("POST", target, body);
    }

    /** Sends JSON to a controller. */
    public JsonNode change(String method, String target, Map<String, ?> body) throws RequestFailedException {
        return ofController(method, target, Optional.of(MAPPER.writeValueAsString(body)))
                .json();
    }

    /** Has a controller remove something. */
    public JsonNode delete(String target) throws RequestFailedException {
        return ofController("DELETE", target, Optional.empty()).json();
    }

    private Http.Reply.Response ofController(String method, String target, Optional<String> json)
            throws RequestFailedException {
        List<String> failures = new ArrayList<>();
        for (String controller : controllers) {
            Http.Reply reply = http.send(controller, new Http.Request(method, target, json), limit);
            switch (reply) {
                case Http.Reply.Response answered -> {
                    return successful(answered);
                }
                case Http.Reply.NotSent(String detail) -> failures.add(controller + ": " + detail);
                case Http.Reply.Lost(String detail) -> {
                    if (!method.equals("GET")) {
                        throw lost(controller, detail);
                    }
                    failures.add(controller + ": " + detail);
                }
            }
        }
        throw RequestFailedException.unreachable("No controller answers (" + String.join("; ", failures)
                + "): start one, or name another with --controller or CONTROLLER. If most controllers are lost for"
                + " good, see 'quorate controller recover --help'.");
    }

    private static RequestFailedException lost(String whom, String detail) {
        return RequestFailedException.noResponse(whom + " did not answer (" + detail
                + "): whether it was carried out is not known; look before you repeat it.");
    }

    private static Http.Reply.Response successful(Http.Reply.Response answered) throws RequestFailedException {
        if (!answered.isSuccess()) {
            throw RequestFailedException.fromResponse(answered);
        }
        return answered;
    }

    /** Asks any worker for something that every worker can do. */
    public JsonNode anyWorker(String method, String target) throws RequestFailedException {
        return worker(workersFor(""), new Http.Request(method, target, Optional.empty()))
                .json();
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

    /** A cluster without partitions yet has none to name; whoever is asked then says what is missing. */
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

    /** Asks the first of the workers that is reached. */
    public Http.Reply.Response worker(List<String> workers, Http.Request asked) throws RequestFailedException {
        List<String> failures = new ArrayList<>();
        for (String worker : workers) {
            switch (http.send(worker, asked, limit)) {
                case Http.Reply.Response answered -> {
                    return successful(answered);
                }
                case Http.Reply.NotSent(String detail) -> failures.add(worker + ": " + detail);
                case Http.Reply.Lost(String detail) -> {
                    if (!asked.method().equals("GET")) {
                        throw lost(worker, detail);
                    }
                    failures.add(worker + ": " + detail);
                }
            }
        }
        throw RequestFailedException.unreachable(
                "No worker answers (" + String.join("; ", failures) + "); it was not carried out.");
    }

    /** The body of a write: the value as text. */
    public static String valueBody(String value) {
        return MAPPER.writeValueAsString(Map.of("value", value));
    }

    @Override
    public void close() {
        http.close();
    }
}
