package io.quorate.core.activity;

import java.util.Optional;

/**
 * The statistics of a store's record cache. The component names are JSON members.
 *
 * @param bytes the memory that it has taken
 * @param limitBytes the size at which it evicts, which follows the spare memory
 * @param reads of single keys and pages since startup; empty in a sample of release 0.6.0
 * @param misses those that it could not answer
 */
public record CacheUsage(long bytes, long limitBytes, Optional<Long> reads, long misses) {
    /** That of a store without a cache. */
    public static final CacheUsage NONE = new CacheUsage(0, 0, Optional.of(0L), 0);
}
