package io.quorate.api;

/**
 * Requests one page of a partition's keys, in ascending order and from a consistent snapshot.
 *
 * @param partition the partition, from 0
 * @param prefix the key prefix; may be empty, and is limited to the maximum key size
 * @param from the inclusive lower bound; may be empty, or one byte longer than the maximum key size
 * @param limit the maximum number of keys, 1 to {@link #MAX_LIMIT}
 * @param maxBytes a soft limit on keys and values, which the last record may exceed; 1 to {@link #MAX_BYTES}
 */
public record ScanRequest(int partition, Bytes prefix, Bytes from, int limit, int maxBytes, ScanDetail detail) {
    /** The maximum number of keys in a page. */
    public static final int MAX_LIMIT = 10_000;

    /** The maximum page size in bytes, excluding the last record. */
    public static final int MAX_BYTES = 1 << 20;

    public ScanRequest {
        if (limit < 1 || limit > MAX_LIMIT || maxBytes < 1 || maxBytes > MAX_BYTES) {
            throw new IllegalArgumentException("scan limits out of range: " + limit + " keys, " + maxBytes + " bytes");
        }
        if (prefix.length() > Limits.MAX_STORED_KEY_BYTES || from.length() > Limits.MAX_STORED_KEY_BYTES + 1) {
            throw new IllegalArgumentException("the scan's prefix or start exceeds the maximum key size");
        }
    }

    /** Returns the effective lower bound of the scan. */
    public Bytes start() {
        return from.compareTo(prefix) > 0 ? from : prefix;
    }
}
