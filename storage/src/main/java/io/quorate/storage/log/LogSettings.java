package io.quorate.storage.log;

import io.quorate.storage.log.block.BlockFormatV1;
import io.quorate.storage.log.disk.DirectWrites;
import io.quorate.storage.log.disk.SegmentFile;

/**
 * Size settings of the log.
 *
 * @param segmentBytes the segment file size: a multiple of 4 KiB that holds the largest block
 * @param blockBytes the block buffer size: a multiple of 4 KiB up to 4 MiB; a longer record gets its own block
 * @param maxRecordBytes the maximum record size, at most {@link SharedLog#MAX_RECORD_BYTES}
 * @param maxPendingBytes the backpressure threshold; see {@link SharedLog#hasCapacity()}
 * @param spareSegments how many recycled files are retained for reuse at least; see {@link SharedLog#retainSpares}
 * @param directWrites whether to use direct I/O
 */
public record LogSettings(
        int segmentBytes,
        int blockBytes,
        int maxRecordBytes,
        int maxPendingBytes,
        int spareSegments,
        DirectWrites directWrites) {
    public static final int MAX_SEGMENT_BYTES = 64 << 20;

    /** The log fails when more than this multiple of {@code maxPendingBytes} is pending. */
    public static final int PENDING_LIMIT_FACTOR = 4;

    /** How long closing waits for a new segment when the disk is full. */
    public static final int CLOSE_TIMEOUT_MILLIS = 5_000;

    public LogSettings {
        requireAligned("segmentBytes", segmentBytes);
        requireAligned("blockBytes", blockBytes);
        if (maxRecordBytes < 1 || maxRecordBytes > SharedLog.MAX_RECORD_BYTES) {
            throw new IllegalArgumentException(
                    "maxRecordBytes is " + maxRecordBytes + ", must be 1 to " + SharedLog.MAX_RECORD_BYTES);
        }
        if (blockBytes > SharedLog.MAX_RECORD_BYTES) {
            throw new IllegalArgumentException(
                    "blockBytes is " + blockBytes + ", must be at most " + SharedLog.MAX_RECORD_BYTES);
        }
        int largestBlock = Math.max(blockBytes, BlockFormatV1.blockBytesFor(maxRecordBytes));
        if (segmentBytes < largestBlock || segmentBytes > MAX_SEGMENT_BYTES) {
            throw new IllegalArgumentException(
                    "segmentBytes is " + segmentBytes + ", must be " + largestBlock + " to " + MAX_SEGMENT_BYTES);
        }
        if (maxPendingBytes < 1 || spareSegments < 0) {
            throw new IllegalArgumentException(
                    "maxPendingBytes must be positive and spareSegments must not be negative");
        }
    }

    /** The defaults: 16 MiB segments, 1 MiB buffers, 16 MiB pending, two spare segments, direct I/O if possible. */
    public static LogSettings standard() {
        return new LogSettings(16 << 20, 1 << 20, SharedLog.MAX_RECORD_BYTES, 16 << 20, 2, DirectWrites.WHEN_POSSIBLE);
    }

    /** The size of the file of {@link UnsyncedRecords}. */
    int unsyncedBytes() {
        return 4 * blockBytes;
    }

    long pendingLimitBytes() {
        return (long) PENDING_LIMIT_FACTOR * maxPendingBytes;
    }

    private static void requireAligned(String name, int bytes) {
        if (bytes < SegmentFile.ALIGNMENT_BYTES || bytes % SegmentFile.ALIGNMENT_BYTES != 0) {
            throw new IllegalArgumentException(
                    name + " is " + bytes + ", must be a multiple of " + SegmentFile.ALIGNMENT_BYTES);
        }
    }
}
