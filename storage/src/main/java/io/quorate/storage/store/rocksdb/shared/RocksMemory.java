package io.quorate.storage.store.rocksdb.shared;

import static io.quorate.storage.store.rocksdb.shared.RocksSettings.STORES_PER_PROCESS;

import io.quorate.platform.threads.BackgroundThreads;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.cache.RecordCache;
import org.rocksdb.Env;
import org.rocksdb.LRUCache;
import org.rocksdb.Priority;
import org.rocksdb.WriteBufferManager;

/**
 * The caches and the memtable budget shared by the RocksDB stores of one process.
 *
 * <p>Thread-safe. Each store holds its own native references, so the order of closing does not matter.
 */
public record RocksMemory(RocksSettings settings, LRUCache cache, WriteBufferManager writeBuffers, RecordCache records)
        implements AutoCloseable {
    private static final int CACHE_SHARD_BITS = 2;

    /** The share of the cache in which data blocks do not evict indexes and filters. */
    private static final double INDEX_CACHE_SHARE = 0.5;

    /** Loads the native library, and fails if it cannot. The memory itself is allocated on demand. */
    public static RocksMemory allocate(RocksSettings settings) throws StoreOpenException {
        RocksLibrary.load();
        // RocksDB's threads serve the whole process, but it would start only as many as one store needs.
        BackgroundThreads.startNative(
                BackgroundThreads.withFullShare("flush"),
                () -> Env.getDefault().setBackgroundThreads(STORES_PER_PROCESS, Priority.HIGH));
        int compactions = STORES_PER_PROCESS * (RocksSettings.BACKGROUND_JOBS - 1);
        BackgroundThreads.startNative(
                BackgroundThreads.named("compaction"),
                () -> Env.getDefault().setBackgroundThreads(compactions, Priority.LOW));
        var cache = new LRUCache(settings.cacheBytes(), CACHE_SHARD_BITS, false, INDEX_CACHE_SHARE);
        var writeBuffers = new WriteBufferManager(settings.writeBufferBytes(), cache);
        return new RocksMemory(
                settings,
                cache,
                writeBuffers,
                new RecordCache(settings.recordCacheBytes(), settings.maxRecordCacheBytes()));
    }

    @Override
    public void close() {
        writeBuffers.close();
        cache.close();
    }
}
