package io.quorate.core.port;

import io.quorate.api.Bytes;
import java.util.Optional;

/** A point-in-time view of a partition, read in chunks by one thread at a time. */
public interface SnapshotSource extends AutoCloseable {
    /** Returns the next chunk, at most {@code maxBytes} unless a single record is larger; empty at the end. */
    Optional<Bytes> next(int maxBytes);

    /** Returns the estimated size of all chunks. */
    long estimatedBytes();

    @Override
    void close();
}
