package io.quorate.storage.log;

/**
 * A live segment of the log.
 *
 * @param segmentId higher than the ID of every earlier segment; a recycled file gets a new ID
 * @param firstSequence the sequence number of the first record
 * @param lastSequence the last durable record, or {@code firstSequence - 1} if there is none
 * @param sizeBytes the file size, including preallocated space
 */
public record SegmentInfo(long segmentId, long firstSequence, long lastSequence, long sizeBytes) {
    SegmentInfo withLastSequence(long sequence) {
        return new SegmentInfo(segmentId, firstSequence, sequence, sizeBytes);
    }
}
