package io.quorate.api;

/**
 * A read of one key.
 *
 * <p>A worker whose replica is too stale forwards the read to the leader, so the guarantee is never weaker than
 * requested.
 *
 * @param key the key to read
 * @param consistency the consistency level
 * @param maxStalenessMillis 1 to {@link #MAX_STALENESS_MILLIS} for {@link Consistency#BOUNDED}, otherwise 0
 * @param minRevision a revision of any key in the same partition that the result must reflect, or {@link Revision#NONE}
 */
public record ReadRequest(Bytes key, Consistency consistency, long maxStalenessMillis, Revision minRevision) {
    /** The upper limit of {@code maxStalenessMillis}: one hour. */
    public static final long MAX_STALENESS_MILLIS = 3_600_000;

    /** The default maximum staleness of a bounded read, in milliseconds. */
    public static final long DEFAULT_STALENESS_MILLIS = 500;

    public ReadRequest {
        boolean valid = consistency == Consistency.BOUNDED
                ? maxStalenessMillis >= 1 && maxStalenessMillis <= MAX_STALENESS_MILLIS
                : maxStalenessMillis == 0;
        if (!valid) {
            throw new IllegalArgumentException(
                    "invalid maximum staleness of %d ms for %s".formatted(maxStalenessMillis, consistency));
        }
    }

    /** Returns a read that sees every previously acknowledged write. */
    public static ReadRequest linearizable(Bytes key) {
        return new ReadRequest(key, Consistency.LINEARIZABLE, 0, Revision.NONE);
    }

    /** Returns a read of the worker's local replica. */
    public static ReadRequest local(Bytes key) {
        return new ReadRequest(key, Consistency.LOCAL, 0, Revision.NONE);
    }

    /** Returns a read that is stale by at most the given time. */
    public static ReadRequest bounded(Bytes key, long maxStalenessMillis) {
        return new ReadRequest(key, Consistency.BOUNDED, maxStalenessMillis, Revision.NONE);
    }

    /** Returns a copy that must also reflect the given revision. */
    public ReadRequest atLeast(Revision revision) {
        return new ReadRequest(key, consistency, maxStalenessMillis, revision);
    }
}
