package io.quorate.storage.log.block;

import io.quorate.api.Bytes;

/** Receives every recovered record in append order, before the log accepts new ones. */
@FunctionalInterface
public interface RecordVisitor {
    /** Called on the thread that opens the log. */
    void record(long sequence, Bytes record);
}
