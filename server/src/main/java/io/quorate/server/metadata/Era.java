package io.quorate.server.metadata;

import java.io.IOException;

/**
 * The epochs between two recoveries from a lost majority.
 *
 * <p>A survivor goes on in the next era. Controllers that were taken for gone may come back and elect one of their own,
 * whose log would replace the survivor's. So whoever speaks in an earlier era is turned away before it learns an epoch.
 */
final class Era {
    private static final int EPOCH_BITS = 32;
    private static final String REJECTION = "The group was recovered without this controller";

    private Era() {}

    /** The first epoch of the era after that of an epoch. */
    static long next(long epoch) {
        return ((epoch >> EPOCH_BITS) + 1) << EPOCH_BITS;
    }

    /** Throws what is to be answered to a request of an earlier era. */
    static void check(long epochOfRequest, long ownEpoch) throws IOException {
        if (next(epochOfRequest) <= ownEpoch) {
            throw new IOException(REJECTION);
        }
    }

    /** Whether another controller has answered that. */
    static boolean isRejection(Exception failure) {
        return REJECTION.equals(failure.getMessage());
    }
}
