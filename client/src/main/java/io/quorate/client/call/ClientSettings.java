package io.quorate.client.call;

import io.quorate.client.RetryPolicy;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a client, as documented in {@code QuorateClientBuilder}.
 *
 * @param largeValueExtension added to the deadline of a call that sends a large value
 * @param region empty if it is not set
 */
public record ClientSettings(
        Duration deadline,
        Duration largeValueExtension,
        Duration attemptTimeout,

        int maxInFlight,
        int maxAttempts,
        int maxResponseBytes,

        String region,
        Optional<RetryPolicy> retryPolicy) {}
