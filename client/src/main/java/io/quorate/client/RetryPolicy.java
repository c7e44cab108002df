package io.quorate.client;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether and when a failed attempt is retried. It is consulted only if a retry is safe and may succeed, and it
 * can also log or count retries. It is called concurrently, on the threads that run the calls.
 */
@FunctionalInterface
public interface RetryPolicy {
    /**
     * Returns the pause before the next attempt, or empty to end the call.
     *
     * @param failures the failed attempts of this call, from 1; failing to connect to every worker counts as one
     * @param why the error of the last attempt
     */
    Optional<Duration> delay(int failures, Refusal why);
}
