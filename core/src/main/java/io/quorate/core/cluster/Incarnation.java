package io.quorate.core.cluster;

/**
 * An incarnation identifies one startup of a worker from one disk. It combines a startup count with a random nonce.
 *
 * <p>The count exposes a stale disk (a copy of the data directory) that was started less often than the original. The
 * nonce exposes a copy that was started equally often, which would otherwise be mistaken for the registered process.
 */
public final class Incarnation {
    private static final int NONCE_BITS = 20;

    /** The number of distinct nonces. */
    public static final int NONCES = 1 << NONCE_BITS;

    private Incarnation() {}

    /**
     * Returns the incarnation of the next startup.
     *
     * @param previous the disk's last incarnation; 0 if there was none
     * @param nonce a random number from 0 to {@link #NONCES} − 1
     */
    public static long next(long previous, int nonce) {
        if (nonce < 0 || nonce >= NONCES) {
            throw new IllegalArgumentException("nonce out of range: " + nonce);
        }
        return (starts(previous) + 1) << NONCE_BITS | nonce;
    }

    /** Returns the startup count, including this startup. A small incarnation is a plain count without a nonce. */
    public static long starts(long incarnation) {
        return incarnation < NONCES ? incarnation : incarnation >>> NONCE_BITS;
    }

    /** Whether an incarnation is certainly later than another one of the same disk. */
    public static boolean isLater(long incarnation, long other) {
        return starts(incarnation) > starts(other);
    }
}
