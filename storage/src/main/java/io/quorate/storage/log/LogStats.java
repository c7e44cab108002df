package io.quorate.storage.log;

/**
 * Statistics since the log was opened.
 *
 * @param recordsWritten records made durable
 * @param bytesWritten block bytes written, including padding
 * @param syncs blocks made durable, each by one write and one sync
 * @param syncNanosTotal total duration of those writes and syncs
 * @param pendingBytes record bytes that are not yet durable
 * @param segmentsFilled segments created by zero-filling a new file
 * @param segmentsRecycled segments retained for reuse
 * @param preparationFailures failed attempts to recycle or preallocate a segment, as on a full disk
 * @param starved whether the writer is currently waiting for a segment
 */
public record LogStats(
        long recordsWritten,
        long bytesWritten,
        long syncs,
        long syncNanosTotal,
        long pendingBytes,
        long segmentsFilled,
        long segmentsRecycled,
        long preparationFailures,
        boolean starved) {}
