package io.quorate.storage.store.rocksdb;

import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.Shrinkage;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the compactions of a database within the free disk space, and frees the space of deleted records: once on request or
 * after a {@link Shrinkage}, and continually on a nearly full disk.
 *
 * <p>RocksDB drops a deleted or overwritten record only in a compaction, and starts one only after enough writes, which a
 * nearly full disk rejects. On such a disk, all tables are therefore compacted whenever the database has
 * changed. A compaction deletes its input only when its output is complete, so its size is limited as the disk fills up.
 *
 * <p>Thread-safe. The work runs on the {@link MaintenanceThread}.
 */
final class RocksReclaimer {
    private static final Logger LOG = LoggerFactory.getLogger(RocksReclaimer.class);

    /** A compaction may read this fraction of the free space: four workers that share a disk run two each. */
    static final int FREE_SPACE_DIVISOR = 8;

    private static final long MIN_COMPACTION_BYTES = 8L << 20;
    private static final long RETRY_NANOS = 10_000_000_000L;

    /** The stores of a process usually share a disk, so they take turns. */
    private static final Lock FULL_COMPACTION = new ReentrantLock(true);

    private final RocksDatabase database;
    private final RocksReplicas replicas;
    private final RocksExpiries expiries;
    private final Shrinkage shrinkage;
    private final AtomicInteger pendingRequests = new AtomicInteger();
    private volatile boolean reclaims;
    private volatile long wantedLimitBytes = RocksOptions.MAX_COMPACTION_BYTES;
    private volatile long limitBytes = RocksOptions.MAX_COMPACTION_BYTES;
    private long compactedSequence = -1;
    private long nextRunNanos = System.nanoTime();

    RocksReclaimer(RocksDatabase database, RocksReplicas replicas, RocksExpiries expiries, Shrinkage shrinkage) {
        this.shrinkage = shrinkage;
        this.database = database;
        this.replicas = replicas;
        this.expiries = expiries;
    }

    void compact() {
        pendingRequests.incrementAndGet();
    }

    boolean isCompacting() {
        return pendingRequests.get() > 0 && database.maintenance.isActive();
    }

    /** Implements {@link io.quorate.core.port.KeyValueStore#diskSpace}. */
    void diskSpace(long freeBytes, boolean reclaims) {
        long usableBytes = freeBytes < 0 ? Long.MAX_VALUE : freeBytes;
        this.reclaims = reclaims;
        // A power of two changes rarely.
        wantedLimitBytes = Math.clamp(
                Long.highestOneBit(usableBytes / FREE_SPACE_DIVISOR),
                MIN_COMPACTION_BYTES,
                RocksOptions.MAX_COMPACTION_BYTES);
        database.blobs.diskSpace(usableBytes, reclaims);
        if (shrinkage.isWorthCompacting()) {
            pendingRequests.compareAndSet(0, 1);
        }
        if (reclaims || isCompacting() || wantedLimitBytes != limitBytes) {
            database.maintenance.submit(this::run);
        }
        database.compactor.resume();
    }

    /** Pauses for as long as the last run took, which leaves half of the time to the collection of blob files. */
    private void run() throws RocksDBException, InterruptedException {
        long startNanos = System.nanoTime();
        if (startNanos - nextRunNanos < 0) {
            return;
        }
        // Remains if this run fails.
        nextRunNanos = startNanos + RETRY_NANOS;
        long wantedBytes = wantedLimitBytes;
        if (wantedBytes != limitBytes) {
            database.limitCompactions(wantedBytes);
            limitBytes = wantedBytes;
        }
        int requests = pendingRequests.get();
        if (requests > 0 || (reclaims && database.lastSequence() != compactedSequence)) {
            compactAll();
        }
        if (requests > 0) {
            replicas.flush();
            database.maintenance.compact(database.handle(RocksFamily.EXPIRY), null, null);
            database.blobs.collectAll();
            pendingRequests.addAndGet(-requests);
            LOG.info(
                    "Compacted {} in {} s.",
                    database.directory,
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
        }
        database.blobs.adjust();
        long endNanos = System.nanoTime();
        nextRunNanos = endNanos + (endNanos - startNanos);
    }

    private void compactAll() throws RocksDBException, InterruptedException {
        shrinkage.reset();
        // Deletes the keys of dropped replicas.
        replicas.flush();
        long sequence = database.lastSequence();
        database.blobs.stopCollecting();
        FULL_COMPACTION.lockInterruptibly();
        try {
            for (RocksFamily family : RocksFamily.GENERATIONS) {
                database.maintenance.compact(database.handle(family), null, null);
            }
        } finally {
            FULL_COMPACTION.unlock();
        }
        compactedSequence = sequence;
        // These deletions change the database, so they need another compaction.
        replicas.states.keySet().forEach(this::purgeExpiries);
    }

    private void purgeExpiries(int partition) {
        byte[] from = new byte[0];
        while (from != null && database.maintenance.isActive()) {
            synchronized (replicas.lock(partition)) {
                ReplicaState state = replicas.state(partition);
                from = state == null ? null : expiries.purge(state, from);
            }
        }
    }
}
