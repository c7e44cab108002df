package io.quorate.storage.log;

/**
 * Statistics since the log was opened.
 *
 * @param recordsWritten records made durable
 * @param bytesWritten block bytes written, including padding
 * @param syncs blocks made durable, each by one write and one sync
 * @param syncNanosTotal the sum of their durations, which may overlap
 * @param pendingBytes record bytes that are not yet durable
 */
public record LogStats(long recordsWritten, long bytesWritten, long syncs, long syncNanosTotal, long pendingBytes) {}
