package io.quorate.cli.client;

import io.quorate.client.http.Authority;
import io.quorate.client.http.Trust;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends requests to controllers and workers; thread-safe. */
public final class Http implements AutoCloseable {
    private static final JsonMapper MAPPER = new JsonMapper();

    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(2);

    private final Trust trust;
    private final HttpClient client;

    /** Goes by the addresses, and signs nobody in. */
    public Http() {
        this(Trust.PLAIN);
    }

    public Http(Trust trust) {
        this.trust = trust;
        this.client = trust.client().connectTimeout(CONNECT_LIMIT).build();
    }

    /** What became of a request. */
    public sealed interface Reply {
        /**
         * The server answered.
         *
         * @param status the HTTP status
         * @param text the body
         */
        record Answered(int status, String text) implements Reply {
            /** Whether the status is 2xx. */
            public boolean isSuccess() {
                return status >= 200 && status < 300;
            }

            /** The body as JSON; an empty object when it is none. */
            public JsonNode json() {
                try {
                    return text.isEmpty() ? MAPPER.createObjectNode() : MAPPER.readTree(text);
                } catch (JacksonException malformed) {
                    return MAPPER.createObjectNode();
                }
            }
        }

        /** Nobody was reached, so nothing was sent. */
        record NotSent(String detail) implements Reply {}

        /** The request may have been received, but no answer came. */
        record Lost(String detail) implements Reply {}
    }

    /** Sends a request without a body and with a wish for JSON. */
    public Reply get(String address, String target, Duration limit) {
        return send(address, new Asked("GET", target, Optional.empty()), limit);
    }

    /**
     * A request.
     *
     * @param json the body, if there is one
     */
    public record Asked(String method, String target, Optional<String> json) {}

    /** Sends a request. */
    public Reply send(String address, Asked asked, Duration limit) {
        HttpRequest.Builder request;
        try {
            request = trust.request(trust.resolve(address), asked.target())
                    .timeout(limit)
                    .header("Accept", "application/json");
        } catch (UnknownHostException e) {
            return new Reply.NotSent("the host name cannot be resolved");
        }
        asked.json().ifPresent(json -> request.header("Content-Type", "application/json"));
        return send(request.method(
                asked.method(),
                asked.json().map(HttpRequest.BodyPublishers::ofString).orElseGet(HttpRequest.BodyPublishers::noBody)));
    }

    private Reply send(HttpRequest.Builder builder) {
        HttpRequest request = builder.build();
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return new Reply.Answered(response.statusCode(), response.body());
        } catch (SSLHandshakeException e) {
            return new Reply.NotSent(Authority.reason(e) + " (see --ca)");
        } catch (ConnectException | HttpConnectTimeoutException e) {
            return new Reply.NotSent(detail(e));
        } catch (IOException e) {
            return new Reply.Lost(detail(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Reply.Lost("interrupted");
        }
    }

    private static String detail(IOException e) {
        String message = e.getMessage();
        return message == null || message.isBlank() ? "no connection" : message;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
