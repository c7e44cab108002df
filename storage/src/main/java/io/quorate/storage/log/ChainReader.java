package io.quorate.storage.log;

import io.quorate.storage.log.SegmentReader.UnreadableException;
import io.quorate.storage.log.block.BlockHeader;
import io.quorate.storage.log.block.RecordVisitor;
import io.quorate.storage.log.disk.SegmentNames;
import org.jspecify.annotations.Nullable;

/** Reads consecutive blocks across segments and passes their records to a visitor. */
final class ChainReader {
    /** The segment, byte offset and header of a block. */
    record BlockLocation(long segmentId, long offset, BlockHeader header) {}

    private final RecordVisitor visitor;
    private final long logId;
    private long nextNumber;
    private long nextSequence;
    private @Nullable BlockLocation last;

    ChainReader(BlockHeader first, RecordVisitor visitor) {
        this.visitor = visitor;
        logId = first.logId();
        nextNumber = first.number();
        nextSequence = first.firstSequence();
    }

    /** The block number that is expected next. */
    long nextNumber() {
        return nextNumber;
    }

    /** The record sequence number that is expected next. */
    long nextSequence() {
        return nextSequence;
    }

    /** The last block read, or null. */
    @Nullable BlockLocation last() {
        return last;
    }

    /** Reads a segment until block {@code beforeNumber} or the first invalid block, and returns the end offset. */
    long read(SegmentReader segment, long segmentId, long beforeNumber) throws UnreadableException {
        long offset = 0;
        while (nextNumber < beforeNumber && !segment.endsBefore(offset)) {
            BlockHeader header = segment.intactBlock(offset);
            if (header == null || header.logId() != logId || header.number() != nextNumber) {
                break;
            }
            if (header.firstSequence() != nextSequence) {
                throw new IllegalStateException("Block " + nextNumber + " in " + SegmentNames.SEGMENT.of(segmentId)
                        + " has valid checksums but starts at record " + header.firstSequence() + " instead of "
                        + nextSequence);
            }
            segment.records(header, offset, visitor);
            last = new BlockLocation(segmentId, offset, header);
            nextNumber++;
            nextSequence = header.lastSequence() + 1;
            offset += header.blockBytes();
        }
        return offset;
    }
}
