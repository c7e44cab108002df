package io.quorate.storage.store.rocksdb;

import io.quorate.storage.store.CloseGuard;
import io.quorate.storage.store.StorePacer;
import java.io.UncheckedIOException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the manual compactions of a database and the changes of its options, which sync a file and may wait for writes.
 * Tasks run in order and hold a database permit. They are skipped if the database has corrupt files. Thread-safe.
 */
final class MaintenanceThread {
    private static final Logger LOG = LoggerFactory.getLogger(MaintenanceThread.class);

    /** The work of further tasks is left to later compactions. */
    private static final int MAX_QUEUED_TASKS = 4_096;

    private static final long IDLE_SECONDS = 30;

    interface Task {
        void run() throws RocksDBException, InterruptedException;
    }

    private final RocksDB db;
    private final CloseGuard guard;
    private final StorePacer pacer;
    private final BooleanSupplier corrupted;
    private final CompactRangeOptions compaction = new CompactRangeOptions().setExclusiveManualCompaction(false);
    private final CompactRangeOptions rewriting = new CompactRangeOptions()
            .setExclusiveManualCompaction(false)
            .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_QUEUED_TASKS),
            Thread.ofPlatform().daemon().name("store-maintenance").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    MaintenanceThread(RocksDB db, CloseGuard guard, StorePacer pacer, BooleanSupplier corrupted) {
        this.pacer = pacer;
        this.db = db;
        this.guard = guard;
        this.corrupted = corrupted;
    }

    void submit(Task task) {
        thread.execute(() -> guard.ifOpen(() -> {
            try {
                if (isActive()) {
                    task.run();
                }
            } catch (RocksDBException | UncheckedIOException e) {
                if (!thread.isShutdown()) {
                    LOG.warn("Maintenance of {} failed, and is resumed later: {}", db.getName(), e.getMessage());
                }
            } catch (InterruptedException cancelled) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    /** Whether tasks may start or continue. */
    boolean isActive() {
        return !thread.isShutdown() && !hasCorruptFiles();
    }

    boolean hasCorruptFiles() {
        return corrupted.getAsBoolean();
    }

    /** Compacts a range, which null leaves unbounded. For tasks only. */
    void compact(ColumnFamilyHandle family, byte @Nullable [] from, byte @Nullable [] end) throws RocksDBException {
        compact(family, from, end, compaction);
    }

    /** Also rewrites the last level, to which RocksDB may move a file with all its tombstones. For tasks only. */
    void rewrite(ColumnFamilyHandle family, byte @Nullable [] from, byte @Nullable [] end) throws RocksDBException {
        compact(family, from, end, rewriting);
    }

    private void compact(
            ColumnFamilyHandle family, byte @Nullable [] from, byte @Nullable [] end, CompactRangeOptions how)
            throws RocksDBException {
        pacer.awaited(true);
        try {
            db.compactRange(family, from, end, how);
        } finally {
            pacer.awaited(false);
        }
    }

    /** Aborts the running task, so that closing the database need not wait for it. Requires a database permit. */
    void cancel() {
        thread.shutdownNow();
        compaction.setCanceled(true);
        rewriting.setCanceled(true);
    }

    /** Called when no permits are left. */
    void close() {
        compaction.close();
        rewriting.close();
    }
}
