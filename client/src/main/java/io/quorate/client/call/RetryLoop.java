package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.client.http.Header;
import io.quorate.client.http.Transport;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.BatchRequests;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.client.protocol.Target;
import io.quorate.client.routing.KnownWorker;
import io.quorate.client.routing.Rotation;
import io.quorate.client.routing.RouteTable;
import io.quorate.client.routing.Router;
import io.quorate.client.timing.Backoff;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends a call's request until the call has a result or the deadline expires. The first attempt goes to the best
 * candidate, normally the leader, and retries go to the other candidates with backoff. Reads that any replica may serve
 * are spread round-robin. Until some node has been reached, a call fails after one round instead of waiting for its
 * deadline. Blocks the calling thread; thread-safe.
 */
final class RetryLoop {
    private final Router router;
    private final Transport transport;
    private final CallTiming timing;
    private final ClientSettings settings;
    private final AtomicInteger roundRobin = new AtomicInteger();
    private final AtomicBoolean everReached = new AtomicBoolean();

    RetryLoop(Router router, Transport transport, CallTiming timing, ClientSettings settings) {
        this.router = router;
        this.transport = transport;
        this.timing = timing;
        this.settings = settings;
    }

    /** Returns the result. An interrupt stops the retries, and the interrupt status stays set. */
    <T> T run(Target key, Retryable<T> call, Deadline deadline) {
        try {
            return attempt(key, call, deadline);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return call.finalResult();
        }
    }

    private <T> T attempt(Target key, Retryable<T> call, Deadline initial) throws InterruptedException {
        Deadline deadline = initial;
        Rotation rotation = new Rotation();
        int offset = call.isForAnyReplica() ? roundRobin.getAndIncrement() : 0;
        int failures = 0;
        for (int attempt = 1; attempt <= settings.maxAttempts() && canAttempt(deadline); attempt++) {
            List<KnownWorker> workers = List.of();
            boolean mayRecover = everReached.get();
            WireReply reply;
            Router.Routes routes = router.routes(deadline);
            if (routes instanceof Router.Unavailable none) {
                reply = new WireReply.NotSent(none.detail());
                mayRecover |= none.mayRecover();
            } else {
                workers =
                        ((RouteTable) routes).candidates(key, offset, call.isForAnyReplica() ? settings.region() : "");
                WireRequest request = call.request();
                if (isLarge(request)) {
                    deadline = Deadline.in(settings.largeValueExtension(), initial.atNanos());
                }
                KnownWorker worker = rotation.next(workers);
                reply = rotation.judged(send(worker, call, request, deadline), worker, workers);
            }
            Optional<T> result = call.onReply(reply);
            if (result.isPresent()) {
                return result.get();
            }
            boolean notSent = reply instanceof WireReply.NotSent;
            if (notSent ? !rotation.isRoundComplete(workers) : call.retriesImmediately(reply)) {
                continue;
            }
            Optional<Duration> delay = delay(attempt, ++failures, reply, mayRecover || !notSent);
            if (delay.isEmpty() || !pause(delay.get().toMillis(), deadline)) {
                break;
            }
        }
        return call.finalResult();
    }

    private boolean canAttempt(Deadline deadline) {
        return !timing.isClosed()
                && !Thread.currentThread().isInterrupted()
                && deadline.remainingMillis(timing.nanoTime()) > 0;
    }

    private static boolean isLarge(WireRequest request) {
        return request.body().orElse(Bytes.EMPTY).length() > BatchRequests.MAX_BODY_BYTES;
    }

    private WireReply send(KnownWorker worker, Retryable<?> call, WireRequest request, Deadline deadline)
            throws InterruptedException {
        long remainingMillis = Math.max(1, deadline.remainingMillis(timing.nanoTime()));
        // A large value would be just as slow on another worker.
        long timeoutMillis = call.isLongRunning() || isLarge(request)
                ? remainingMillis
                : Math.min(settings.attemptTimeout().toMillis(), remainingMillis);
        WireReply reply;
        try {
            int maxBodyBytes = BatchRequests.isBatch(request)
                    ? Math.max(settings.maxResponseBytes(), BatchRequests.MAX_RESPONSE_BYTES)
                    : call.maxBodyBytes(settings.maxResponseBytes());
            reply = transport.send(worker.address(), withLimit(request), timeoutMillis, maxBodyBytes);
        } catch (InterruptedException e) {
            call.onReply(new WireReply.Lost("the thread was interrupted while waiting for the response"));
            throw e;
        }
        if (!(reply instanceof WireReply.NotSent)) {
            everReached.set(true);
        }
        if (indicatesStaleMap(worker, call, reply)) {
            router.invalidate();
        }
        return reply;
    }

    /** Spares the worker from loading a chunked string that this client would not read. */
    private WireRequest withLimit(WireRequest request) {
        int maxBytes = Math.max(settings.maxResponseBytes(), Limits.MAX_LARGE_VALUE_BYTES);
        return request.method().equals("GET")
                ? request.withHeader(Header.MAX_BYTES, Integer.toString(maxBytes))
                : request;
    }

    /** Whether the worker is unreachable, failed, or is not the leader. */
    private static boolean indicatesStaleMap(KnownWorker worker, Retryable<?> call, WireReply reply) {
        if (reply instanceof WireReply.Response response) {
            return response.status() >= 500
                    || response.status() == Problem.MISDIRECTED.httpStatus()
                    || (!call.isForAnyReplica() && isServedByAnother(worker, response));
        }
        return !(reply instanceof WireReply.TooLarge);
    }

    private static boolean isServedByAnother(KnownWorker worker, WireReply.Response response) {
        return response.header(Header.SERVED_BY)
                .filter(server -> worker.id().filter(server::equals).isEmpty())
                .isPresent();
    }

    /** Returns the pause before the next attempt, or empty to give up. */
    private Optional<Duration> delay(int attempt, int failures, WireReply reply, boolean mayRecover) {
        if (settings.retryPolicy().isPresent()) {
            return settings.retryPolicy().get().delay(failures, ProblemBody.refusalOf(reply));
        }
        long millis = Backoff.CALLS.pauseMillis(attempt, Backoff.retryAfterMillis(reply), timing.random());
        return mayRecover ? Optional.of(Duration.ofMillis(millis)) : Optional.empty();
    }

    /** Returns false if there is no time for another attempt, or the client is closed. */
    private boolean pause(long pauseMillis, Deadline deadline) throws InterruptedException {
        return pauseMillis + Backoff.MIN_ATTEMPT_MILLIS <= deadline.remainingMillis(timing.nanoTime())
                && timing.pause(pauseMillis);
    }
}
