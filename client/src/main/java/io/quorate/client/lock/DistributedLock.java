package io.quorate.client.lock;

import java.time.Duration;
import java.util.Optional;

/**
 * A lock that is granted in the order of the requests.
 *
 * <pre>{@code
 * try (Lease lease = client.lock("report").acquire()) {
 *     writeReport(lease.token());
 * }
 * }</pre>
 *
 * <p>It is not reentrant: every call waits for its own lease. A waiter survives failovers and outages, but moves to the
 * end of the queue if it could not renew its place in time. Thread-safe.
 */
public interface DistributedLock {
    /**
     * Waits until the lock is acquired.
     *
     * @throws io.quorate.client.QuorateException if the request could not be queued by the client's deadline, or on an
     *     error that is not retryable
     */
    Lease acquire() throws InterruptedException;

    /**
     * Like {@link #acquire}, but returns empty if other clients are still ahead after this time. Requests to an
     * unavailable cluster can take longer.
     *
     * @param timeout zero to acquire the lock only if it is free
     */
    Optional<Lease> tryAcquire(Duration timeout) throws InterruptedException;
}
