package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.client.Refusal;
import io.quorate.client.http.Transport;
import io.quorate.client.routing.Router;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Limits the calls in flight, and runs each on a thread that may block: the caller's, or one from the executor. */
public final class CallRunner implements AutoCloseable {
    static final String INTERRUPTED = "The thread was interrupted before the request was sent.";

    private final Router router;
    private final ClientCall.Context context;
    private final Transport transport;
    private final CallTiming timing;
    private final ClientSettings settings;
    private final Executor executor;
    private final Semaphore permits;

    /** @param executor runs each task on a thread that may block */
    public CallRunner(
            Router router, Transport transport, CallTiming timing, ClientSettings settings, Executor executor) {
        this(
                router,
                new RetryLoop(router, transport, timing, settings),
                transport,
                timing,
                settings,
                executor,
                new Semaphore(settings.maxInFlight()));
    }

    private CallRunner(
            Router router,
            RetryLoop retryLoop,
            Transport transport,
            CallTiming timing,
            ClientSettings settings,
            Executor executor,
            Semaphore permits) {
        this.context =
                new ClientCall.Context(retryLoop, new SessionWrites(retryLoop, router, timing, settings), router);
        this.router = router;
        this.transport = transport;
        this.timing = timing;
        this.settings = settings;
        this.executor = executor;
        this.permits = permits;
    }

    /** Returns a runner for the calls in a database, which shares the connections and the permits. */
    public CallRunner in(int database) {
        return new CallRunner(
                router.in(database), context.retryLoop().in(database), transport, timing, settings, executor, permits);
    }

    /** Runs the call on the calling thread, waiting for a permit until the deadline. */
    public <T> T call(RoutedCall<T> routed) {
        requireOpen();
        return run(routed);
    }

    /** Like {@link #call}, but returns a failed result if the client is closed. */
    <T> T run(RoutedCall<T> routed) {
        Deadline deadline = Deadline.in(settings.deadline(), timing.nanoTime());
        ClientCall<T> call = routed.call();
        if (routed.rejection().isPresent()) {
            return call.rejected(routed.rejection().get());
        }
        try {
            if (!permits.tryAcquire(deadline.remainingMillis(timing.nanoTime()), TimeUnit.MILLISECONDS)) {
                return call.rejected(overloaded());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return call.rejected(Refusal.unreached(INTERRUPTED));
        }
        try {
            return call.run(context, routed.route(), deadline);
        } finally {
            permits.release();
        }
    }

    /** Returns the partition of the key, or empty without a partition map. */
    OptionalInt partition(Bytes key) {
        try {
            return router.partition(key, Deadline.in(settings.deadline(), timing.nanoTime()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return OptionalInt.empty();
        }
    }

    /** Runs the call on another thread, or rejects it if no permit is available. */
    public <T> CompletableFuture<T> callAsync(RoutedCall<T> routed) {
        requireOpen();
        Deadline deadline = Deadline.in(settings.deadline(), timing.nanoTime());
        ClientCall<T> call = routed.call();
        if (routed.rejection().isPresent()) {
            return CompletableFuture.completedFuture(
                    call.rejected(routed.rejection().get()));
        }
        if (!permits.tryAcquire()) {
            return CompletableFuture.completedFuture(call.rejected(overloaded()));
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        executor.execute(() -> complete(result, routed, deadline));
        return result;
    }

    /** Releases the permit before completing the future, so that a callback can make the next call immediately. */
    private <T> void complete(CompletableFuture<T> result, RoutedCall<T> routed, Deadline deadline) {
        try {
            T value;
            try {
                value = routed.call().run(context, routed.route(), deadline);
            } finally {
                permits.release();
            }
            result.complete(value);
        } catch (RuntimeException | Error failure) {
            result.completeExceptionally(failure);
        }
    }

    /** Returns the executor on which subscribers are called. */
    public Executor executor() {
        return executor;
    }

    /** @throws IllegalStateException if the client is closed */
    public void requireOpen() {
        if (timing.isClosed()) {
            throw new IllegalStateException("this client is closed");
        }
    }

    private Refusal overloaded() {
        return Refusal.of(
                Problem.OVERLOADED,
                "This client has reached its limit of " + settings.maxInFlight() + " calls in flight.");
    }

    /** Aborts every call, whether it is waiting for a response, a retry or a permit. */
    @Override
    public void close() {
        timing.close();
        transport.close();
    }
}
