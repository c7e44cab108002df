package io.quorate.transfer.admin;

import io.quorate.client.http.CaCertificates;
import io.quorate.client.http.ConnectionSecurity;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A blocking HTTP client for requests other than key operations. Thread-safe. */
public final class Http implements AutoCloseable {

    /** Includes the first TLS handshake of this JVM, which takes seconds on a busy machine. */
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private final ConnectionSecurity security;
    private final HttpClient client;

    /** Creates a client without credentials or a custom CA. */
    public Http() {
        this(ConnectionSecurity.DEFAULT);
    }

    public Http(ConnectionSecurity security) {
        this.security = security;
        this.client = security.client().connectTimeout(CONNECT_TIMEOUT).build();
    }

    /** The result of one request. */
    public sealed interface Reply {
        /** Whether there is a response with a status of 2xx. */
        default boolean isSuccess() {
            return this instanceof Response(int status, String _) && status >= 200 && status < 300;
        }

        /** Returns the body as JSON, or an empty object if it is missing, empty or malformed. */
        default JsonNode json() {
            try {
                return this instanceof Response(int _, String text) && !text.isEmpty()
                        ? JsonMapper.shared().readTree(text)
                        : JsonMapper.shared().createObjectNode();
            } catch (JacksonException malformed) {
                return JsonMapper.shared().createObjectNode();
            }
        }

        /** A response with any status. */
        record Response(int status, String text) implements Reply {}

        /** No connection was established, so nothing was sent. */
        record NotSent(String detail) implements Reply {}

        /** The request may have been received, but no response arrived. */
        record Lost(String detail) implements Reply {}
    }

    public Reply get(String address, String target, Duration timeout) {
        return send(address, new Request("GET", target, Optional.empty()), timeout);
    }

    /** A request with an optional JSON body. */
    public record Request(String method, String target, Optional<String> json) {}

    public Reply send(String address, Request request, Duration timeout) {
        HttpRequest.Builder builder;
        try {
            builder = security.request(security.resolve(address), request.target())
                    .timeout(timeout)
                    .header("Accept", "application/json");
        } catch (UnknownHostException e) {
            return new Reply.NotSent("the host name cannot be resolved");
        }
        request.json().ifPresent(json -> builder.header("Content-Type", "application/json"));
        builder.method(
                request.method(), request.json().map(BodyPublishers::ofString).orElseGet(BodyPublishers::noBody));
        try {
            HttpResponse<String> response = client.send(builder.build(), HttpResponse.BodyHandlers.ofString());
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
