package io.quorate.resp.stats;

import io.quorate.core.activity.CacheUsage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** What a worker's leaders have counted. Confined to the event loop. */
public final class KeyspaceStats {
    // The totals of the metrics, which are never reset, and which any thread may read.
    public final LongAdder budgetsExceeded = new LongAdder();
    public final LongAdder reclaimedPages = new LongAdder();
    public final LongAdder evictions = new LongAdder();
    public final LongAdder partitionLocks = new LongAdder();

    /** The changes of keys that any replica has applied. */
    public final LongAdder changes = new LongAdder();

    public Supplier<CacheUsage> cache = () -> CacheUsage.NONE;

    private long hits;
    private long misses;
    private long expiredKeys;
    private long expiredFields;
    private long evictedKeys;

    public void lookedUp(long found, long missing) {
        hits += found;
        misses += missing;
    }

    public void expired(long keys, long fields) {
        expiredKeys += keys;
        expiredFields += fields;
    }

    public void evicted(long keys) {
        evictedKeys += keys;
        evictions.add(keys);
    }

    public void reset() {
        evictedKeys = 0;
        hits = 0;
        misses = 0;
        expiredKeys = 0;
        expiredFields = 0;
    }

    /** Redis and Valkey have different names for the expired fields. */
    public String info() {
        CacheUsage usage = cache.get();
        return """
                expired_keys:%d
                expired_fields:%d
                expired_subkeys:%d
                evicted_keys:%d
                keyspace_hits:%d
                keyspace_misses:%d
                record_cache_bytes:%d
                record_cache_limit_bytes:%d
                record_cache_reads:%d
                record_cache_misses:%d
                """.formatted(
                        expiredKeys,
                        expiredFields,
                        expiredFields,
                        evictedKeys,
                        hits,
                        misses,
                        usage.bytes(),
                        usage.limitBytes(),
                        usage.reads().orElseThrow(),
                        usage.misses());
    }
}
