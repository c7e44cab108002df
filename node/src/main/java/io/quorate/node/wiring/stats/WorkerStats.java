package io.quorate.node.wiring.stats;

import io.quorate.core.activity.MigrationState;
import io.quorate.core.activity.TransactionCounts;
import io.quorate.core.replica.index.ReplicaIndexes;
import io.quorate.core.worker.ReplicaTotals;
import io.quorate.http.watch.WatchMetrics;
import io.quorate.node.wiring.store.StoreStats;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.resp.pubsub.PubSubMetrics;
import io.quorate.search.LuceneSearch;
import io.quorate.storage.log.LogStats;

/** A worker's statistics, readable from any thread. */
public record WorkerStats(
        Sample sample,
        WatchMetrics watches,
        ClientMemory.Usage clients,
        Redis redis,
        PubSubMetrics pubSub,
        StoreStats store) {
    /**
     * What is measured on the event loop, about once a second.
     *
     * @param logBytes the size of the shared log's segments
     * @param freeBytes free disk space, or -1 if unknown
     * @param diskLow whether writes that add data are rejected
     * @param clockSteppedMillis the sum of wall-clock steps since startup
     */
    public record Sample(
            ReplicaTotals totals,
            long logBytes,
            long freeBytes,
            boolean diskLow,
            long mapVersion,
            long clockSteppedMillis,
            LogStats log,
            TransactionCounts.Totals transactions,
            LuceneSearch.Usage indexes,
            ReplicaIndexes.Lag indexLag) {}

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
            new Sample(
                    ReplicaTotals.NONE,
                    0,
                    -1,
                    false,
                    0,
                    0,
                    new LogStats(0, 0, 0, 0, 0, 0, 0, 0, false),
                    TransactionCounts.Totals.NONE,
                    LuceneSearch.Usage.NONE,
                    ReplicaIndexes.Lag.NONE),
            new WatchMetrics(),
            new ClientMemory.Usage(0, 0, 0, 0, 0),
            new Redis(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, false, MigrationState.NONE),
            new PubSubMetrics(),
            StoreStats.NONE);
}
