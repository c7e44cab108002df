package io.quorate.client.lock;

import io.quorate.api.Revision;
import java.util.Optional;

/**
 * A leader election: a {@link DistributedLock} whose holder publishes a value. Candidates lead in the order in which they
 * arrived. The methods throw {@link io.quorate.client.QuorateException} if the cluster fails a request. Thread-safe.
 */
public interface Election {
    /**
     * The first candidate. It may not know yet that it leads, or may have failed less than one TTL ago.
     *
     * @param value what it passed to {@link #campaign}
     * @param token the fencing token of its lease
     */
    record Leader(String value, Revision token) {}

    /**
     * Waits until this candidate leads, like {@link DistributedLock#acquire}. Closing the lease resigns.
     *
     * @param value what observers see, such as the candidate's address
     */
    Lease campaign(String value) throws InterruptedException;

    /** Returns the current leader; empty if there is no candidate. */
    Optional<Leader> leader();

    /**
     * Waits until the leader differs from the known one, and returns it. Brief leaderships in between may be skipped.
     * Retryable errors do not end the wait.
     */
    Optional<Leader> awaitChange(Optional<Leader> known) throws InterruptedException;
}
