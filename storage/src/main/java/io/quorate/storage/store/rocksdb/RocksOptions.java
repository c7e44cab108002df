package io.quorate.storage.store.rocksdb;

import io.quorate.platform.files.Closing;
import io.quorate.storage.store.StorePacer;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RateLimiter;
import org.rocksdb.RateLimiterMode;
import org.rocksdb.ReadOptions;
import org.rocksdb.WriteOptions;

/** RocksDB options: no write-ahead log, atomic flush of all column families, and minimal idle work. */
final class RocksOptions implements AutoCloseable {
    private static final long RECORDS_BUFFER_BYTES = 32L << 20;
    private static final long META_BUFFER_BYTES = 4L << 20;
    private static final long DEFAULT_BUFFER_BYTES = 64L << 10;
    private static final long FILE_BYTES = 32L << 20;
    private static final long BLOCK_BYTES = 8L << 10;
    private static final int BLOOM_BITS_PER_KEY = 10;

    /** An index spells out only every so many keys. Otherwise memory would hold all long keys that share a long prefix. */
    private static final int INDEX_RESTART_INTERVAL = 16;

    /** Not left to RocksDB's default, because the previous release must be able to read the tables after a rollback. */
    private static final int TABLE_FORMAT = 7;

    /**  Smaller values stay in the tables, where the block cache serves them. */
    private static final long MIN_BLOB_BYTES = 16L << 10;

    /** Faster than the default level of 3, because compaction limits the sustained write rate. */
    private static final int ZSTD_LEVEL = 1;

    /** A file that is synced only at its end holds up the log's writes for as long as the disk needs for all of it. */
    private static final long BYTES_PER_SYNC = 512L << 10;

    /** The files in level 0 that start a compaction. Checkpoints are small, so this is twice RocksDB's default. */
    private static final int COMPACTION_FILES = 8;

    /** The data has this many more, because each of its compactions rewrites the whole level below (ADR 110). */
    private static final int EXTRA_DATA_FILES = 6;

    /** RocksDB's defaults for the numbers of such files that slow writes down and stop them. */
    private static final int SLOWDOWN_FILES = 20;

    private static final int STOP_FILES = 36;

    /** RocksDB's defaults for the input of one compaction, and for the size of the level below level 0. */
    static final long MAX_COMPACTION_BYTES = 25 * FILE_BYTES;

    private static final long BASE_LEVEL_BYTES = 256L << 20;

    /** With more files in level 0, compactions are paced only while requests are short of CPU time. */
    static final int USUAL_FILES = COMPACTION_FILES + EXTRA_DATA_FILES + 3;

    /** A paced flush pauses after each write of this size, which takes less than a millisecond. */
    private static final long WRITE_BYTES = 64L << 10;

    private static final long READ_AHEAD_BYTES = 256L << 10;

    /** A paced compaction works for about a sixth of each such period. */
    private static final long PACING_MICROS = 4_000;

    /** The blocks of a deleted file leave the cache, which would otherwise fill with them. RocksDB gives up after about so many misses for each hit. */
    private static final int UNCACHE_AGGRESSIVENESS = 10_000;

    private static final long INFO_LOG_BYTES = 1L << 20;
    private static final int INFO_LOG_FILES = 2;

    /** Native objects, closed in reverse order of creation. */
    private final Deque<AutoCloseable> natives = new ArrayDeque<>();

    final CorruptionListener corruptionListener = track(new CorruptionListener());
    final DBOptions database;

    /** In the order of {@link RocksFamily}, which is also the order of the handles. */
    final List<ColumnFamilyDescriptor> families;

    final WriteOptions writeWithoutWal;
    final FlushOptions flush;
    final ReadOptions read;

    /** RocksDB charges it only with flushes and compactions. */
    private final RateLimiter limiter = track(
            new RateLimiter(StorePacer.UNLIMITED, PACING_MICROS, RateLimiter.DEFAULT_FAIRNESS, RateLimiterMode.ALL_IO));

    private final boolean corrupted;
    private final BloomFilter bloom;

    /** @param corrupted whether the database is known to have corrupt files */
    RocksOptions(RocksMemory memory, boolean corrupted) {
        this.corrupted = corrupted;
        bloom = track(new BloomFilter(BLOOM_BITS_PER_KEY, false));
        database = databaseOptions(memory);
        families = Stream.of(RocksFamily.values())
                .map(family -> new ColumnFamilyDescriptor(family.nameBytes(), options(memory, family)))
                .toList();
        writeWithoutWal = track(new WriteOptions()).setDisableWAL(true);
        flush = track(new FlushOptions()).setWaitForFlush(true).setAllowWriteStall(true);
        read = track(new ReadOptions());
    }

