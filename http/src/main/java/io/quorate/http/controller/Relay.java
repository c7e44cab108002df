package io.quorate.http.controller;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.exchange.ResponseStream;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import io.quorate.http.outgoing.Dialer;
import io.quorate.http.outgoing.NodeHttpClient;
import io.quorate.http.outgoing.NodeHttpClient.Result;
import io.quorate.http.search.SearchHandler;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Forwards a client's request to another node, and copies the response. That of a watch is streamed with backpressure, and
 * ends when either side disconnects. Confined to the event loop.
 */
public final class Relay {
    /** The maximum number of concurrent watches. Each has its own connection, and one buffer if its client is slow. */
    public static final int MAX_STREAMS = 64;

    /** Counting, measuring or deleting the keys with a prefix, a search, and the wait for the workers can take far longer than a request on one key. */
    private static final List<String> SLOW_PATHS =
            List.of("/ui/api/kv", "/ui/api/largest", "/ui/api/search", "/admin/durability");

    private static final long SLOW_TIMEOUT_MILLIS = 120_000;

    /** The size limit of the response to a watch that does not start. */
    private static final int MAX_PROBLEM_BYTES = 64 << 10;

    private static final List<String> REQUEST_HEADERS =
            List.of("Content-Type", "Accept", "If-Match", "If-None-Match", "Last-Event-ID");
    private static final List<String> RESPONSE_HEADERS =
            List.of("etag", "cache-control", "vary", "retry-after", "allow", "set-cookie", "www-authenticate");

    private final NodeHttpClient upstream;
    private final NodeHttpClient streaming;
    private final HttpSettings settings;

    /** The watches, and how each is aborted. */
    private final Map<Exchange, Runnable> streams = new HashMap<>();

    Relay(Vertx vertx, Dialer dialer, NodeHttpClient upstream, HttpSettings settings) {
        this.upstream = upstream;
        this.streaming =
                new NodeHttpClient(vertx, dialer, settings.requestTimeoutMillis(), MAX_PROBLEM_BYTES, MAX_STREAMS);
        this.settings = settings;
    }

    static boolean isWatch(Exchange exchange) {
        return exchange.path().equals("/ui/api/watch");
    }

    static boolean isRead(Exchange exchange) {
        return exchange.method().equals("GET") || exchange.method().equals("HEAD");
    }

    /** A controller has little memory, so the console uploads a large file in parts. */
    int maxBodyBytes() {
        return Math.max(settings.maxJsonBodyBytes(), SearchHandler.MAX_BODY_BYTES);
    }

    void readBody(Exchange exchange, Consumer<Bytes> next) {
        if (isRead(exchange)) {
            next.accept(Bytes.EMPTY);
        } else {
            exchange.readBody(maxBodyBytes(), next);
        }
    }

    /**
     * @param own replace the client's headers
     * @param onFailure responds if the node does not
     */
    void forward(
            Exchange exchange,
            String address,
            String target,
            Map<String, String> own,
            Bytes body,
            Consumer<Result.Failure> onFailure) {
        Map<String, String> headers = exchange.headers(REQUEST_HEADERS);
        headers.putAll(exchange.forwardingHeaders());
        headers.putAll(own);
        // Each hop waits longer than the next, so that the response to a timeout there still arrives.
        int halves = own.containsKey(NodeHttpClient.FORWARDED) ? 4 : 3;
        long timeoutMillis = SLOW_PATHS.contains(exchange.path())
                ? SLOW_TIMEOUT_MILLIS
                : settings.requestTimeoutMillis() * halves / 2;
        var request = new NodeHttpClient.Request(
                isRead(exchange) ? "GET" : exchange.method(), address, target, headers, body, timeoutMillis);
        Consumer<Result> onResult = exchange.guarded(result -> {
            streams.remove(exchange);
            switch (result) {
                case Result.Response response -> copy(exchange, response);
                case Result.Failure failure -> onFailure.accept(failure);
            }
        });
        if (!isWatch(exchange)) {
            upstream.send(request, onResult);
        } else if (streams.size() < MAX_STREAMS) {
            streams.put(exchange, () -> {});
            streaming.stream(request, exchange.guarded(response -> pipe(exchange, response)), onResult);
        } else {
            throw ProblemException.of(
                    Problem.OVERLOADED,
                    "This controller is at its limit of " + MAX_STREAMS + " proxied watches. Use /watch on a worker.");
        }
    }

    private static void copy(Exchange exchange, Result.Response response) {
        copyHeaders(exchange, response.headers());
        String type = response.headers().get(HttpHeaders.CONTENT_TYPE);
        if (type == null) {
            exchange.empty(response.status());
        } else {
            exchange.end(response.status(), type, response.body());
        }
    }

    private static void copyHeaders(Exchange exchange, MultiMap headers) {
        for (Map.Entry<String, String> header : headers) {
            String name = header.getKey().toLowerCase(Locale.ROOT);
            if (RESPONSE_HEADERS.contains(name) || name.startsWith("quorate-")) {
                exchange.with(header.getKey(), header.getValue());
            }
        }
    }

    private void pipe(Exchange exchange, HttpClientResponse response) {
        Runnable cancel = () -> {
            if (streams.remove(exchange) != null) {
                response.request().reset();
            }
        };
        if (!exchange.isOpen()) {
            cancel.run();
            return;
        }
        copyHeaders(exchange, response.headers());
        ResponseStream stream = exchange.stream(
                Objects.requireNonNullElse(response.getHeader(HttpHeaders.CONTENT_TYPE), MediaTypes.OCTET_STREAM));
        streams.put(exchange, stream::abort);
        stream.onClose(cancel);
        stream.onDrain(response::resume);
        response.handler(chunk -> {
            stream.write(Bytes.wrap(chunk.getBytes()));
            if (stream.isFull()) {
                response.pause();
            }
        });
        response.end().andThen(_ -> streams.remove(exchange)).onComplete(_ -> stream.end(), _ -> stream.abort());
    }

    /** Aborts all watches, so that no client mistakes one for complete, and rejects new ones. */
    Future<Void> close() {
        List.copyOf(streams.values()).forEach(Runnable::run);
        return streaming.close();
    }
}
