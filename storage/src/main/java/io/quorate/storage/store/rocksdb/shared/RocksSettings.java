package io.quorate.storage.store.rocksdb.shared;

/**
 * Memory and thread settings for the RocksDB stores of one process.
 *
 * @param cacheBytes the block cache for data, filters and indexes; memtables are charged to it
 * @param writeBufferBytes the total memtable size that triggers a flush
 * @param recordCacheBytes the cache of records in front of RocksDB
 * @param maxRecordCacheBytes the size up to which that cache borrows spare memory
 * @param openFiles the files that one store keeps open; a read from any other takes about four times as long
 */
public record RocksSettings(
        long cacheBytes, long writeBufferBytes, long recordCacheBytes, long maxRecordCacheBytes, int openFiles) {
    /**
     * One flush and two compactions for each store. Each checkpoint adds a file to every column family, so RocksDB would
     * stop all writes if the small families had to wait for a long compaction of the data.
     */
    public static final int BACKGROUND_JOBS = 3;

    /** Indexes, filters and memtables come first: the record cache gets only memory beyond this. */
    private static final long MIN_SHARED_BYTES = 96L << 20;

    private static final int MIN_OPEN_FILES = 256;

    /** An open file takes about a tenth of this beside the cache. */
    private static final long CACHE_BYTES_PER_FILE = 24L << 10;

    /** The workers of {@code quorate up} share a process without knowing of each other. */
    static final int STORES_PER_PROCESS = 4;

    /** The settings of a worker on a machine with 2 GiB. */
    public static final RocksSettings DEFAULT = within(200L << 20);

    /** Returns settings for a memory budget. Records may use two thirds of it, and memtables two thirds of the rest. */
    public static RocksSettings within(long bytes) {
        long cacheBytes = Math.max(Math.min(bytes, MIN_SHARED_BYTES), bytes / 3);
        return new RocksSettings(
                cacheBytes, cacheBytes / 3 * 2, bytes - cacheBytes, bytes - cacheBytes, MIN_OPEN_FILES);
    }

    /** Keeps as many files open as the memory allows, up to the store's share of the file descriptors. */
    public RocksSettings withDescriptors(int share) {
        long files = Math.min(share, Math.max(MIN_OPEN_FILES, cacheBytes / CACHE_BYTES_PER_FILE));
        return new RocksSettings(cacheBytes, writeBufferBytes, recordCacheBytes, maxRecordCacheBytes, (int) files);
    }

    /** Lets the record cache grow to this size, unless it is larger already. */
    public RocksSettings borrowingUpTo(long bytes) {
        return new RocksSettings(
                cacheBytes, writeBufferBytes, recordCacheBytes, Math.max(recordCacheBytes, bytes), openFiles);
    }

    public RocksSettings {
        if (writeBufferBytes <= 0 || cacheBytes < writeBufferBytes) {
            throw new IllegalArgumentException("The cache must hold the write buffers");
        }
    }
}
