package io.quorate.server.wiring;

import java.util.UUID;

/**
 * Numbers a worker's requests. No two starts of a worker use the same numbers, so that an answer to a request of an
 * earlier process is never taken for one of this process.
 */
public final class RequestIds {
    private static final int COUNTER_BITS = 40;
    private static final long PREFIX_MASK = (1L << (Long.SIZE - 1 - COUNTER_BITS)) - 1;

    private long last;

    /** A worker counts its starts anew on another disk. */
    public RequestIds(UUID disk, long incarnation) {
        long prefix = (disk.getLeastSignificantBits() + incarnation) & PREFIX_MASK;
        this.last = prefix << COUNTER_BITS;
    }

    /** A number that is not negative. */
    public long next() {
        return ++last;
    }
}
