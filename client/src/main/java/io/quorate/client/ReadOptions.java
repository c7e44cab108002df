package io.quorate.client;

import io.quorate.api.Consistency;
import io.quorate.api.ReadRequest;
import io.quorate.api.Revision;
import java.time.Duration;
import java.util.Optional;

/**
 * The consistency requirements of a read. The weaker they are, the more replicas can serve it.
 *
 * <pre>{@code
 * ReadResult recent = client.get(key, ReadOptions.bounded(Duration.ofSeconds(2)));
 * ReadResult mine = client.get(key, ReadOptions.local().atLeast(written.revision()));
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 *
 * @param consistency the minimum consistency of the response
 * @param maxStaleness for {@link Consistency#BOUNDED} only: the read sees every write that was acknowledged at least
 *     this long ago. 1 ms to 1 h, truncated to milliseconds; 500 ms if empty
 * @param minRevision the read sees at least this revision, which must come from an earlier response for a key of the
 *     same partition. A revision that the partition does not have fails with {@code bad-request}
 */
public record ReadOptions(Consistency consistency, Optional<Duration> maxStaleness, Optional<Revision> minRevision) {
    /** The upper limit of {@code maxStaleness}. */
    public static final Duration MAX_STALENESS = Duration.ofMillis(ReadRequest.MAX_STALENESS_MILLIS);

    private static final Duration MIN_STALENESS = Duration.ofMillis(1);

    /** @throws IllegalArgumentException if the staleness is out of range, or the read is not bounded */
    public ReadOptions {
        if (maxStaleness.isPresent() && consistency != Consistency.BOUNDED) {
            throw new IllegalArgumentException("a maximum staleness applies to consistency BOUNDED only");
        }
        boolean valid = maxStaleness
                .filter(time -> time.compareTo(MIN_STALENESS) < 0 || time.compareTo(MAX_STALENESS) > 0)
                .isEmpty();
        if (!valid) {
            throw new IllegalArgumentException(
                    "the maximum staleness must be from 1 ms to 1 h, not " + maxStaleness.orElseThrow());
        }
    }

    /** Returns options with this consistency and no other requirement. */
    public static ReadOptions of(Consistency consistency) {
        return new ReadOptions(consistency, Optional.empty(), Optional.empty());
    }

    /** The read sees every write that was acknowledged before it started. */
    public static ReadOptions linearizable() {
        return of(Consistency.LINEARIZABLE);
    }

    /**
     * The read sees every write that was acknowledged more than {@code maxStaleness} before it started.
     *
     * @param maxStaleness 1 ms to 1 h
     * @throws IllegalArgumentException if it is out of range
     */
    public static ReadOptions bounded(Duration maxStaleness) {
        return new ReadOptions(Consistency.BOUNDED, Optional.of(maxStaleness), Optional.empty());
    }

    /** Any replica may serve the read, however stale it is. */
    public static ReadOptions local() {
        return of(Consistency.LOCAL);
    }

    /**
     * Returns a copy that also requires this revision from an earlier write or read, for read-your-writes consistency.
     */
    public ReadOptions atLeast(Revision revision) {
        return new ReadOptions(consistency, maxStaleness, Optional.of(revision));
    }
}
