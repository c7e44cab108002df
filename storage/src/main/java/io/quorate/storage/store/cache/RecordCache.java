package io.quorate.storage.store.cache;

import io.quorate.api.Bytes;
import io.quorate.core.activity.CacheUsage;
import io.quorate.core.log.KeyRanges;
import io.quorate.platform.threads.BackgroundThreads;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The memory that {@link CachedReplica}s share. It is allocated as records arrive, and freed after a replica has discarded
 * them. Beyond a guaranteed size, the cache borrows memory that nothing else uses (ADR 148). Thread-safe.
 */
public final class RecordCache {
    private static final int MIN_SHARDS = 16;

    /** The key filters may take the guaranteed size divided by this, on the heap. */
    private static final int FILTERS_DIVISOR = 32;

    /** There is no end of absent keys. They may take the guaranteed size, or an eighth of the maximum, divided by this. */
    private static final int ABSENT_DIVISOR = 64;

    /** While it borrows, the cache checks the spare memory this often, and later by the time in which that could be used up. */
    private static final long MIN_CHECK_MILLIS = 20;

    private static final long MAX_CHECK_MILLIS = 1_000;
    private static final long MAX_BYTES_PER_MILLI = 4 << 20;

    /** A cache that borrows less than this is checked only when it grows, and rarely otherwise. */
    private static final long MIN_WATCHED_BYTES = 8 << 20;

    private static final long IDLE_CHECK_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long SCANNER_IDLE_SECONDS = 30;

    /** About what an entry takes for its header, prefix, padding and index slot. */
    static final long ENTRY_OVERHEAD_BYTES = 40;

    private final long guaranteedBytes;
    private final long maxBytes;
    private volatile long limitBytes;
    private volatile @Nullable Thread borrower;

    /** Secret, so that clients cannot choose keys that collide. */
    final long seed = new SecureRandom().nextLong();

    final KeyFilter.Shared filters;

    private final List<CacheShard> shards;
    private final AtomicLong lastPrefix = new AtomicLong();
    private final LongAdder reads = new LongAdder();
    private final LongAdder misses = new LongAdder();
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

    /** @param maxBytes up to which it may {@link #borrow} */
    public RecordCache(long guaranteedBytes, long maxBytes) {
        this.guaranteedBytes = guaranteedBytes;
        this.maxBytes = maxBytes;
        long count = Math.max(MIN_SHARDS, Math.ceilDiv(maxBytes, CacheShard.MAX_BYTES));
        long absentBytes = Math.max(guaranteedBytes, maxBytes / 8) / ABSENT_DIVISOR;
        shards = Stream.generate(
                        () -> new CacheShard(maxBytes / count, absentBytes / count, () -> LockSupport.unpark(borrower)))
                .limit(count)
                .toList();
        filters = new KeyFilter.Shared(
                seed,
                new Semaphore(Math.clamp(guaranteedBytes / FILTERS_DIVISOR / Long.BYTES, 0, Integer.MAX_VALUE)),
                background);
        resize(guaranteedBytes);
    }

    /**
     * Adjusts the size to the spare memory until the calling thread is interrupted, and then returns what it has borrowed.
     *
     * @param spareBytes how much more memory the process may take; negative if it must return some
     */
    public void borrow(LongSupplier spareBytes) {
        borrower = Thread.currentThread();
        try {
            while (maxBytes > guaranteedBytes) {
                long bytes = bytes();
                long spare = spareBytes.getAsLong();
                resize(Math.clamp(bytes + spare, guaranteedBytes, maxBytes));
                // What was needed during the resizing has not been seen yet.
                if (bytes <= limitBytes + MIN_WATCHED_BYTES) {
                    Thread.sleep(Math.clamp(spare / MAX_BYTES_PER_MILLI, MIN_CHECK_MILLIS, MAX_CHECK_MILLIS));
                }
                if (bytes() < guaranteedBytes + MIN_WATCHED_BYTES) {
                    LockSupport.parkNanos(IDLE_CHECK_NANOS);
                }
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } finally {
            resize(guaranteedBytes);
        }
    }

    private void resize(long bytes) {
        limitBytes = bytes;
        for (CacheShard shard : shards) {
            shard.resize(bytes / shards.size());
        }
    }

    /** Counts the read of a key or page. */
    public void read() {
        reads.increment();
    }

    /** Counts one of those that the store had to answer. */
    public void missed() {
        misses.increment();
    }

    public CacheUsage usage() {
        return new CacheUsage(bytes(), limitBytes, Optional.of(reads.sum()), misses.sum());
    }

    /** A loop, because an idle process must allocate next to nothing. */
    private long bytes() {
        long bytes = 0;
        for (CacheShard shard : shards) {
            bytes += shard.bytes();
        }
        return bytes;
    }

    long limitBytes() {
        return limitBytes;
    }

    long misses() {
        return misses.sum();
    }

    /** Returns the part of its memory that only an eviction would free. */
    long liveBytes() {
        return shards.stream().mapToLong(CacheShard::liveBytes).sum();
    }

    CacheShard shard(long hash) {
        return shards.get((int) (((hash >>> Integer.SIZE) * shards.size()) >>> Integer.SIZE));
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
