package io.quorate.server.log.block;

import io.quorate.server.log.disk.SegmentFile;

/**
 * What a block says about itself.
 *
 * @param segmentId the use of the segment in which it was written
 * @param logId the random number of the log that it belongs to
 * @param number its place in the log, from 1 without a gap over all segments
 * @param durableNumber the block up to which everything was known durable when this one was written
 * @param firstSequence the sequence number of its first record, or of the next one when it has none
 * @param recordCount how many records it holds
 * @param payloadBytes their length with framing
 * @param payloadChecksum the CRC32C of these bytes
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
    /** The last record in it, or the last one before it when it has none. */
    public long lastSequence() {
        return firstSequence + recordCount - 1;
    }

    /** The length of the block, padding included. */
    public int blockBytes() {
        return SegmentFile.aligned(BlockFormatV1.HEADER_BYTES + payloadBytes);
    }
}
