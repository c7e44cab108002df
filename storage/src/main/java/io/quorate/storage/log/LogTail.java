package io.quorate.storage.log;

import io.quorate.storage.log.SegmentReader.UnreadableException;
import io.quorate.storage.log.block.BlockHeader;
import io.quorate.storage.log.disk.SegmentFile;
import org.jspecify.annotations.Nullable;

/** Examines the bytes after the last valid block, to distinguish a torn write from corruption. */
final class LogTail {
    private final long logId;
    private @Nullable BlockHeader proof;

    LogTail(long logId) {
        this.logId = logId;
    }

    /**
     * Scans a segment from an offset. A block is written only after the previous one is durable, so a later header that
     * records the missing block as durable proves corruption. Without such a header the missing block is treated as a
     * torn write that was never acknowledged. A header counts even if its payload is lost.
     *
     * @param missingNumber the number that follows that of the last valid block
     */
    void examine(SegmentReader segment, long fromOffset, long missingNumber) throws UnreadableException {
        for (long at = fromOffset; !segment.endsBefore(at); at += SegmentFile.ALIGNMENT_BYTES) {
            BlockHeader header = segment.header(at);
            if (header != null && header.logId() == logId && header.durableNumber() >= missingNumber) {
                proof = header;
            }
        }
    }

    /** The header of a block that was written after the missing block was durable, or null. */
    @Nullable BlockHeader proof() {
        return proof;
    }


}
