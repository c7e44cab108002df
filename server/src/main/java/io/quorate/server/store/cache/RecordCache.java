package io.quorate.server.store.cache;

import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** The memory that {@link CachedReplica}s share. It is allocated as records arrive. Thread-safe. */
public final class RecordCache {
    private static final int SHARDS = 16;

    /** Secret, so that clients cannot choose keys that collide. */
    final long seed = new SecureRandom().nextLong();

    private final List<CacheShard> shards;
    private final AtomicLong lastPrefix = new AtomicLong();

    public RecordCache(long limitBytes) {
        shards = Stream.generate(() -> new CacheShard(limitBytes / SHARDS))
                .limit(SHARDS)
                .toList();
    }

    /** Callers synchronize on the result. */
    CacheShard shard(long hash) {
        return shards.get((int) (hash >>> Integer.SIZE) & (SHARDS - 1));
    }

    /** Returns a prefix that no cached key has. */
    long newPrefix() {
        return lastPrefix.incrementAndGet();
    }
}
