package io.quorate.client.call;

import io.quorate.api.Problem;
import io.quorate.client.Refusal;
import io.quorate.client.protocol.Target;
import io.quorate.client.timing.Deadline;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A call that is ready to run, on the caller's thread or on one from the executor.
 *
 * @param route the key whose replicas are tried first
 * @param rejection the validation error, if the call must not be sent
 */
public record RoutedCall<T>(CallRunner runner, Target route, ClientCall<T> call, Optional<Refusal> rejection) {
    /** Runs the call on the calling thread, waiting for a permit until the deadline. */
    public T run() {
        runner.requireOpen();
        return runEvenIfClosed();
    }

    /** Like {@link #run}, but returns a failed result if the client is closed. */
    T runEvenIfClosed() {
        Deadline deadline = runner.deadline();
        try {
            return rejection.isEmpty()
                            && runner.permits.tryAcquire(
                                    deadline.remainingMillis(runner.timing().nanoTime()), TimeUnit.MILLISECONDS)
                    ? runWithPermit(deadline)
                    : rejected();
        } catch (InterruptedException e) {
            return interrupted();
        }
    }

    /** Runs the call on another thread, or rejects it if no permit is available. */
    public CompletableFuture<T> async() {
        runner.requireOpen();
        Deadline deadline = runner.deadline();
        if (rejection.isPresent() || !runner.permits.tryAcquire()) {
            return CompletableFuture.completedFuture(rejected());
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        runner.executor().execute(() -> {
            try {
                result.complete(runWithPermit(deadline));
            } catch (RuntimeException | Error failure) {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    /** Releases the permit before a future completes, so that its callback can make the next call immediately. */
    private T runWithPermit(Deadline deadline) {
        try {
            return call.run(runner, route, deadline);
        } catch (InterruptedException e) {
            return interrupted();
        } finally {
            runner.permits.release();
        }
    }

    private T interrupted() {
        Thread.currentThread().interrupt();
        return call.rejected(CallRunner.INTERRUPTED);
    }

    private T rejected() {
        return call.rejected(rejection.orElseGet(() -> Refusal.of(
                Problem.OVERLOADED,
                "This client has reached its limit of " + runner.settings().maxInFlight() + " calls in flight.")));
    }
}
