package io.quorate.server.store.cache;

import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** The memory that {@link CachedReplica}s share. It is allocated as records arrive. Thread-safe. */
public final class RecordCache {
    private static final int SHARDS = 16;

    /** Secret, so that clients cannot choose keys that collide. */
    final long seed = new SecureRandom().nextLong();

    private final List<CacheShard> shards;
    private final AtomicLong lastPrefix = new AtomicLong();
    private final Set<Long> prefixes = ConcurrentHashMap.newKeySet();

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
        long prefix = lastPrefix.incrementAndGet();
        prefixes.add(prefix);
        return prefix;
    }

    /** Lets other entries take the memory of those with this prefix. */
    void discard(long prefix) {
        if (prefixes.remove(prefix)) {
            for (CacheShard shard : shards) {
                synchronized (shard) {
                    shard.retain(prefixes::contains);
                }
            }
        }
    }
}
