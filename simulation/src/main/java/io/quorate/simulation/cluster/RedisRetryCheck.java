package io.quorate.simulation.cluster;

import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks the two rules that stop a delayed attempt of a Redis request: a gateway that has retried answers only with the
 * reply to a retry, and that reply is logged. The attempt itself rarely arrives late enough to show a broken rule.
 */
final class RedisRetryCheck {
    private final Set<Long> retried = new HashSet<>();

    void forwarded(ForwardedRequest forwarded) {
        if (forwarded.request() instanceof ClientRequest.Redis(RedisBatch batch) && batch.isRetry()) {
            retried.add(forwarded.requestId());
        }
    }

    void answered(long requestId, ClientReply reply) {
        if (retried.remove(requestId)
                && reply instanceof ClientReply.Executed(RedisOutcome.Done done)
                && (!done.isRetry() || done.acks() == 0)) {
            throw new Violation(
                    Invariant.REPEATED_IS_DONE_ONCE,
                    "the retried Redis request %d ended with %s, so another attempt can still run"
                            .formatted(requestId, done));
        }
    }
}
