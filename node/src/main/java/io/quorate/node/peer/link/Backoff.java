package io.quorate.node.peer.link;

import java.util.random.RandomGenerator;

/**
 * Exponential reconnect backoff. The first attempt is immediate; then the delay doubles up to a limit, with jitter of
 * up to half so that nodes do not reconnect in lockstep. Not thread-safe.
 */
final class Backoff {
    private final long minMillis;
    private final long maxMillis;
    private final RandomGenerator random;
    private boolean first = true;
    private long ceilingMillis;

    /** Both limits must be positive. */
    Backoff(long minMillis, long maxMillis, RandomGenerator random) {
        this.minMillis = minMillis;
        this.maxMillis = maxMillis;
        this.random = random;
    }

    long nextMillis() {
        if (first) {
            first = false;
            ceilingMillis = minMillis;
            return 0;
        }
        ceilingMillis = Math.min(maxMillis, 2 * ceilingMillis);
        return Math.max(minMillis, ceilingMillis - random.nextLong(ceilingMillis / 2 + 1));
    }

    /** Called once a connection is stable. */
    void reset() {
        first = true;
    }
}
