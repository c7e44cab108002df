package io.quorate.core.message;

import io.quorate.core.redis.Databases;

/**
 * What one partition holds under the prefix of one Redis database (ADR 70).
 *
 * @param database the {@linkplain Databases#of database of the prefix}; 0 for the keys without one
 * @param keys the keys that a listing shows, except the marker, and expired keys that have not been removed
 * @param expiring those of the keys that have a TTL
 * @param bytes the compact size of all records and pages (ADR 128); below feature level 8, their uncompressed size with their
 *     keys. Changes to pages count once they are flushed
 * @param isMarked whether the prefix has a marker. Without one, its keys belong to database 0
 */
public record KeyCounts(int database, long keys, long expiring, long bytes, boolean isMarked) {

    /** Returns the database whose clients see these keys. */
    public int owner() {
        return isMarked ? database : 0;
    }
}
