package io.quorate.acceptance.torture.client;

import io.quorate.api.Revision;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Result;
import io.quorate.simulation.history.Version;
import io.quorate.transfer.admin.Http;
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
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/** Sends operations to workers over HTTP and maps each response to the outcome that it guarantees. Thread-safe. */
public final class KvClient {
    /** A live worker responds within its REQUEST_TIMEOUT of 2 s. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(4);

    private static final Set<Integer> EXPECTED_STATUSES = Set.of(200, 201, 204, 404, 412, 421, 503, 504, 507);

    private final UnaryOperator<String> addresses;
    private final HttpClient http;
    private final Map<String, Long> unexpectedResponses = new ConcurrentHashMap<>();

    /** @param addresses the HTTP address of each worker */
    public KvClient(UnaryOperator<String> addresses, HttpClient http) {
        this.addresses = addresses;
        this.http = http;
    }

    /**
     * Executes an operation synchronously. A read without a response has an unknown outcome, like a write.
     *
     * @param workers if there are several, the write has an idempotency key and is sent to each in turn, until its
     *     outcome is known
     */
    Result call(List<String> workers, String key, Call call) {
        String idempotencyKey = UUID.randomUUID().toString();
        Result result = new Result.Unknown();
        for (int attempt = 0; attempt < workers.size() && result instanceof Result.Unknown; attempt++) {
            HttpRequest.Builder request = builderFor(
                    workers.get(attempt), key, call instanceof Call.Add(long amount) ? "?add=" + amount : "");
            Result latest =
                    send(workers.size() > 1 ? request.header("Idempotency-Key", idempotencyKey) : request, call);
            result = attempt > 0 && latest instanceof Result.NotApplied ? result : latest;
        }
        return result;
    }

    /** Reads the key from the worker's local replica. */
    Result readLocal(String worker, String key) {
        return send(builderFor(worker, key, "?consistency=local"), new Call.Read());
    }

    private Result send(HttpRequest.Builder builder, Call call) {
        try {
            HttpResponse<String> response = http.send(request(builder, call).build(), BodyHandlers.ofString());
            if (!EXPECTED_STATUSES.contains(response.statusCode())) {
                String text = response.request().method() + " " + response.statusCode() + " " + response.body();
                unexpectedResponses.merge(text, 1L, Long::sum);
            }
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

    private static HttpRequest.Builder request(HttpRequest.Builder builder, Call call) {
        return switch (call) {
            case Call.Read() ->
                builder.header("Accept", "application/octet-stream").GET();
            case Call.Put(String value) -> put(builder, value);
            case Call.Delete() -> builder.DELETE();
            case Call.PutIf(Version expected, String value) -> put(conditional(builder, expected), value);
            case Call.DeleteIf(Version expected) ->
                conditional(builder, expected).DELETE();
            case Call.Add _ -> builder.POST(BodyPublishers.noBody());
        };
    }

    private static HttpRequest.Builder put(HttpRequest.Builder builder, String value) {
        return builder.header("Content-Type", "text/plain").PUT(BodyPublishers.ofString(value));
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

    /** Returns the counts of responses that a well-formed request must never receive. */
    public Map<String, Long> unexpectedResponses() {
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
        Optional<Revision> revision = revision(response, "Quorate-Revision");
        JsonNode body = new Http.Reply.Response(response.statusCode(), response.body()).json();
        return switch (response.statusCode()) {
            case 200, 201 ->
                new Result.Applied(
                        revision,
                        Optional.of(response.statusCode() == 200),
                        call instanceof Call.Add
                                ? Optional.of(body.required("value").asLong())
                                : Optional.empty());
            case 204 ->
                new Result.Applied(
                        revision,
                        response.headers().firstValue("Quorate-Existed").map(Boolean::parseBoolean),
                        Optional.empty());
            case 412 ->
                new Result.ConditionFailed(
                        revision(response, "ETag").<Version>map(Version.At::new).orElseGet(Version.Absent::new));
            default ->
                body.path("outcome").asString("").equals("not_applied")
                        ? new Result.NotApplied()
                        : new Result.Unknown();
        };
    }

    private static Optional<Revision> revision(HttpResponse<String> response, String header) {
        return response.headers().firstValue(header).flatMap(text -> Revision.parse(text.replace("\"", "")));
    }
}
