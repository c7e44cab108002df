package io.quorate.node.wiring.worker;

import java.util.UUID;

/**
 * Generates a worker's request IDs. Each incarnation has its own prefix, so that a response to a request from before a
 * restart is not matched to a new request.
 */
public final class RequestIds {
    private static final int COUNTER_BITS = 40;
    private static final long PREFIX_MASK = (1L << (Long.SIZE - 1 - COUNTER_BITS)) - 1;

    private long last;

    /** The prefix includes the disk, because incarnations restart on a new disk. */
    public RequestIds(UUID disk, long incarnation) {
        long prefix = (disk.getLeastSignificantBits() + incarnation) & PREFIX_MASK;
        this.last = prefix << COUNTER_BITS;
    }

    /** Returns a positive ID. */
    public long next() {
        return ++last;
    }
}
