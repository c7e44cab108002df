package io.quorate.storage.log.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open log file, used by one thread at a time, except that writes may be concurrent if it {@link #syncsEachWrite}.
 *
 * <p>As direct I/O requires, buffer addresses, positions and lengths are multiples of 4 KiB.
 */
public interface SegmentFile extends AutoCloseable {
    int ALIGNMENT_BYTES = 4_096;

    /** Rounds up to the alignment. */
    static int aligned(int bytes) {
        return (bytes + ALIGNMENT_BYTES - 1) / ALIGNMENT_BYTES * ALIGNMENT_BYTES;
    }

    /** Allocates an aligned off-heap buffer. */
    static ByteBuffer buffer(int capacityBytes) {
        return ByteBuffer.allocateDirect(capacityBytes + ALIGNMENT_BYTES - 1)
                .alignedSlice(ALIGNMENT_BYTES)
                .slice(0, capacityBytes);
    }

    long sizeBytes() throws IOException;

    /** Fills the target from a position; fails if the file ends first. */
    void read(ByteBuffer target, long position) throws IOException;

    /** Writes the whole source. Until {@link #sync}, a crash may lose any subset of its sectors. */
    void write(ByteBuffer source, long position) throws IOException;

    /** Whether {@link #write} returns only when its data is durable. */
    default boolean syncsEachWrite() {
        return false;
    }

    /** Makes all writes and the file size durable. */
    void sync() throws IOException;

    @Override
    void close() throws IOException;
}
