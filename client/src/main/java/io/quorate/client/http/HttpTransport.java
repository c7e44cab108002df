package io.quorate.client.http;

import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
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
            response = http.sendAsync(request(address, request.framed()), bodyHandler);
            inFlight.add(this);
            if (closed) {
                response.cancel(true);
            }
        }

        T result(long timeoutMillis) throws InterruptedException, TimeoutException, ExecutionException {
            return response.get(timeoutMillis, TimeUnit.MILLISECONDS).body();
        }

        /** Returns the response if it arrived while the exchange was being closed. */
        Optional<T> late() {
            return response.isCompletedExceptionally()
                    ? Optional.empty()
                    : Optional.of(response.join().body());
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
        try (Exchange<WireReply> exchange =
                new Exchange<>(address, request, head -> new BoundedBody(head, maxBodyBytes))) {
            return exchange.result(timeoutMillis);
        } catch (UnknownHostException | TimeoutException | ExecutionException | CancellationException failed) {
            return failure(address, timeoutMillis, failed);
        }
    }

    @Override
    public OpenResult open(Address address, WireRequest request, long timeoutMillis, int maxBodyBytes, int maxLineBytes)
            throws InterruptedException {
        BodyHandler<OpenResult> bodyHandler = head -> head.statusCode() == OK
                ? new StreamedLines(maxLineBytes)
                : BodySubscribers.mapping(new BoundedBody(head, maxBodyBytes), OpenResult.Failed::new);
        Exchange<OpenResult> exchange;
        try {
            exchange = new Exchange<>(address, request, bodyHandler);
        } catch (UnknownHostException unknown) {
            return new OpenResult.Failed(failure(address, timeoutMillis, unknown));
        }
        boolean responded = false;
        try {
            OpenResult result = exchange.result(timeoutMillis);
            responded = true;
            return result;
        } catch (TimeoutException | ExecutionException | CancellationException failed) {
            return new OpenResult.Failed(failure(address, timeoutMillis, failed));
        } finally {
            exchange.close();
            // A response that arrived after the caller stopped waiting still holds its connection.
            if (!responded && exchange.late().orElse(null) instanceof OpenResult.Lines late) {
                late.lines().close();
            }
        }
    }

    private HttpRequest request(Address address, WireRequest request) throws UnknownHostException {
        BodyPublisher body = request.body()
                .map(bytes -> BodyPublishers.ofByteArray(bytes.toArray()))
                .orElseGet(BodyPublishers::noBody);
        HttpRequest.Builder builder = security.request(security.resolve(address.toString()), request.target())
                .method(request.method(), body);
        builder.header("User-Agent", "quorate-java");
        // A result has no place for a hint at another database, which would cost the worker a read.
        builder.header(Header.PREFER, "no-hint");
        request.headers().forEach(builder::setHeader);
        return builder.expectContinue(request.body()
                        .filter(bytes -> bytes.length() > EXPECT_CONTINUE_BYTES)
                        .isPresent())
                .build();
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
