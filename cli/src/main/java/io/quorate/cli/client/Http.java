package io.quorate.cli.client;

import io.quorate.client.http.CaCertificates;
import io.quorate.client.http.ConnectionSecurity;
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

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private final ConnectionSecurity security;
    private final HttpClient client;

    /** Goes by the addresses, and signs nobody in. */
    public Http() {
        this(ConnectionSecurity.DEFAULT);
    }

    public Http(ConnectionSecurity security) {
        this.security = security;
        this.client = security.client().connectTimeout(CONNECT_TIMEOUT).build();
    }

    /** What became of a request. */
    public sealed interface Reply {
        /**
         * The server answered.
         *
         * @param status the HTTP status
         * @param text the body
         */
        record Response(int status, String text) implements Reply {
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
    public Reply get(String address, String target, Duration timeout) {
        return send(address, new Request("GET", target, Optional.empty()), timeout);
    }

    /**
     * A request.
     *
     * @param json the body, if there is one
     */
    public record Request(String method, String target, Optional<String> json) {}

    /** Sends a request. */
    public Reply send(String address, Request asked, Duration timeout) {
        HttpRequest.Builder request;
        try {
            request = security.request(security.resolve(address), asked.target())
                    .timeout(timeout)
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
            return new Reply.Response(response.statusCode(), response.body());
        } catch (SSLHandshakeException e) {
            return new Reply.NotSent(CaCertificates.reason(e) + " (see --ca)");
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
