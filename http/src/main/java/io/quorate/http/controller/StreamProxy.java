package io.quorate.http.controller;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.ResponseStream;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import io.quorate.http.outgoing.Dialer;
import io.quorate.http.outgoing.NodeHttpClient;
import io.quorate.platform.net.HttpAddress;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.PoolOptions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Proxies streaming responses, such as watches, from other nodes to clients. It applies backpressure, and closes the
 * stream when either side disconnects. Confined to one event loop.
 */
public final class StreamProxy {
    /** The maximum number of concurrent streams. Each has its own connection, and one buffer if its client is slow. */
    public static final int MAX_STREAMS = 64;

    /** The size limit for a non-streaming (error) response. */
    private static final int MAX_PROBLEM_BYTES = 64 << 10;

    private final Vertx vertx;
    private final Context context;
    private final Dialer dialer;
    private final HttpClient client;
    private final Set<Stream> streams = new LinkedHashSet<>();
    private boolean closed;

    StreamProxy(Vertx vertx, Context context, Dialer dialer, long connectTimeoutMillis) {
        this.vertx = vertx;
        this.dialer = dialer;
        this.context = context;
        this.client = vertx.httpClientBuilder()
                .with(new HttpClientOptions()
                        .setConnectTimeout((int) connectTimeoutMillis)
                        .setKeepAlive(false)
                        .setHttp2ClearTextUpgrade(false))
                .with(new PoolOptions().setHttp1MaxSize(MAX_STREAMS).setMaxWaitQueueSize(MAX_STREAMS))
                .withConnectHandler(NodeHttpClient::onConnect)
                .build();
    }

    /** Rejects the request if no more streams can be opened. */
    void admit() {
        if (closed) {
            throw ProblemException.of(Problem.NOT_READY, "This controller is shutting down.");
        }
        if (streams.size() >= MAX_STREAMS) {
            throw ProblemException.of(
                    Problem.OVERLOADED,
                    "This controller is at its limit of " + MAX_STREAMS + " proxied watches. Use /watch on a worker.");
        }
    }

    /**
     * Sends a request to another node and streams its response to the client.
     *
     * @param request its timeout applies to the response headers only
     * @param fallback called at most once, with the result if it is not a stream
     */
    void forward(Exchange exchange, NodeHttpClient.Request request, Consumer<NodeHttpClient.Result> fallback) {
        Optional<HttpAddress> address = HttpAddress.parse(request.address());
        if (address.isEmpty()) {
            fallback.accept(NodeHttpClient.noAddress(request));
        } else {
            new Stream(exchange, request, fallback).start(address.get());
        }
    }

    /** Aborts all streams and rejects new ones. */
    Future<Void> close() {
        Promise<Void> done = Promise.promise();
        context.runOnContext(_ -> {
            closed = true;
            List.copyOf(streams).forEach(Stream::abort);
            client.close().onComplete(done);
        });
        return done.future();
    }

    private final class Stream {
        private final Exchange exchange;
        private final NodeHttpClient.Request request;
        private final Consumer<NodeHttpClient.Result> fallback;
        private @Nullable HttpClientRequest upstreamRequest;
        private @Nullable ResponseStream downstream;
        private long headTimer = -1;

        Stream(Exchange exchange, NodeHttpClient.Request request, Consumer<NodeHttpClient.Result> fallback) {
            this.exchange = exchange;
            this.request = request;
            this.fallback = fallback;
        }

        void start(HttpAddress address) {
            streams.add(this);
            dialer.request(
                            context,
                            client,
                            request.address(),
                            NodeHttpClient.options(request, address),
                            request.timeoutMillis())
                    .onComplete(connected -> {
                        if (connected.failed()) {
                            fallBack(new NodeHttpClient.Result.NotSent(NodeHttpClient.reason(connected.cause())));
                        } else if (streams.contains(this)) {
                            send(connected.result());
                        } else {
                            connected.result().reset();
                        }
                    });
        }

        private void send(HttpClientRequest sending) {
            upstreamRequest = sending;
            headTimer = vertx.setTimer(request.timeoutMillis(), _ -> {
                fallBack(new NodeHttpClient.Result.Lost("timeout"));
                sending.reset();
            });
            sending.send().onComplete(this::onResponse, this::onLost);
        }

        private void onResponse(HttpClientResponse response) {
            if (response.statusCode() == 200) {
                exchange.guarded(this::onHeaders).accept(response);
            } else {
                NodeHttpClient.readFully(response, MAX_PROBLEM_BYTES).onComplete(this::fallBack, this::onLost);
            }
        }

        private void onLost(Throwable cause) {
            fallBack(new NodeHttpClient.Result.Lost(NodeHttpClient.reason(cause)));
        }

        private void onHeaders(HttpClientResponse response) {
            try {
                pipe(response);
            } catch (RuntimeException failure) {
                stop();
                throw failure;
            }
        }

        private void pipe(HttpClientResponse response) {
            vertx.cancelTimer(headTimer);
            if (!exchange.isOpen()) {
                stop();
                return;
            }
            ProxyResponse.copyHeaders(exchange, response.headers());
            ResponseStream stream = exchange.stream(Optional.ofNullable(response.getHeader(HttpHeaders.CONTENT_TYPE))
                    .orElse(MediaTypes.OCTET_STREAM));
            downstream = stream;
            stream.onClose(this::stop);
            stream.onDrain(response::resume);
            response.handler(chunk -> write(stream, response, chunk));
            response.end().onComplete(ended -> {
                if (ended.failed()) {
                    abort();
                } else if (finish()) {
                    stream.end();
                }
            });
        }

        private static void write(ResponseStream stream, HttpClientResponse response, Buffer chunk) {
            stream.write(Bytes.wrap(chunk.getBytes()));
            if (stream.isFull()) {
                response.pause();
            }
        }

        private void fallBack(NodeHttpClient.Result response) {
            if (finish()) {
                fallback.accept(response);
            }
        }

        /** Cancels the upstream request, because the client has disconnected. */
        private void stop() {
            if (finish() && upstreamRequest != null) {
                upstreamRequest.reset();
            }
        }

        /** Aborts the response, so that the client does not mistake it for complete. */
        void abort() {
            if (downstream == null) {
                fallBack(new NodeHttpClient.Result.Lost("the request was aborted"));
                if (upstreamRequest != null) {
                    upstreamRequest.reset();
                }
            } else {
                stop();
                downstream.abort();
            }
        }

        /** Unregisters the stream. Returns false if it had already finished. */
        private boolean finish() {
            vertx.cancelTimer(headTimer);
            return streams.remove(this);
        }
    }
}
