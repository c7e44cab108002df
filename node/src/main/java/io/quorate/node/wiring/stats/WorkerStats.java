package io.quorate.node.wiring.stats;

import io.quorate.core.activity.MigrationState;
import io.quorate.core.activity.TransactionCounts;
import io.quorate.core.replica.index.ReplicaIndexes;
import io.quorate.http.watch.WatchMetrics;
import io.quorate.node.wiring.store.StoreStats;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.resp.pubsub.PubSubMetrics;
import io.quorate.search.LuceneSearch;
import io.quorate.storage.log.LogStats;

/**
 * A worker's statistics, sampled on the event loop about once a second and readable from any thread.
 *
 * @param partitionsHeld replicas on this worker
 * @param partitionsLed replicas that are leaders
 * @param storedBytes the estimated size of its replicas
 * @param ledBytes the same for its leaders
 * @param tableBytes the size of memtables and read caches
 * @param idempotencyRecords idempotency keys and sessions in all replicas
 * @param abortedSnapshots snapshots since startup that the writes to their partition have outrun
 * @param throttledWrites writes since startup whose response was delayed, because a store was behind
 * @param backlogPercent how far the store is behind: 0 while it keeps up, and 100 when writes have to stop
 * @param logBytes the size of the shared log's segments
 * @param freeBytes free disk space, or -1 if unknown
 * @param diskLow whether writes that add data are rejected
 * @param mapVersion the version of the worker's partition map
 * @param clockSteppedMillis the sum of wall-clock steps since startup
 * @param watches open watches
 * @param changesWatched changes sent to watches
 */
public record WorkerStats(
        int partitionsHeld,
        int partitionsLed,
        long storedBytes,
        long ledBytes,
        long tableBytes,
        long idempotencyRecords,
        long abortedSnapshots,
        long throttledWrites,
        int backlogPercent,
        long logBytes,
        long freeBytes,
        boolean diskLow,
        long mapVersion,
        long clockSteppedMillis,
        LogStats log,
        int watches,
        long changesWatched,
        ClientMemory.Usage clients,
        Redis redis,
        PubSubMetrics pubSub,
        StoreStats store,
        TransactionCounts.Totals transactions,
        LuceneSearch.Usage indexes,
        ReplicaIndexes.Lag indexLag) {
    /**
     * The statistics of the Redis server and of the commands that this worker's leaders run.
     *
     * @param port 0 if the worker does not listen for Redis clients
     * @param budgetsExceeded commands, transactions and scripts that were stopped since startup
     */
    public record Redis(
            int port,
            int connections,
            int blockedClients,
            int cachedScripts,
            long budgetsExceeded,
            long reclaimedPages,
            long evictedKeys,
            long partitionLocks,
            long longRequests,
            long redelivered,
            long undelivered,
            int trackingClients,
            long trackingFlushes,
            long forwarded,
            long masterSwitches,
            boolean isCutOff,
            MigrationState migrations) {}

    /** The statistics before the first sample. */
    public static final WorkerStats NONE = new WorkerStats(
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            -1,
            false,
            0,
            0,
            new LogStats(0, 0, 0, 0, 0, 0, 0, 0, false),
            0,
            0,
            new ClientMemory.Usage(0, 0, 0, 0, 0),
            new Redis(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, false, MigrationState.NONE),
            new PubSubMetrics(),
            StoreStats.NONE,
            TransactionCounts.Totals.NONE,
            LuceneSearch.Usage.NONE,
            ReplicaIndexes.Lag.NONE);

    /** Adds the statistics of the client servers and the store. */
    public WorkerStats with(
            ClientMemory.Usage ofClients,
            WatchMetrics watched,
            Redis ofRedis,
            PubSubMetrics ofPubSub,
            StoreStats ofStore) {
        return new WorkerStats(
                partitionsHeld,
                partitionsLed,
                storedBytes,
                ledBytes,
                tableBytes,
                idempotencyRecords,
                abortedSnapshots,
                throttledWrites,
                backlogPercent,
                logBytes,
                freeBytes,
                diskLow,
                mapVersion,
                clockSteppedMillis,
                log,
                watched.open(),
                watched.changes(),
                ofClients,
                ofRedis,
                ofPubSub,
                ofStore,
                transactions,
                indexes,
                indexLag);
    }
}
