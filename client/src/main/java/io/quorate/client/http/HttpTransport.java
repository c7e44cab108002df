package io.quorate.client.http;

import io.quorate.api.Bytes;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;

/** HTTP/1.1 over pooled connections, one per request in flight. Redirects are not followed. */
public final class HttpTransport implements Transport, StreamTransport {
    /**
     * Larger bodies use {@code Expect: 100-continue}, because a rejection that arrives during the upload can be lost.
     */
    private static final int EXPECT_CONTINUE_BYTES = 64 << 10;

    private static final int OK = 200;

    private final HttpClient http;
    private final ConnectionSecurity security;
    private final Set<Exchange<?>> inFlight = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** @param executor reads the responses */
    public HttpTransport(Duration connectTimeout, Executor executor, ConnectionSecurity security) {
        this.security = security;
        this.http = security.client()
                .connectTimeout(connectTimeout)
                .executor(executor)
                .build();
    }

    /** A request in flight. Closing the transport cancels it. */
    private final class Exchange<T> implements AutoCloseable {
        private final CompletableFuture<HttpResponse<T>> response;

        Exchange(Address address, WireRequest request, BodyHandler<T> bodyHandler) throws UnknownHostException {
            response = http.sendAsync(request(address, request), bodyHandler);
            inFlight.add(this);
            if (closed) {
                response.cancel(true);
            }
        }

        HttpResponse<T> response(long timeoutMillis) throws InterruptedException, TimeoutException, ExecutionException {
            return response.get(timeoutMillis, TimeUnit.MILLISECONDS);
        }

        /** Returns the response if it arrived while the exchange was being closed. */
        Optional<HttpResponse<T>> late() {
            return response.isCompletedExceptionally() ? Optional.empty() : Optional.of(response.join());
        }

        @Override
        public void close() {
            inFlight.remove(this);
            response.cancel(true);
        }
    }

    @Override
    public WireReply send(Address address, WireRequest request, long timeoutMillis, int maxBodyBytes)
            throws InterruptedException {
        try (Exchange<Optional<Bytes>> exchange =
                new Exchange<>(address, request, info -> new BoundedBody(maxBodyBytes))) {
            HttpResponse<Optional<Bytes>> response = exchange.response(timeoutMillis);
            return reply(response, response.body(), maxBodyBytes);
        } catch (UnknownHostException | TimeoutException | ExecutionException | CancellationException failed) {
            return failure(address, timeoutMillis, failed);
        }
    }

    /** A response body: streamed for status 200, and complete otherwise. */
    private record Body(Optional<StreamedBody> streamed, Optional<Bytes> complete) {}

    @Override
    public OpenResult open(Address address, WireRequest request, long timeoutMillis, int maxBodyBytes, int maxLineBytes)
            throws InterruptedException {
        Exchange<Body> exchange;
        try {
            exchange = new Exchange<>(address, request, info -> body(info.statusCode(), maxBodyBytes));
        } catch (UnknownHostException unknown) {
            return new OpenResult.Failed(failure(address, timeoutMillis, unknown));
        }
        boolean responded = false;
        try {
            HttpResponse<Body> response = exchange.response(timeoutMillis);
            responded = true;
            Body body = response.body();
            return body.streamed()
                    .<OpenResult>map(streamed -> new OpenResult.Lines(new StreamedLines(streamed, maxLineBytes)))
                    .orElseGet(() -> new OpenResult.Failed(reply(response, body.complete(), maxBodyBytes)));
        } catch (TimeoutException | ExecutionException | CancellationException failed) {
            return new OpenResult.Failed(failure(address, timeoutMillis, failed));
        } finally {
            exchange.close();
            if (!responded) {
                discardLateResponse(exchange);
            }
        }
    }

    private static BodySubscriber<Body> body(int status, int maxBodyBytes) {
        return status == OK
                ? BodySubscribers.mapping(
                        new StreamedBody(), streamed -> new Body(Optional.of(streamed), Optional.empty()))
                : BodySubscribers.mapping(
                        new BoundedBody(maxBodyBytes), complete -> new Body(Optional.empty(), complete));
    }

    /** Frees the connection of a response that arrived after the caller stopped waiting. */
    private static void discardLateResponse(Exchange<Body> exchange) {
        exchange.late().flatMap(response -> response.body().streamed()).ifPresent(StreamedBody::close);
    }

    private HttpRequest request(Address address, WireRequest request) throws UnknownHostException {
        BodyPublisher body = request.body()
                .map(bytes -> BodyPublishers.ofByteArray(bytes.toArray()))
                .orElseGet(BodyPublishers::noBody);
        HttpRequest.Builder builder = security.request(security.resolve(address.toString()), request.target())
                .method(request.method(), body);
        builder.header("User-Agent", "quorate-java");
        request.headers().forEach(builder::header);
        return builder.expectContinue(request.body()
                        .filter(bytes -> bytes.length() > EXPECT_CONTINUE_BYTES)
                        .isPresent())
                .build();
    }

    private static WireReply reply(HttpResponse<?> response, Optional<Bytes> body, int maxBodyBytes) {
        return body.<WireReply>map(
                        bytes -> new WireReply.Response(response.statusCode(), response.headers()::firstValue, bytes))
                .orElseGet(() -> new WireReply.TooLarge(maxBodyBytes));
    }

    private WireReply failure(Address address, long timeoutMillis, Exception failed) {
        if (failed instanceof TimeoutException) {
            return new WireReply.Lost(address + " did not respond within " + timeoutMillis + " ms");
        }
        if (failed instanceof UnknownHostException) {
            return new WireReply.NotSent(address + ": the host name cannot be resolved");
        }
        Throwable cause = failed.getCause();
        if (cause instanceof SSLHandshakeException untrusted) {
            return new WireReply.NotSent(address + ": " + CaCertificates.reason(untrusted));
        }
        String detail = address + ": "
                + Optional.ofNullable(cause).map(Throwable::getMessage).orElse("no connection");
        if (cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException) {
            return new WireReply.NotSent(detail);
        }
        return new WireReply.Lost(closed ? "the client was closed before " + address + " responded" : detail);
    }

    @Override
    public void close() {
        closed = true;
        inFlight.forEach(Exchange::close);
        JdkFeatures.shutDown(http);
    }
}
