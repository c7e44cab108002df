package io.quorate.storage.log.block;

import io.quorate.storage.log.disk.SegmentFile;

/**
 * The header of a log block; see {@link BlockFormatV1}.
 *
 * @param segmentId the segment that the block was written to
 * @param logId the random ID of the log
 * @param number the block's position in the log: consecutive from 1, across segments
 * @param durableNumber the last block known to be durable when this one was written
 * @param firstSequence the sequence number of the first record, or of the next record if the block is empty
 * @param payloadBytes the size of the records, including their length prefixes
 * @param payloadChecksum the CRC32C of the payload
 */
public record BlockHeader(
        long segmentId,
        long logId,
        long number,
        long durableNumber,
        long firstSequence,
        int recordCount,
        int payloadBytes,
        int payloadChecksum) {
    /** The last record in this block, or the preceding record if the block is empty. */
    public long lastSequence() {
        return firstSequence + recordCount - 1;
    }

    /** The length of the block, padding included. */
    public int blockBytes() {
        return SegmentFile.aligned(BlockFormatV1.HEADER_BYTES + payloadBytes);
    }
}
