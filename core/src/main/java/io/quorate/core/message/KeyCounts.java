package io.quorate.core.message;

import io.quorate.core.key.Database;

/**
 * What one partition holds of one database (ADR 70).
 *
 * @param keys the keys that a listing shows, and expired keys that have not been removed
 * @param expiring those of the keys that have a TTL
 * @param bytes the compact size of all records and pages (ADR 84); below feature level 8, their uncompressed size with their
 *     keys. Changes to pages count once they are flushed
 * @param isMarked whether it has a marker, which only release 0.6.0 asks
 */
public record KeyCounts(Database database, long keys, long expiring, long bytes, boolean isMarked) {}
