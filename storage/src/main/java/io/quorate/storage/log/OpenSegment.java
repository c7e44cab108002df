package io.quorate.storage.log;

import io.quorate.storage.log.disk.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A segment that is open for appending blocks. */
final class OpenSegment {
    final long segmentId;
    private final SegmentFile file;
    final long sizeBytes;
    private long nextOffset;

    OpenSegment(long segmentId, SegmentFile file, long sizeBytes) {
        this.segmentId = segmentId;
        this.file = file;
        this.sizeBytes = sizeBytes;
    }

    boolean hasSpaceFor(int blockBytes) {
        return nextOffset + blockBytes <= sizeBytes;
    }

    /** Returns the offset of the next block. */
    long reserve(int blockBytes) {
        nextOffset += blockBytes;
        return nextOffset - blockBytes;
    }

    /** Writes a block and syncs it. Thread-safe if the segment {@link #allowsOverlap}. */
    void write(ByteBuffer block, long offset) throws IOException {
        file.write(block, offset);
        if (!file.syncsEachWrite()) {
            file.sync();
        }
    }

    /** Concurrent calls of {@code fdatasync} would not do: Linux reports an error to only one of them. */
    boolean allowsOverlap() {
        return file.syncsEachWrite();
    }

    void close() throws IOException {
        file.close();
    }

    void closeQuietly() {
        try {
            file.close();
        } catch (IOException ignored) {
            // Every block was synced when it was written, so a failed close loses nothing.
        }
    }
}
