package io.quorate.storage.store.cache;

import io.quorate.api.Bytes;
import io.quorate.core.activity.CacheUsage;
import io.quorate.core.log.KeyRanges;
import io.quorate.platform.threads.BackgroundThreads;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** The memory that {@link CachedReplica}s share. It is allocated as records arrive, and freed after a replica has discarded them. Thread-safe. */
public final class RecordCache {
    private static final int SHARDS = 16;

    /** The key filters may take the limit divided by this, on the heap. */
    private static final int FILTERS_DIVISOR = 32;

    private static final long SCANNER_IDLE_SECONDS = 30;

    /** About what an entry takes for its header, prefix, padding and index slot. */
    static final long ENTRY_OVERHEAD_BYTES = 40;

    final long capacityBytes;

    /** Secret, so that clients cannot choose keys that collide. */
    final long seed = new SecureRandom().nextLong();

    final KeyFilter.Shared filters;

    private final List<CacheShard> shards;
    private final AtomicLong lastPrefix = new AtomicLong();
    private final AtomicLong misses = new AtomicLong();
    private final AtomicBoolean isShrinkScheduled = new AtomicBoolean();
    private final Executor background = new ThreadPoolExecutor(
            0,
            1,
            SCANNER_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            BackgroundThreads.named("cache"));

    /** The prefixes in use, each with the keys under it that are no longer looked up. */
    private final Map<Long, KeyRanges> prefixes = new ConcurrentHashMap<>();

    public RecordCache(long limitBytes) {
        capacityBytes = Math.min(limitBytes, SHARDS * CacheShard.MAX_BYTES);
        shards = Stream.generate(() -> new CacheShard(limitBytes / SHARDS))
                .limit(SHARDS)
                .toList();
        filters = new KeyFilter.Shared(
                seed,
                new Semaphore(Math.clamp(limitBytes / FILTERS_DIVISOR / Long.BYTES, 0, Integer.MAX_VALUE)),
                background);
    }

    /** Counts a read that the store had to answer. */
    public void missed() {
        misses.incrementAndGet();
    }

    public CacheUsage usage() {
        long bytes = shards.stream().mapToLong(CacheShard::bytes).sum();
        return new CacheUsage(bytes, capacityBytes, misses.get());
    }

    /** Returns how much more would fit without an eviction. */
    long freeBytes() {
        return capacityBytes - shards.stream().mapToLong(CacheShard::liveBytes).sum();
    }

    CacheShard shard(long hash) {
        return shards.get((int) (hash >>> Integer.SIZE) & (SHARDS - 1));
    }

    /** Returns a prefix that no cached key has. */
    long newPrefix() {
        long prefix = lastPrefix.incrementAndGet();
        prefixes.put(prefix, KeyRanges.NONE);
        return prefix;
    }

    /** Lets other entries take the memory of those with this prefix. */
    void discard(long prefix) {
        if (prefixes.remove(prefix) != null) {
            schedulePurge();
            if (isShrinkScheduled.compareAndSet(false, true)) {
                background.execute(this::shrink);
            }
        }
    }

    /** Readers wait for at most one step. */
    @SuppressWarnings(
            "ThreadPriorityCheck") // A monitor is not fair, so this thread could otherwise take it again at once.
    private void shrink() {
        isShrinkScheduled.set(false);
        for (CacheShard shard : shards) {
            for (int step = 0; step < 2 * CacheShard.MAX_CHUNKS && shard.shrink(); step++) {
                Thread.yield();
            }
        }
    }

    /** Like {@link #discard(long)}, for some keys under the prefix. They include those of earlier calls. */
    void discard(long prefix, KeyRanges keys) {
        prefixes.replace(prefix, keys);
        schedulePurge();
    }

    private void schedulePurge() {
        shards.forEach(shard -> shard.retain(this::isReachable));
    }

    private boolean isReachable(ByteBuffer prefixedKey) {
        KeyRanges discarded = prefixes.get(prefixedKey.getLong());
        if (discarded == null || discarded.isEmpty()) {
            return discarded != null;
        }
        byte[] key = new byte[prefixedKey.remaining()];
        prefixedKey.get(key);
        return !discarded.contains(Bytes.wrap(key));
    }
}
