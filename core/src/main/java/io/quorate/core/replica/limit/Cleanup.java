package io.quorate.core.replica.limit;

import io.quorate.api.Bytes;

/** A leader's deletions in the background. What they have yet to remove still counts toward a limit. */
public interface Cleanup {
    /** Whether pages that a trim has detached under this prefix are still stored. */
    boolean hasGarbage(Bytes prefix);

    /** Whether records that had expired by this log time may still be stored. If so, they are removed without a pause. */
    boolean expedite(long logTimeMillis);
}
