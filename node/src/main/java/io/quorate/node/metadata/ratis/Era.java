package io.quorate.node.metadata.ratis;

import java.io.IOException;

/**
 * An era is the range of epochs (Raft terms) between two recoveries from quorum loss: the upper 32 bits of an epoch.
 *
 * <p>A recovered controller continues in the next era. Controllers presumed lost may return and elect a leader whose
 * log would replace the recovered one, so requests from an earlier era are rejected before the sender learns the epoch.
 */
final class Era {
    private static final int EPOCH_BITS = 32;
    /** Sent to other controllers, which compare it: the text must not change. */
    private static final String REJECTION = "The group was recovered without this controller";

    private Era() {}

    /** Returns the first epoch of the following era. */
    static long next(long epoch) {
        return ((epoch >> EPOCH_BITS) + 1) << EPOCH_BITS;
    }

    /** Rejects a request from an earlier era. */
    static void check(long epochOfRequest, long ownEpoch) throws IOException {
        if (next(epochOfRequest) <= ownEpoch) {
            throw new IOException(REJECTION);
        }
    }

    /** Whether the failure is another controller's rejection by {@link #check}. */
    static boolean isRejection(Exception failure) {
        return REJECTION.equals(failure.getMessage());
    }
}
