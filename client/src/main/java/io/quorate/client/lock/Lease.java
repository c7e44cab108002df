package io.quorate.client.lock;

import io.quorate.api.Revision;
import io.quorate.client.Refusal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The ownership of a lock, or the leadership of an election. The client renews it in the background until it is closed.
 *
 * <p>The cluster gives the lock to the next waiter one TTL after the last renewal. The holder considers it lost after
 * four fifths of the TTL by its own monotonic clock, which leaves it time to stop. A process can be paused between a
 * check and its next action, so only the {@link #token} protects another system reliably. Thread-safe.
 */
public interface Lease extends AutoCloseable {
    /** The default TTL. */
    Duration DEFAULT_TTL = Duration.ofSeconds(15);

    /** The minimum TTL. */
    Duration MIN_TTL = Duration.ofSeconds(1);

    /** The maximum TTL. */
    Duration MAX_TTL = Duration.ofDays(1);

    /**
     * Returns the fencing token, which is greater than that of every earlier holder. A protected resource should reject
     * a request whose token is less than one that it has seen.
     */
    Revision token();

    /** Whether the lease is still valid. It sends no request, and once it has returned false, it always does. */
    boolean isHeld();

    /**
     * Returns a future that completes with the reason when the lock may have been lost: renewals have failed for too
     * long, its key was deleted, or the client was closed. If the lease is closed first, it completes exceptionally.
     */
    CompletableFuture<Refusal> lost();

    /** Releases the lock, also after a loss. If the cluster cannot be reached by the deadline, the lock expires. */
    @Override
    void close();
}
