package io.quorate.acceptance.torture.client;

import io.quorate.api.Revision;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Result;
import io.quorate.simulation.history.Version;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Sends operations to workers over HTTP and maps each response to the outcome that it guarantees. Thread-safe. */
public final class KvClient {
    /** A live worker responds within its REQUEST_TIMEOUT of 2 s. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(4);

    private static final Set<Integer> EXPECTED_STATUSES = Set.of(200, 201, 204, 404, 412, 421, 503, 504, 507);
    private static final JsonMapper MAPPER = new JsonMapper();

    private final UnaryOperator<String> addresses;
    private final HttpClient http;
    private final Map<String, LongAdder> unexpectedResponses = new ConcurrentHashMap<>();

    /** @param addresses the HTTP address of each worker */
    public KvClient(UnaryOperator<String> addresses, HttpClient http) {
        this.addresses = addresses;
        this.http = http;
    }

    /** Executes an operation synchronously. A read without a response has an unknown outcome, like a write. */
    Result call(String worker, String key, Call call) {
        return call(worker, key, call, Optional.empty());
    }

    /**
     * Sends a write with one idempotency key to each worker in turn, until its outcome is known or all workers have
     * been tried.
     */
    Result callIdempotent(List<String> workers, String key, Call call) {
        Optional<String> idempotencyKey = Optional.of(UUID.randomUUID().toString());
        Result result = call(workers.getFirst(), key, call, idempotencyKey);
        for (int next = 1; next < workers.size() && result instanceof Result.Unknown; next++) {
            Result retried = call(workers.get(next), key, call, idempotencyKey);
            result = retried instanceof Result.NotApplied ? result : retried;
        }
        return result;
    }

    private Result call(String worker, String key, Call call, Optional<String> idempotencyKey) {
        HttpRequest.Builder builder =
                builderFor(worker, key, call instanceof Call.Add(long amount) ? "?add=" + amount : "");
        idempotencyKey.ifPresent(text -> builder.header("Idempotency-Key", text));
        return send(request(builder, call), call);
    }

    private Result send(HttpRequest request, Call call) {
        try {
            HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
            recordIfUnexpected(response);
            return call instanceof Call.Read ? ofRead(response) : ofWrite(response, call);
        } catch (ConnectException | HttpConnectTimeoutException neverSent) {
            return new Result.NotApplied();
        } catch (IOException e) {
            return new Result.Unknown();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Result.Unknown();
        }
    }

    private static HttpRequest request(HttpRequest.Builder builder, Call call) {
        return switch (call) {
            case Call.Read() ->
                builder.header("Accept", "application/octet-stream").GET().build();
            case Call.Put(String value) -> put(builder, value);
            case Call.Delete() -> builder.DELETE().build();
            case Call.PutIf(Version expected, String value) -> put(conditional(builder, expected), value);
            case Call.DeleteIf(Version expected) ->
                conditional(builder, expected).DELETE().build();
            case Call.Add _ -> builder.POST(BodyPublishers.noBody()).build();
        };
    }

    private static HttpRequest put(HttpRequest.Builder builder, String value) {
        return builder.header("Content-Type", "text/plain")
                .PUT(BodyPublishers.ofString(value))
                .build();
    }

    private static HttpRequest.Builder conditional(HttpRequest.Builder builder, Version expected) {
        return switch (expected) {
            case Version.Absent() -> builder.header("If-None-Match", "*");
            case Version.At(Revision revision) -> builder.header("If-Match", '"' + revision.toString() + '"');
        };
    }

    private HttpRequest.Builder builderFor(String worker, String key, String query) {
        String encoded = URLEncoder.encode(key, StandardCharsets.UTF_8);
        return HttpRequest.newBuilder(URI.create(addresses.apply(worker) + "/kv/" + encoded + query))
                .timeout(RESPONSE_TIMEOUT);
    }

    private void recordIfUnexpected(HttpResponse<String> response) {
        if (!EXPECTED_STATUSES.contains(response.statusCode())) {
            String text = response.request().method() + " " + response.statusCode() + " " + response.body();
            unexpectedResponses.computeIfAbsent(text, _ -> new LongAdder()).increment();
        }
    }

    /** Returns the counts of responses that a well-formed request must never receive. */
    public Map<String, LongAdder> unexpectedResponses() {
        return Map.copyOf(unexpectedResponses);
    }

    private static Result ofRead(HttpResponse<String> response) {
        return switch (response.statusCode()) {
            case 200 -> new Result.ReadValue(Optional.of(response.body()), revision(response, "Quorate-Revision"));
            case 404 -> new Result.ReadValue(Optional.empty(), Optional.empty());
            default -> new Result.Unknown();
        };
    }

    private static Result ofWrite(HttpResponse<String> response, Call call) {
        return switch (response.statusCode()) {
            case 200 -> applied(response, Optional.of(true), total(response, call));
            case 201 -> applied(response, Optional.of(false), total(response, call));
            case 204 ->
                applied(
                        response,
                        response.headers().firstValue("Quorate-Existed").map(Boolean::parseBoolean),
                        Optional.empty());
            case 412 ->
                new Result.ConditionFailed(
                        revision(response, "ETag").<Version>map(Version.At::new).orElseGet(Version.Absent::new));
            default ->
                member(response.body(), "outcome").equals("not_applied")
                        ? new Result.NotApplied()
                        : new Result.Unknown();
        };
    }

    private static Result applied(HttpResponse<String> response, Optional<Boolean> existed, Optional<Long> total) {
        return new Result.Applied(revision(response, "Quorate-Revision"), existed, total);
    }

    private static Optional<Long> total(HttpResponse<String> response, Call call) {
        return call instanceof Call.Add
                ? Optional.of(Long.parseLong(member(response.body(), "value")))
                : Optional.empty();
    }

    private static Optional<Revision> revision(HttpResponse<String> response, String header) {
        return response.headers().firstValue(header).flatMap(text -> Revision.parse(text.replace("\"", "")));
    }

    private static String member(String body, String name) {
        try {
            return MAPPER.readTree(body).path(name).asString("");
        } catch (JacksonException noJson) {
            return "";
        }
    }

    /** Reads the key from the worker's local replica. Returns empty if the worker does not serve the read. */
    Optional<Result.ReadValue> readLocal(String worker, String key) {
        Call call = new Call.Read();
        return send(request(builderFor(worker, key, "?consistency=local"), call), call) instanceof Result.ReadValue read
                ? Optional.of(read)
                : Optional.empty();
    }
}
