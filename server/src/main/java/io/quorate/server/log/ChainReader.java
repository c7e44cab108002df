package io.quorate.server.log;

import io.quorate.server.log.SegmentReader.UnreadableException;
import io.quorate.server.log.block.BlockHeader;
import io.quorate.server.log.block.RecordVisitor;
import io.quorate.server.log.disk.SegmentNames;
import org.jspecify.annotations.Nullable;

/** Follows the chain of blocks from one segment to the next and hands out their records. */
final class ChainReader {
    /**
     * A block that was read.
     *
     * @param segmentId the segment that it stands in
     * @param offset where in the segment it begins
     * @param header what it says about itself
     */
    record BlockLocation(long segmentId, long offset, BlockHeader header) {}

    private final RecordVisitor visitor;
    private final long logId;
    private long nextNumber;
    private long nextSequence;
    private @Nullable BlockLocation last;

    /** Reads the chain from the given block on. */
    ChainReader(BlockHeader first, RecordVisitor visitor) {
        this.visitor = visitor;
        logId = first.logId();
        nextNumber = first.number();
        nextSequence = first.firstSequence();
    }

    /** The number of the block that comes next in the chain. */
    long nextNumber() {
        return nextNumber;
    }

    /** The sequence number of the record that comes next. */
    long nextSequence() {
        return nextSequence;
    }

    /** The block that was read last, or null before any. */
    @Nullable
    BlockLocation last() {
        return last;
    }

    /**
     * Reads a segment up to the block before the given number or to the first that does not fit; returns where it
     * ended.
     */
    long read(SegmentReader segment, long segmentId, long beforeNumber) throws UnreadableException {
        long offset = 0;
        while (nextNumber < beforeNumber && !segment.endsBefore(offset)) {
            BlockHeader header = segment.intactBlock(offset);
            if (header == null || header.logId() != logId || header.number() != nextNumber) {
                break;
            }
            if (header.firstSequence() != nextSequence) {
                throw new IllegalStateException("block " + nextNumber + " in " + SegmentNames.segment(segmentId)
                        + " is intact and begins with record " + header.firstSequence() + " instead of "
                        + nextSequence + ": it was written wrongly");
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
