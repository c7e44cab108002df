package io.quorate.core.port;

import io.quorate.api.Bytes;

/** Receives a snapshot; used by one thread at a time. */
public interface SnapshotSink {
    /** Adds the next piece, as {@link SnapshotSource#next} returned it. */
    void add(Bytes chunk);

    /**
     * Makes the pieces the partition's state under {@code meta}, whose generation is greater than the current one. A
     * crash leaves either the old state or the new one. The new one is durable when this returns.
     */
    void install(ReplicaMeta meta);

    /** Discards the pieces. */
    void abandon();
}
