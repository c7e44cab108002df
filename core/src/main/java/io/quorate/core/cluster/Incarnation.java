package io.quorate.core.cluster;

/**
 * Identifies one start of a worker from one disk, by how often it was started and a number drawn for this start.
 *
 * <p>The count exposes an old copy of a disk, which was started less often. The drawn number exposes a copy that was
 * started as often as the disk itself, and would otherwise be taken for the process that registered.
 */
public final class Incarnation {
    private static final int NONCE_BITS = 20;

    /** How many different numbers can be drawn. */
    public static final int NONCES = 1 << NONCE_BITS;

    private Incarnation() {}

    /**
     * The incarnation of the next start.
     *
     * @param previous the incarnation of the last start from this disk, 0 if there was none
     * @param nonce an unpredictable number, from 0 to below {@link #NONCES}
     */
    public static long next(long previous, int nonce) {
        if (nonce < 0 || nonce >= NONCES) {
            throw new IllegalArgumentException("drawn: " + nonce);
        }
        return (starts(previous) + 1) << NONCE_BITS | nonce;
    }

    /**
     * How often the disk has been started, including this start. A small incarnation is a plain count, for which
     * nothing was drawn.
     */
    public static long starts(long incarnation) {
        return incarnation < NONCES ? incarnation : incarnation >>> NONCE_BITS;
    }

    /** Whether a start certainly came after another one from the same disk. */
    public static boolean isLater(long incarnation, long other) {
        return starts(incarnation) > starts(other);
    }
}
