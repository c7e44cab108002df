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

    /** Appends a block and syncs it. */
    void write(ByteBuffer block) throws IOException {
        int length = block.remaining();
        file.write(block, nextOffset);
        file.sync();
        nextOffset += length;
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
