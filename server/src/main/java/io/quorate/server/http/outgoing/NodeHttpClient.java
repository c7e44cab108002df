package io.quorate.server.http.outgoing;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.DecoderException;
import io.quorate.api.Bytes;
import io.quorate.server.http.exchange.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Asks other processes of the cluster over HTTP; used on one event loop, each request is answered exactly once. */
public final class NodeHttpClient {
    /** Tells a controller that the request was passed on once: what it does not know it does not ask another for. */
    public static final String FORWARDED = "Quorate-Forwarded";

    private static final JsonMapper MAPPER = new JsonMapper();
    private static final int CONNECTIONS_PER_NODE = 16;
    private static final int MAX_WAITING = 256;
    private static final int KEEP_ALIVE_SECONDS = 30;
    private static final int CLEANER_PERIOD_MILLIS = 5_000;

    private final Dialer dialer;
    private final HttpClient client;
    private final long maxResponseBytes;
    private boolean closed;

    public NodeHttpClient(Vertx vertx, Dialer dialer, long connectTimeoutMillis, long maxResponseBytes) {
        this.dialer = dialer;
        this.maxResponseBytes = maxResponseBytes;
        this.client = vertx.httpClientBuilder()
                .with(new HttpClientOptions()
                        .setConnectTimeout((int) connectTimeoutMillis)
                        .setKeepAliveTimeout(KEEP_ALIVE_SECONDS)
                        .setHttp2ClearTextUpgrade(false))
                .with(new PoolOptions()
                        .setHttp1MaxSize(CONNECTIONS_PER_NODE)
                        .setMaxWaitQueueSize(MAX_WAITING)
                        .setCleanerPeriod(CLEANER_PERIOD_MILLIS))
                .withConnectHandler(NodeHttpClient::opened)
                .build();
    }

    /** Each request tells what became of it: what happens to its connection is no error of this process. */
    public static void opened(HttpConnection connection) {
        connection.exceptionHandler(_ -> {});
    }

    /**
     * A request to another process.
     *
     * @param address of the process, {@code http://host:port}, or with https where it must not be plain
     * @param target path and query, encoded
     */
    public record Request(
            String method,
            String address,
            String target,
            Map<String, String> headers,
            Bytes body,
            long timeoutMillis) {}

    /** What came of a request. */
    public sealed interface Result {
        /** The process answered. */
        record Response(int status, MultiMap headers, Bytes body) implements Result {
            /** What a problem says of itself, in a form that follows the status; empty if there is nothing to read. */
            String detail() {
                try {
                    String text = MAPPER.readTree(body.toArray()).path("detail").asString("");
                    return text.isEmpty() ? "" : ", " + ProblemException.abbreviate(text);
                } catch (JacksonException unreadable) {
                    return "";
                }
            }
        }

        /** The request was not sent, so nothing was done. */
        record NotSent(String detail) implements Result {}

        /** The request was sent, and there is no answer. */
        record Lost(String detail) implements Result {}
    }

    public void send(Request request, Consumer<Result> callback) {
        Optional<HttpAddress> address = HttpAddress.parse(request.address());
        if (closed || address.isEmpty()) {
            callback.accept(closed ? new Result.NotSent("this process is stopping") : noAddress(request));
            return;
        }
        dialer.request(
                        client,
                        request.address(),
                        options(request, address.get()).setTimeout(request.timeoutMillis()))
                .onComplete(connected -> {
                    if (connected.succeeded()) {
                        transmit(connected.result(), request, callback);
                    } else {
                        callback.accept(new Result.NotSent(reason(connected.cause())));
                    }
                });
    }

    /** Closes the connections. Later requests are not sent. */
    public Future<Void> close() {
        closed = true;
        return client.close();
    }

    public static Result noAddress(Request request) {
        return new Result.NotSent("'" + request.address() + "' is no HTTP address");
    }

    /** The request in the form that the HTTP client takes, without its time-out. */
    public static RequestOptions options(Request request, HttpAddress address) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.valueOf(request.method()))
                .setHost(address.host())
                .setPort(address.port())
                .setURI(request.target());
        request.headers().forEach(options::putHeader);
        return options;
    }

    private void transmit(HttpClientRequest sending, Request request, Consumer<Result> callback) {
        Future<HttpClientResponse> response = request.body().isEmpty()
                ? sending.send()
                : sending.send(Buffer.buffer(request.body().toArray()));
        response.compose(head -> readFully(head, maxResponseBytes)).onComplete(received -> {
            if (received.succeeded()) {
                callback.accept(received.result());
            } else {
                callback.accept(new Result.Lost(reason(received.cause())));
            }
        });
    }

    /** Collects a whole answer; fails when its body is longer than this. */
    public static Future<Result> readFully(HttpClientResponse response, long maxBytes) {
        Buffer body = Buffer.buffer();
        response.handler(chunk -> {
            if (body.length() + chunk.length() > maxBytes) {
                response.request().reset();
            } else {
                body.appendBuffer(chunk);
            }
        });
        return response.end()
                .map(ended ->
                        new Result.Response(response.statusCode(), response.headers(), Bytes.wrap(body.getBytes())));
    }

    /** Why there is no answer, in words that fit into a sentence. */
    public static String reason(Throwable cause) {
        return switch (cause) {
            case ConnectTimeoutException _, TimeoutException _ -> "timeout";
            case ConnectException _ -> "nothing listens there";
            case DecoderException refused
            when refused.getCause() instanceof SSLException ->
                "it refuses the certificate of this process; its log says why";
            case SSLException explained -> String.valueOf(explained.getMessage());
            case HttpClosedException _, IOException _ -> "the connection was lost";
            default -> ProblemException.abbreviate(String.valueOf(cause.getMessage()));
        };
    }
}
