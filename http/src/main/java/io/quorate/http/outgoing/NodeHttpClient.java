package io.quorate.http.outgoing;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.DecoderException;
import io.quorate.api.Bytes;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.scan.FanOut;
import io.quorate.http.exchange.LongUrls;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.platform.net.HttpAddress;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The HTTP client for requests between nodes. Each request completes exactly once. Confined to one event loop. */
public final class NodeHttpClient {
    /** Marks a request as already forwarded, so that the receiving controller does not forward it again. */
    public static final String FORWARDED = "Quorate-Forwarded";

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    private static final int CONNECTIONS_PER_NODE = 16;
    private static final int MAX_WAITING = 256;
    private static final int KEEP_ALIVE_SECONDS = 30;
    private static final int CLEANER_PERIOD_MILLIS = 5_000;

    private final Vertx vertx;
    private final Dialer dialer;
    private final HttpClient client;
    private final long maxResponseBytes;
    private boolean closed;

    public NodeHttpClient(Vertx vertx, Dialer dialer, long connectTimeoutMillis, long maxResponseBytes) {
        this(vertx, dialer, connectTimeoutMillis, maxResponseBytes, CONNECTIONS_PER_NODE);
    }

    /** @param connections the limit for each node */
    public NodeHttpClient(
            Vertx vertx, Dialer dialer, long connectTimeoutMillis, long maxResponseBytes, int connections) {
        this.vertx = vertx;
        this.dialer = dialer;
        this.maxResponseBytes = maxResponseBytes;
        this.client = vertx.httpClientBuilder()
                .with(new HttpClientOptions()
                        .setConnectTimeout((int) connectTimeoutMillis)
                        .setKeepAliveTimeout(KEEP_ALIVE_SECONDS)
                        .setHttp2ClearTextUpgrade(false))
                .with(new PoolOptions()
                        .setHttp1MaxSize(connections)
                        .setMaxWaitQueueSize(MAX_WAITING)
                        .setCleanerPeriod(CLEANER_PERIOD_MILLIS))
                // Errors of connections are not logged, because each request reports its own failure.
                .withConnectHandler(connection -> connection.exceptionHandler(_ -> {}))
                .build();
    }

    /**
     * @param address {@code http://host:port}, or https if TLS is required
     * @param target the encoded path and query
     */
    public record Request(
            String method, String address, String target, Map<String, String> headers, Bytes body, long timeoutMillis) {
        public static Request get(String address, String target, Map<String, String> headers, long timeoutMillis) {
            return new Request("GET", address, target, headers, Bytes.EMPTY, timeoutMillis);
        }

        /** Returns the same request in the form of {@link LongUrls}. */
        private Request withTargetInBody() {
            Map<String, String> all = new TreeMap<>(headers);
            all.put(KvHeaders.METHOD, method);
            Bytes both = BytePacker.join(List.of(Bytes.utf8(target + "\n"), body));
            return new Request("POST", address, LongUrls.PATH, all, both, timeoutMillis);
        }
    }

    public sealed interface Result {
        /** Returns the JSON body, whatever the status; empty if there is no response, or if it is invalid. */
        default <T> Optional<T> parse(Class<T> type) {
            try {
                return this instanceof Response response
                        ? Optional.ofNullable(MAPPER.readValue(response.body().toArray(), type))
                        : Optional.empty();
            } catch (JacksonException invalid) {
                return Optional.empty();
            }
        }

        /** Like {@link #parse}, but empty unless the status is 200. */
        default <T> Optional<T> read(Class<T> type) {
            return this instanceof Response response && response.status() == 200 ? parse(type) : Optional.empty();
        }

        record Response(int status, MultiMap headers, Bytes body) implements Result {
            /** Returns the problem's detail as a suffix for the status, or an empty string if there is none. */
            public String detail() {
                String text = parse(JsonNode.class)
                        .map(json -> json.path("detail").asString(""))
                        .orElse("");
                return text.isEmpty() ? "" : ", " + ProblemException.abbreviate(text);
            }
        }

        /** There is no response. */
        sealed interface Failure extends Result {
            String detail();
        }

