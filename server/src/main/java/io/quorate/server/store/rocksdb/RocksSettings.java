package io.quorate.server.store.rocksdb;

/**
 * Memory and thread settings for the RocksDB stores of one process.
 *
 * @param cacheBytes the block cache for data, filters and indexes; memtables are charged to it
 * @param writeBufferBytes the total memtable size that triggers a flush
 * @param backgroundJobs the concurrent flushes and compactions of one store, at least 2
 */
public record RocksSettings(long cacheBytes, long writeBufferBytes, int backgroundJobs) {
    /**
     * One flush and two compactions. Each checkpoint adds a file to every column family, so RocksDB would stop all writes
     * if the small families had to wait for a long compaction of the data.
     */
    private static final int BACKGROUND_JOBS = 3;

    /** The settings of a worker on a machine with 1 GiB. */
    public static final RocksSettings DEFAULT = within(96L << 20);

    /** Returns settings for a memory budget, of which memtables may use two thirds. */
    public static RocksSettings within(long bytes) {
        return new RocksSettings(bytes, bytes / 3 * 2, BACKGROUND_JOBS);
    }

    public RocksSettings {
        if (writeBufferBytes <= 0 || cacheBytes < writeBufferBytes || backgroundJobs < 2) {
            throw new IllegalArgumentException(
                    "The cache must hold the write buffers, and backgroundJobs must be at least 2");
        }
    }
}
