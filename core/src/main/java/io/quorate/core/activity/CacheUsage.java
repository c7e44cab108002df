package io.quorate.core.activity;

/**
 * The statistics of a store's record cache. The component names are JSON members.
 *
 * @param bytes the memory that it has taken, which it does not return
 * @param misses the reads of single keys and pages since startup that it could not answer
 */
public record CacheUsage(long bytes, long limitBytes, long misses) {
    /** That of a store without a cache. */
    public static final CacheUsage NONE = new CacheUsage(0, 0, 0);
}
