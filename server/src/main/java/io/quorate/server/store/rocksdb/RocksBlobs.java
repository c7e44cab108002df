package io.quorate.server.store.rocksdb;

import io.quorate.server.store.CloseGuard;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the large values of a column family in blob files, which compactions do not rewrite, and reclaims their space.
 *
 * <p>RocksDB deletes a blob file when compactions have dropped all references to it. Its garbage collection moves the
 * live values out of the oldest files, but does so in every compaction, even if there is no garbage. It is therefore
 * switched on only while more than half of the bytes are garbage.
 *
 * <p>Thread-safe. Changing RocksDB's options syncs a file and may wait for writes, so it has a thread of its own.
 */
final class RocksBlobs {
    private static final Logger LOG = LoggerFactory.getLogger(RocksBlobs.class);

    private static final long MIN_GARBAGE_BYTES = 16L << 20;

    /** One compaction collects a quarter of the files, up to this number, which limits its duration and disk space. */
    private static final int MAX_COLLECTED_FILES = 32;

    /** Further ranges are left to the automatic compactions. */
    private static final int MAX_QUEUED_TASKS = 4_096;

    /** The pause after a search for garbage, as a multiple of its duration. */
    private static final int SEARCH_PAUSE_FACTOR = 50;

    private static final long IDLE_SECONDS = 30;

    private final RocksDB db;
    private final ColumnFamilyHandle family;
    private final CloseGuard guard;
    private final BooleanSupplier corrupted;
    private final CompactRangeOptions compaction = new CompactRangeOptions().setExclusiveManualCompaction(false);
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_QUEUED_TASKS),
            Thread.ofPlatform().daemon().name("store-blobs").factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private volatile boolean enabled;
    private long nextSearchNanos = System.nanoTime();

    /** The share of the files that RocksDB was last told to collect; negative while it writes none. */
    private volatile double collectedShare = -1;

    private interface Task {
        void run() throws RocksDBException;
    }

    RocksBlobs(RocksDB db, ColumnFamilyHandle family, CloseGuard guard, BooleanSupplier corrupted) {
        this.db = db;
        this.family = family;
        this.guard = guard;
        this.corrupted = corrupted;
    }

    /** Makes flushes and compactions write blob files, after a short delay. Does not block. */
    void enable() {
        if (!enabled) {
            enabled = true;
            submit(this::adjust);
        }
    }

    boolean areWritten() {
        return collectedShare >= 0;
    }

    /** Called after each compaction, because only compactions find and remove garbage. */
    void compacted() {
        if (enabled) {
            submit(() -> {
                adjust();
                findGarbage();
            });
        }
    }

    /**
     * Frees the space of a range that a tombstone covers. Requires a database permit. Deleting whole tables is cheaper
     * than compacting them, but RocksDB would never count their blobs as garbage.
     *
     * @param hasSnapshots whether a snapshot may still read the range
     */
    void reclaim(byte[] from, byte[] end, boolean hasSnapshots) throws RocksDBException {
        if (files() > 0 && !corrupted.getAsBoolean()) {
            submit(() -> {
                db.compactRange(family, from, end, compaction);
                adjust();
            });
        } else if (!hasSnapshots) {
            db.deleteFilesInRanges(family, List.of(from, end), false);
        }
    }

    private long files() throws RocksDBException {
        return db.getLongProperty(family, "rocksdb.num-blob-files");
    }

    private long bytes() throws RocksDBException {
        return db.getLongProperty(family, "rocksdb.live-blob-file-size");
    }

    private void adjust() throws RocksDBException {
        long files = files();
        long garbageBytes = db.getLongProperty(family, "rocksdb.live-blob-file-garbage-size");

        boolean collects = garbageBytes > Math.max(MIN_GARBAGE_BYTES, bytes() / 2);
        // RocksDB rounds the number of files down.
        double share = collects ? Math.min(1, (Math.clamp(files / 4, 1, MAX_COLLECTED_FILES) + 0.5) / files) : 0;
        if (enabled && share != collectedShare) {
            db.setOptions(
                    family,
                    MutableColumnFamilyOptions.builder()
                            .setEnableBlobFiles(true)
                            .setEnableBlobGarbageCollection(collects)
                            .setBlobGarbageCollectionAgeCutoff(share)
                            // Starts compactions without new writes, and even if all the garbage is in newer files.
                            .setBlobGarbageCollectionForceThreshold(0)
                            .build());
            collectedShare = share;
        }
    }

    /**
     * Compacts all tables if they are smaller than the blobs. RocksDB schedules compactions by the size of the tables, so
     * it would rarely merge a few tombstones or references with the older references that they replace.
     */
    private void findGarbage() throws RocksDBException {
        long startNanos = System.nanoTime();
        if (collectedShare == 0
                && startNanos - nextSearchNanos >= 0
                && bytes() > db.getLongProperty(family, "rocksdb.live-sst-files-size")) {
            db.compactRange(family, null, null, compaction);
            nextSearchNanos = System.nanoTime() + SEARCH_PAUSE_FACTOR * (System.nanoTime() - startNanos);
        }
    }

    private void submit(Task task) {
        thread.execute(() -> guard.ifOpen(() -> {
            try {
                if (!corrupted.getAsBoolean()) {
                    task.run();
                }
            } catch (RocksDBException e) {
                if (!thread.isShutdown()) {
                    LOG.warn(
                            "Maintenance of the blob files in {} failed; a later compaction resumes it: {}",
                            db.getName(),
                            e.getMessage());
                }
            }
        }));
    }

    /** Aborts the running task, so that closing the database need not wait for it. Requires a database permit. */
    void cancel() {
        thread.shutdown();
        compaction.setCanceled(true);
    }

    /** Called when no permits are left. */
    void close() {
        compaction.close();
    }
}
