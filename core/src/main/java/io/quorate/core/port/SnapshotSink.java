package io.quorate.core.port;

import io.quorate.api.Bytes;

/** Receives a snapshot; used by one thread at a time. */
public interface SnapshotSink {
    /** Adds the next chunk from {@link SnapshotSource#next}. */
    void add(Bytes chunk);

    /**
     * Atomically and durably makes the chunks the partition's state. {@code meta} has a higher generation than the
     * current one.
     */
    void install(ReplicaMeta meta);

    /** Discards the chunks. */
    void abandon();
}
