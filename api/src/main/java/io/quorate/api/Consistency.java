package io.quorate.api;

/** The consistency level of a read. */
public enum Consistency {
    /** Sees every write that was acknowledged before the read started. */
    LINEARIZABLE,
    /** Bounded staleness: may miss only writes that were acknowledged within the read's maximum staleness. */
    BOUNDED,
    /** Reads the worker's local replica, however stale. */
    LOCAL
}
