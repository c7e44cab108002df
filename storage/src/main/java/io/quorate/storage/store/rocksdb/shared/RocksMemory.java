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
public final class RocksMemory implements AutoCloseable {
    private static final int CACHE_SHARD_BITS = 2;

    /** The share of the cache in which data blocks do not evict indexes and filters. */
    private static final double INDEX_CACHE_SHARE = 0.5;

    private final RocksSettings settings;
    private final LRUCache cache;
    private final WriteBufferManager writeBuffers;
    private final RecordCache records;

    private RocksMemory(RocksSettings settings) {
        this.settings = settings;
        this.cache = new LRUCache(settings.cacheBytes(), CACHE_SHARD_BITS, false, INDEX_CACHE_SHARE);
        this.writeBuffers = new WriteBufferManager(settings.writeBufferBytes(), cache);
        this.records = new RecordCache(settings.recordCacheBytes());
    }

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
        return new RocksMemory(settings);
    }

    public RocksSettings settings() {
        return settings;
    }

    public RecordCache records() {
        return records;
    }

    public LRUCache cache() {
        return cache;
    }

    public WriteBufferManager writeBuffers() {
        return writeBuffers;
    }

    @Override
    public void close() {
        writeBuffers.close();
        cache.close();
    }
}
