package io.quorate.storage.store.rocksdb;

import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Keeps the large values of a column family in blob files, which compactions do not rewrite, and reclaims their space.
 *
 * <p>RocksDB deletes a blob file when compactions have dropped all references to it. Its garbage collection moves the
 * live values out of the oldest files, but does so in every compaction, even if there is no garbage. It is therefore
 * switched on only while more than half of the bytes are garbage, or while the disk is nearly full.
 *
 * <p>Thread-safe. The work runs on the {@link MaintenanceThread}.
 */
final class RocksBlobs {
    private static final long MIN_GARBAGE_BYTES = 16L << 20;

    /** The garbage that remains on a nearly full disk. */
    private static final long MIN_RECLAIMED_BYTES = 4L << 20;

    /** One compaction collects a quarter of the files, up to this number, which limits its duration and disk space. */
    private static final int MAX_COLLECTED_FILES = 32;

    private static final int MAX_MOVED_PER_FREED = 8;

    /** The pause after a search for garbage, as a multiple of its duration. */
    private static final int SEARCH_PAUSE_FACTOR = 50;

    private final RocksDB db;
    private final ColumnFamilyHandle family;
    private final MaintenanceThread maintenance;
    private volatile long freeBytes = Long.MAX_VALUE;
    private volatile boolean reclaims;
    private long nextSearchNanos = System.nanoTime();

    /** The share of the files that RocksDB was last told to collect. */
    private volatile double collectedShare;

    RocksBlobs(RocksDB db, ColumnFamilyHandle family, MaintenanceThread maintenance) {
        this.db = db;
        this.family = family;
        this.maintenance = maintenance;
    }

    /** Takes effect at the next {@link #adjust}. */
    void diskSpace(long freeBytes, boolean reclaims) {
        this.freeBytes = freeBytes;
        this.reclaims = reclaims;
    }

    /** Called after each compaction, because only compactions find and remove garbage. */
    void compacted() {
        maintenance.submit(() -> {
            adjust();
            findGarbage();
        });
    }

    /**
     * Frees the space of a range that a tombstone covers. Requires a database permit. Deleting whole tables is cheaper
     * than compacting them, but RocksDB would never count their blobs as garbage.
     *
     * @param hasSnapshots whether a snapshot may still read the range
     */
    void reclaim(byte[] from, byte[] end, boolean hasSnapshots) throws RocksDBException {
        if (files() > 0 && !maintenance.hasCorruptFiles()) {
            maintenance.submit(() -> {
                stopCollecting();
                maintenance.compact(family, from, end);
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

    private long garbageBytes() throws RocksDBException {
        return db.getLongProperty(family, "rocksdb.live-blob-file-garbage-size");
    }

    /** Starts or stops the garbage collection. For maintenance tasks only. */
    void adjust() throws RocksDBException {
        long files = Math.max(1, files());
        long bytes = bytes();
        long garbageBytes = garbageBytes();
        long toleratedBytes = reclaims ? MIN_RECLAIMED_BYTES : Math.max(MIN_GARBAGE_BYTES, bytes / 2);
        // A file is deleted only after its live values have been copied.
        boolean oneFileFits = (bytes - garbageBytes) / files < freeBytes / 2;
        if (garbageBytes > toleratedBytes && oneFileFits) {
            long fittingFiles = freeBytes / RocksReclaimer.FREE_SPACE_DIVISOR / Math.max(1, bytes / files);
            int collectedFiles = Math.clamp(Math.min(files / 4, fittingFiles), 1, MAX_COLLECTED_FILES);
            // RocksDB rounds the number of files down.
            collect(Math.min(1, (collectedFiles + 0.5) / files), true);
        } else {
            stopCollecting();
        }
    }

    /**
     * Moves all live values to new files, if that frees enough and the disk has room for them. Follows a full compaction,
     * which has found the garbage. For maintenance tasks only.
     */
    void collectAll() throws RocksDBException {
        long garbageBytes = garbageBytes();
        long liveBytes = bytes() - garbageBytes;
        if (garbageBytes > liveBytes / MAX_MOVED_PER_FREED
                && liveBytes < freeBytes / RocksReclaimer.FREE_SPACE_DIVISOR) {
            collect(1, false);
            maintenance.rewrite(family, null, null);
            stopCollecting();
        }
    }

    /** Precedes a manual compaction, because the collection does not end by itself. For maintenance tasks only. */
    void stopCollecting() throws RocksDBException {
        collect(0, true);
    }

    /** @param startsCompactions even without new writes, and if all the garbage is in newer files */
    private void collect(double share, boolean startsCompactions) throws RocksDBException {
        if (share != collectedShare) {
            db.setOptions(
                    family,
                    MutableColumnFamilyOptions.builder()
                            .setEnableBlobGarbageCollection(share > 0)
                            .setBlobGarbageCollectionAgeCutoff(share)
                            .setBlobGarbageCollectionForceThreshold(startsCompactions ? 0 : 1)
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
            maintenance.compact(family, null, null);
            nextSearchNanos = System.nanoTime() + SEARCH_PAUSE_FACTOR * (System.nanoTime() - startNanos);
        }
    }
}
