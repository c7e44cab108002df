package io.quorate.client.call;

import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.Target;
import io.quorate.client.timing.Deadline;
import java.util.Optional;

/**
 * The state machine of a call that is retried: it consumes the reply to each attempt, and decides when the call has a
 * result.
 *
 * <p>It performs no I/O and never waits. Not thread-safe.
 */
interface Retryable<T> extends ClientCall<T> {
    /** Returns the request for the next attempt. */
    WireRequest request();

    /** Handles the reply to an attempt. Returns the result, or empty if another attempt is needed. */
    Optional<T> onReply(WireReply reply);

    /** Returns the result when there are no more attempts. */
    T finalResult();

    @Override
    default T run(CallRunner runner, Target key, Deadline deadline) {
        return runner.retryLoop.run(key, this, deadline);
    }

    /**
     * Returns the size limit of the response body, unless the request is a batch.
     *
     * @param maxResponseBytes the limit for a single-key read or write
     */
    default int maxBodyBytes(int maxResponseBytes) {
        return maxResponseBytes;
    }

    /** Whether this reply changed the request, so that a backoff would serve no purpose. */
    default boolean retriesImmediately(WireReply reply) {
        return false;
    }

    /** Whether one attempt may use all of the remaining time. */
    default boolean isLongRunning() {
        return false;
    }

    /** Whether any replica can serve the call. */
    default boolean isForAnyReplica() {
        return false;
    }
}