    private DBOptions databaseOptions(RocksMemory memory) {
        return track(new DBOptions())
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setAtomicFlush(true)
                // With paranoid checks a corrupt database fails to open or rejects writes; without them RocksDB hangs
                // on a full disk.
                .setParanoidChecks(!corrupted)
                .setListeners(List.of(corruptionListener))
                .setWriteBufferManager(memory.writeBuffers())
                .setMaxBackgroundJobs(RocksSettings.BACKGROUND_JOBS)
                .setRateLimiter(limiter)
                .setCompactionReadaheadSize(READ_AHEAD_BYTES)
                .setWritableFileMaxBufferSize(WRITE_BYTES)
                .setBytesPerSync(BYTES_PER_SYNC)
                .setStrictBytesPerSync(true)
                .setMaxOpenFiles(memory.settings().openFiles())
                .setMaxFileOpeningThreads(1)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0)
                .setSkipStatsUpdateOnDbOpen(true)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(INFO_LOG_BYTES)
                .setKeepLogFileNum(INFO_LOG_FILES);
    }

    private ColumnFamilyOptions options(RocksMemory memory, RocksFamily family) {
        int extraFiles = family == RocksFamily.DATA ? EXTRA_DATA_FILES : 0;
        return switch (family) {
            case UNUSED -> options(memory, DEFAULT_BUFFER_BYTES);
            case DATA, IDEMPOTENCY, EXPIRY ->
                options(memory, RECORDS_BUFFER_BYTES)
                        .setLevel0FileNumCompactionTrigger(COMPACTION_FILES + extraFiles)
                        .setLevel0SlowdownWritesTrigger(SLOWDOWN_FILES + extraFiles)
                        .setLevel0StopWritesTrigger(STOP_FILES + extraFiles)
                        .setEnableBlobFiles(family == RocksFamily.DATA)
                        .setMinBlobSize(MIN_BLOB_BYTES)
                        .setBlobFileSize(FILE_BYTES)
                        .setBlobCompressionType(CompressionType.LZ4_COMPRESSION)
                        .setCompressionType(CompressionType.LZ4_COMPRESSION)
                        .setBottommostCompressionType(CompressionType.ZSTD_COMPRESSION)
                        .setBottommostCompressionOptions(track(new CompressionOptions())
                                .setLevel(ZSTD_LEVEL)
                                .setEnabled(true));
            case META -> options(memory, META_BUFFER_BYTES).setCompressionType(CompressionType.NO_COMPRESSION);
        };
    }

    private ColumnFamilyOptions options(RocksMemory memory, long bufferBytes) {
        BlockBasedTableConfig table = new BlockBasedTableConfig()
                .setFormatVersion(TABLE_FORMAT)
                .setBlockCache(memory.cache())
                .setBlockSize(BLOCK_BYTES)
                .setFilterPolicy(bloom)
                // A whole index or filter that misses the cache would be read from its file for a single key.
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setIndexBlockRestartInterval(INDEX_RESTART_INTERVAL)
                .setPinTopLevelIndexAndFilter(true)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinL0FilterAndIndexBlocksInCache(true);
        Properties withoutSetter = new Properties();
        withoutSetter.setProperty("uncache_aggressiveness", String.valueOf(UNCACHE_AGGRESSIVENESS));
        // A file's index is in memory until the file ends. With long keys that compress well, it far exceeds the data.
        withoutSetter.setProperty("target_file_size_is_upper_bound", "true");
        return track(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(withoutSetter))
                .setWriteBufferSize(bufferBytes)
                .setTargetFileSizeBase(FILE_BYTES)
                .setLevel0FileNumCompactionTrigger(COMPACTION_FILES)
                .setDisableAutoCompactions(corrupted)
                .setTableFormatConfig(table);
    }

    /** Whether corrupt files were known at the start, or have been found since. */
    boolean hasCorruptFiles() {
        return corrupted || corruptionListener.foundCorruption();
    }

    /** Returns the options that allow this many more files of data in level 0 than usual. */
    static MutableColumnFamilyOptions level0(int deferredFiles) {
        int extraFiles = EXTRA_DATA_FILES + deferredFiles;
        return MutableColumnFamilyOptions.builder()
                .setLevel0FileNumCompactionTrigger(COMPACTION_FILES + extraFiles)
                .setLevel0SlowdownWritesTrigger(SLOWDOWN_FILES + extraFiles)
                .setLevel0StopWritesTrigger(STOP_FILES + extraFiles)
                .build();
    }

    /** Returns how close this many files of data in level 0 are to stopping writes. */
    static int backlogPercent(int files) {
        return Math.clamp(100L * (files - EXTRA_DATA_FILES - SLOWDOWN_FILES) / (STOP_FILES - SLOWDOWN_FILES), 0, 100);
    }

    /** Also limits the level below level 0, because a compaction of level 0 rewrites all of it. */
    static MutableColumnFamilyOptions compactionLimit(long limitBytes) {
        return MutableColumnFamilyOptions.builder()
                .setMaxCompactionBytes(limitBytes)
                .setMaxBytesForLevelBase(Math.min(limitBytes, BASE_LEVEL_BYTES))
                .build();
    }

    /** Sets the limit of a {@link StorePacer}. */
    void pace(long bytesPerSecond) {
        limiter.setBytesPerSecond(bytesPerSecond);
    }

    private <T extends AutoCloseable> T track(T object) {
        natives.push(object);
        return object;
    }

    @Override
    public void close() {
        for (AutoCloseable each : natives) {
            Closing.quietly(each);
        }
        natives.clear();
    }
}
