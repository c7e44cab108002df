package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.client.http.Header;
import io.quorate.client.http.Transport;
import io.quorate.client.http.WireReply;
import io.quorate.client.routing.KnownWorker;
import io.quorate.client.routing.Rotation;
import io.quorate.client.routing.Router;
import io.quorate.client.routing.Router.Candidates;
import io.quorate.client.timing.Backoff;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends the request of a call until there is a result: to the best candidate first, to the next ones when one fails, with
 * pauses, until the deadline. What any replica may answer goes to all of them in turn. Blocks the calling thread;
 * thread-safe.
 */
final class RetryLoop {
    private final Router router;
    private final Transport transport;
    private final CallTiming timing;
    private final ClientSettings settings;
    private final AtomicInteger roundRobin = new AtomicInteger();
    private volatile boolean everReached;

    RetryLoop(Router router, Transport transport, CallTiming timing, ClientSettings settings) {
        this.router = router;
        this.transport = transport;
        this.timing = timing;
        this.settings = settings;
    }

    /** The result; an interrupt ends the attempts and stays set. */
    <T> T run(Bytes key, Retryable<T> call, Deadline deadline) {
        try {
            return attempt(key, call, deadline);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return call.finalResult();
        }
    }

    private <T> T attempt(Bytes key, Retryable<T> call, Deadline deadline) throws InterruptedException {
        Rotation rotation = new Rotation();
        int offset = call.isForAnyReplica() ? roundRobin.getAndIncrement() : 0;
        for (int attempt = 1; attempt <= settings.maxAttempts() && canAttempt(deadline); attempt++) {
            List<KnownWorker> workers = List.of();
            boolean mayRecover = everReached;
            WireReply reply;
            Candidates candidates = router.candidates(key, deadline);
            if (candidates instanceof Candidates.None none) {
                reply = new WireReply.NotSent(none.detail());
                mayRecover |= none.mayRecover();
            } else {
                workers = ((Candidates.Known) candidates)
                        .rotated(offset, call.isForAnyReplica() ? settings.region() : "");
                reply = send(rotation.next(workers), call, deadline);
            }
            Optional<T> result = call.onReply(reply);
            if (result.isPresent()) {
                return result.get();
            }
            boolean retry = reply instanceof WireReply.NotSent
                    ? !rotation.isRoundComplete(workers) || (mayRecover && pause(attempt, reply, deadline))
                    : pause(attempt, reply, deadline);
            if (!retry) {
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

    private WireReply send(KnownWorker worker, Retryable<?> call, Deadline deadline) throws InterruptedException {
        long remainingMillis = Math.max(1, deadline.remainingMillis(timing.nanoTime()));
        long timeoutMillis = call.isLongRunning()
                ? remainingMillis
                : Math.min(settings.attemptTimeout().toMillis(), remainingMillis);
        WireReply reply;
        try {
            int maxBodyBytes = call.maxBodyBytes(settings.maxResponseBytes());
            reply = transport.send(worker.address(), call.request(), timeoutMillis, maxBodyBytes);
        } catch (InterruptedException e) {
            call.onReply(new WireReply.Lost("the thread that waited for the answer was interrupted"));
            throw e;
        }
        everReached |= !(reply instanceof WireReply.NotSent);
        if (indicatesStaleMap(worker, call, reply)) {
            router.invalidate();
        }
        return reply;
    }

    /** Whether the worker is gone, does not answer or does not lead, or another one answered in its place. */
    private static boolean indicatesStaleMap(KnownWorker worker, Retryable<?> call, WireReply reply) {
        if (reply instanceof WireReply.Response response) {
            return response.status() >= 500
                    || response.status() == Problem.MISDIRECTED.httpStatus()
                    || (!call.isForAnyReplica() && isServedByAnother(worker, response));
        }
        return !(reply instanceof WireReply.TooLarge);
    }

    private static boolean isServedByAnother(KnownWorker worker, WireReply.Response response) {
        return response.headers()
                .first(Header.SERVED_BY)
                .filter(server -> worker.id().filter(server::equals).isEmpty())
                .isPresent();
    }

    /** Waits before the next attempt; false when the next one would come too late or the client is closed. */
    private boolean pause(int attempt, WireReply reply, Deadline deadline) throws InterruptedException {
        long pauseMillis = Backoff.CALLS.pauseMillis(attempt, Backoff.retryAfterMillis(reply), timing.random());
        return pauseMillis + Backoff.MIN_ATTEMPT_MILLIS <= deadline.remainingMillis(timing.nanoTime())
                && timing.pause(pauseMillis);
    }
}
