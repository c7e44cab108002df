package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.pacing.BackgroundJob;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.rocksdb.RocksDBException;

/**
 * Compacts ranges of deleted {@link DataKeys}, which RocksDB itself would do only after enough further writes.
 *
 * <p>Even a small range is expensive: its tombstones are in level 0, whose files overlap the whole level below. So
 * compactions are paced, and dropped collections wait until they are worth one.
 *
 * <p>Thread-safe. No method blocks; the work runs on the {@link MaintenanceThread}.
 */
final class RocksCompactor {
    /** Further ranges are left to RocksDB's own compactions. */
    private static final int MAX_RANGES = 1_024;

    /** Dropped collections are compacted when they take this many bytes, or this fraction of the tables. */
    private static final long MAX_DROPPED_BYTES = 64L << 20;

    private static final int DROPPED_DIVISOR = 8;

    /** A run starts no further compaction after this time, so that other maintenance has its turn. */
    private static final long RUN_NANOS = 1_000_000_000;

    private final RocksDatabase database;
    private final AtomicReference<KeyRanges> due = new AtomicReference<>(KeyRanges.NONE);
    private final AtomicReference<KeyRanges> newlyDropped = new AtomicReference<>(KeyRanges.NONE);

    /** At most one range: a compaction takes whole files, and later scans report what it has left. */
    private final AtomicReference<KeyRanges> tombstones = new AtomicReference<>(KeyRanges.NONE);

    private volatile long lastRunNanos;
    private volatile long endedNanos = System.nanoTime();

    /** The dropped collections that are too small so far. Confined to the maintenance thread. */
    private KeyRanges dropped = KeyRanges.NONE;

    RocksCompactor(RocksDatabase database) {
        this.database = database;
    }

    /** Records the range tombstones of a batch. */
    void deleted(KeyRanges cleared, KeyRanges collections) {
        due.accumulateAndGet(cleared, RocksCompactor::limitedUnion);
        newlyDropped.accumulateAndGet(collections, RocksCompactor::limitedUnion);
    }

    /** Records a range in which a scan has stopped because of its tombstones. */
    void crossed(byte[] from, byte[] end) {
        KeyRanges range = new KeyRanges(List.of(Bytes.wrap(from), Bytes.wrap(end)));
        tombstones.updateAndGet(earlier -> {
            KeyRanges both = earlier.union(range);
            return both.bounds().size() == 2 ? both : range;
        });
    }

    private static KeyRanges limitedUnion(KeyRanges earlier, KeyRanges later) {
        return later.isEmpty() || earlier.bounds().size() >= 2 * MAX_RANGES ? earlier : earlier.union(later);
    }

    /** Starts a run if there is work and the pause is over. */
    void resume() {
        if (!isPaused()
                && !(due.get().isEmpty()
                        && newlyDropped.get().isEmpty()
                        && tombstones.get().isEmpty())) {
            database.maintenance.submit(this::run);
        }
    }

    private boolean isPaused() {
        return System.nanoTime() - endedNanos < database.pacer.pauseNanos(BackgroundJob.RECLAMATION, lastRunNanos);
    }

    private void run() throws RocksDBException {
        if (isPaused()) {
            return;
        }
        weighDropped();
        if (due.get().isEmpty() && tombstones.get().isEmpty()) {
            return;
        }
        database.blobs.stopCollecting();
        long startNanos = System.nanoTime();
        try {
            compact(startNanos + RUN_NANOS);
        } finally {
            endedNanos = System.nanoTime();
            lastRunNanos = endedNanos - startNanos;
            database.blobs.adjust();
        }
    }

    private void weighDropped() {
        KeyRanges all = limitedUnion(dropped, newlyDropped.getAndSet(KeyRanges.NONE));
        long bytes = 0;
        for (int index = 0; index < all.bounds().size(); index += 2) {
            bytes += database.sizeBytes(RocksFamily.DATA, bound(all, index), bound(all, index + 1));
        }
        long tableBytes = database.aggregatedProperty("rocksdb.live-sst-files-size");
        boolean isDue = bytes > Math.min(MAX_DROPPED_BYTES, tableBytes / DROPPED_DIVISOR);
        if (isDue) {
            due.accumulateAndGet(all, RocksCompactor::limitedUnion);
        }
        // If there are so many, RocksDB has compacted most of them.
        dropped = isDue || all.bounds().size() >= 2 * MAX_RANGES ? KeyRanges.NONE : all;
    }

    private void compact(long deadlineNanos) throws RocksDBException {
        MaintenanceThread maintenance = database.maintenance;
        KeyRanges run = tombstones.getAndSet(KeyRanges.NONE);
        if (!run.isEmpty()) {
            maintenance.rewrite(database.handle(RocksFamily.DATA), bound(run, 0), bound(run, 1));
        }
        do {
            KeyRanges ranges = due.getAndUpdate(all -> all.isEmpty()
                    ? all
                    : new KeyRanges(all.bounds().subList(2, all.bounds().size())));
            if (ranges.isEmpty()) {
                return;
            }
            maintenance.compact(database.handle(RocksFamily.DATA), bound(ranges, 0), bound(ranges, 1));
        } while (maintenance.isActive() && System.nanoTime() - deadlineNanos < 0);
    }

    private static byte[] bound(KeyRanges ranges, int index) {
        return ranges.bounds().get(index).toArray();
    }
}