        /** The request was not sent, so it had no effect. */
        record NotSent(String detail) implements Failure {}

        /** The request was sent, but no response arrived. */
        record Lost(String detail) implements Failure {}
    }

    public void send(Request request, Consumer<Result> callback) {
        open(request, head -> readFully(head, callback), callback);
    }

    /** Like {@link #send}, but passes on a response with status 200 as soon as its headers arrive. The timeout ends there. */
    public void stream(Request request, Consumer<HttpClientResponse> onStream, Consumer<Result> otherwise) {
        open(
                request,
                head -> {
                    if (head.statusCode() == 200) {
                        onStream.accept(head);
                    } else {
                        readFully(head, otherwise);
                    }
                },
                otherwise);
    }

    /** Sends requests concurrently, and calls back with those results that the parser accepts, under the names of their requests. */
    public <T> void sendAll(
            Map<String, Request> requests, Function<Result, Optional<T>> parser, Consumer<Map<String, T>> callback) {
        Map<String, T> results = new TreeMap<>();
        BiConsumer<Map.Entry<String, Request>, Runnable> send = (each, done) -> send(each.getValue(), result -> {
            parser.apply(result).ifPresent(parsed -> results.put(each.getKey(), parsed));
            done.run();
        });
        FanOut.run(requests.entrySet().stream(), requests.size(), send, () -> callback.accept(results));
    }

    private void open(Request given, Consumer<HttpClientResponse> onHead, Consumer<Result> onFailure) {
        Request request = given.target().length() > LongUrls.MAX_PLAIN_CHARS ? given.withTargetInBody() : given;
        Optional<HttpAddress> address = HttpAddress.parse(request.address());
        if (closed || address.isEmpty()) {
            onFailure.accept(new Result.NotSent(
                    closed ? "this node is shutting down" : "'" + request.address() + "' is not an HTTP address"));
            return;
        }
        RequestOptions options = options(request, address.get());
        dialer.request(vertx.getOrCreateContext(), client, request.address(), options, request.timeoutMillis())
                .onComplete(
                        sending -> (request.body().isEmpty()
                                        ? sending.send()
                                        : sending.send(
                                                Buffer.buffer(request.body().toArray())))
                                .onComplete(onHead::accept, cause -> onFailure.accept(new Result.Lost(reason(cause)))),
                        cause -> onFailure.accept(new Result.NotSent(reason(cause))));
    }

    /** A response whose body exceeds the limit is lost. */
    private void readFully(HttpClientResponse response, Consumer<Result> callback) {
        Buffer body = Buffer.buffer();
        response.handler(chunk -> {
            if (body.length() + chunk.length() > maxResponseBytes) {
                response.request().reset();
            } else {
                body.appendBuffer(chunk);
            }
        });
        response.end()
                .onComplete(
                        _ -> callback.accept(new Result.Response(
                                response.statusCode(), response.headers(), Bytes.wrap(body.getBytes()))),
                        cause -> callback.accept(new Result.Lost(reason(cause))));
    }

    /** Closes the connections. Later requests are not sent. */
    public Future<Void> close() {
        closed = true;
        return client.close();
    }

    private static RequestOptions options(Request request, HttpAddress address) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.valueOf(request.method()))
                .setHost(address.host())
                .setPort(address.port())
                .setURI(request.target())
                .setTimeout(request.timeoutMillis());
        request.headers().forEach(options::putHeader);
        return options;
    }

    /** Describes a failure as a lowercase phrase for use in other messages. */
    static String reason(Throwable cause) {
        return switch (cause) {
            case ConnectTimeoutException _, TimeoutException _ -> "timeout";
            case ConnectException _ -> "connection refused";
            case UnknownHostException _ -> "the host name cannot be resolved";
            case NoRouteToHostException _ -> "no route to host";
            case DecoderException refused
            when refused.getCause() instanceof SSLException ->
                "the peer rejected this node's certificate; see its log for the reason";
            case SSLException explained -> String.valueOf(explained.getMessage());
            case HttpClosedException _, IOException _ -> "connection lost";
            default -> ProblemException.abbreviate(String.valueOf(cause.getMessage()));
        };
    }
}
