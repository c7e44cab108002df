package io.quorate.core.worker;

import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.resource.Backpressure;
import io.quorate.core.replica.resource.Backpressure.MemoryHeadroom;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerMemory;
import java.util.function.IntConsumer;

/**
 * Limits the memory of a worker's replicas by evicting caches, trimming logs and applying backpressure.
 *
 * <p>Appends from other leaders are dropped only if the memtables are too large, which a local flush resolves. Dropping
 * them because of uncommitted entries could deadlock two workers.
 */
public final class MemoryLimiter {
    /** Fewer deleted records free too little disk space to be worth a checkpoint. */
    private static final int MANY_DELETIONS = 256;

    private final WorkerSettings settings;
    private final WorkerMemory memory;
    private final Backpressure backpressure;
    private final Replicas replicas;

    MemoryLimiter(WorkerSettings settings, WorkerMemory memory, Backpressure backpressure, Replicas replicas) {
        this.settings = settings;
        this.memory = memory;
        this.backpressure = backpressure;
        this.replicas = replicas;
    }

    ReplicaTotals totals() {
        int led = 0;
        long storedBytes = 0;
        long ledBytes = 0;
        long tableBytes = 0;
        long unflushedBytes = 0;
        long logBytes = 0;
        long uncommittedBytes = 0;
        long idempotencyRecords = 0;
        boolean awaitsClearing = false;
        boolean awaitsDrop = false;
        long deletions = 0;
        for (ReplicaRoles roles : replicas.all()) {
            Replica replica = roles.replica;
            led += roles.leads() ? 1 : 0;
            storedBytes += roles.sizeBytes();
            ledBytes += roles.leads() ? roles.sizeBytes() : 0;
            tableBytes += replica.table.bytes();
            unflushedBytes += replica.table.unflushedBytes();
            logBytes += replica.log.bytes();
            uncommittedBytes += roles.leads() ? replica.uncommittedBytes() : 0;
            idempotencyRecords += replica.table.idempotencyRecords();
            awaitsClearing |= replica.table.awaitsClearing();
            awaitsDrop |= replica.table.awaitsDrop();
            deletions += replica.table.deletions();
        }
        return new ReplicaTotals(
                replicas.all().size(),
                led,
                storedBytes,
                ledBytes,
                tableBytes,
                unflushedBytes,
                logBytes,
                uncommittedBytes,
                idempotencyRecords,
                memory.abortedSnapshots,
                backpressure.throttledWrites(),
                backpressure.backlogPercent(),
                awaitsClearing,
                awaitsDrop || deletions >= MANY_DELETIONS);
    }

    /** Frees memory if the tables or logs exceed their limits, by backpressure if necessary; returns the totals afterwards. */
    public ReplicaTotals limit(long tableBytes) {
        ReplicaTotals held = totals();
        memory.replicas(held.replicas());
        long maxLogBytes = settings.transferBytes();
        if (held.tableBytes() > tableBytes || held.logBytes() > maxLogBytes) {
            evict(held.tableBytes() - tableBytes);
            if (held.logBytes() > maxLogBytes) {
                trimLogs(maxLogBytes / 2 / held.replicas());
            }
            held = totals();
        }
        memory.tables.limit(tableBytes, held.tableBytes());
        backpressure.headroom(headroom(held, tableBytes));
        backpressure.flushBacklog(backlogPercent(held.unflushedBytes(), tableBytes));
        return held.backlogPercent() == backpressure.backlogPercent() ? held : totals();
    }

    /** A checkpoint starts at a quarter of the limit at the latest, so a store that keeps up stays below a third. */
    private static int backlogPercent(long unflushedBytes, long tableBytes) {
        long usualBytes = tableBytes / 3;
        double share = (double) (unflushedBytes - usualBytes) / Math.max(1, clientBytes(tableBytes) - usualBytes);
        return Math.clamp((long) (100 * share), 0, 100);
    }

    /** The rest is reserved for the entries of other leaders. */
    private static long clientBytes(long tableBytes) {
        return tableBytes / 4 * 3;
    }

    private MemoryHeadroom headroom(ReplicaTotals held, long tableBytes) {
        if (held.unflushedBytes() > tableBytes) {
            return MemoryHeadroom.NONE;
        }
        if (held.unflushedBytes() > clientBytes(tableBytes) || held.uncommittedBytes() > settings.requestBytes()) {
            return MemoryHeadroom.LOW;
        }
        boolean isReduced =
                held.unflushedBytes() > tableBytes / 2 || held.uncommittedBytes() > settings.requestBytes() / 2;
        return isReduced ? MemoryHeadroom.REDUCED : MemoryHeadroom.SUFFICIENT;
    }

    /** Drops flushed memtables, and then cached records, until about {@code wantedBytes} are free or none is left. */
    public void evict(long wantedBytes) {
        long freed = 0;
        for (ReplicaRoles roles : replicas.all()) {
            if (freed < wantedBytes) {
                freed += roles.replica.table.evictFlushed();
            }
        }
        memory.tables.caches.evict(wantedBytes - freed);
    }

    /** Passes each partition that this worker leads, because only their records are worth caching. */
    public void forEachLed(IntConsumer partitions) {
        replicas.all().stream()
                .filter(ReplicaRoles::leads)
                .forEach(roles -> partitions.accept(roles.replica.partition));
    }

    /** Gives up the spare memory that has not been needed since the last call. */
    public void discardUnused() {
        memory.tables.pool.discardUnused();
    }

    /** Trims each log to an equal share, except for entries that peers still need. */
    private void trimLogs(long share) {
        for (ReplicaRoles roles : replicas.all()) {
            trim(roles, share);
            if (roles.replica.log.bytes() > 2 * share) {
                // One entry can be larger than the share.
                trim(roles, 0);
            }
        }
    }

    private static void trim(ReplicaRoles roles, long retainedBytes) {
        Replica replica = roles.replica;
        roles.leader()
                .ifPresentOrElse(
                        leader -> leader.quorum.replicator.trimLogTo(retainedBytes),
                        () -> replica.log.trim(replica.table.applied().index(), retainedBytes));
    }
}
