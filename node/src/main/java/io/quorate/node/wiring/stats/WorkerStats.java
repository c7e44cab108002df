package io.quorate.node.wiring.stats;

import io.quorate.core.activity.MigrationState;
import io.quorate.core.activity.TransactionCounts;
import io.quorate.core.replica.index.ReplicaIndexes;
import io.quorate.core.worker.ReplicaTotals;
import io.quorate.http.watch.WatchMetrics;
import io.quorate.node.wiring.store.StoreStats;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.resp.WorkerRedis;
import io.quorate.resp.pubsub.PubSubMetrics;
import io.quorate.resp.stats.KeyspaceStats;
import io.quorate.resp.stats.RefusalLog;
import io.quorate.search.LuceneSearch;
import io.quorate.storage.log.LogStats;
import java.util.Optional;

/**
 * A worker's statistics, readable from any thread.
 *
 * @param redis the Redis server, of which only the thread-safe counts may be read; empty if it is off
 * @param redisPort 0 if the worker does not listen for Redis clients
 */
public record WorkerStats(
        Sample sample,
        WatchMetrics watches,
        ClientMemory.Usage clients,
        Optional<WorkerRedis> redis,
        int redisPort,
        int cachedScripts,
        long longRequests,
        KeyspaceStats leaders,
        MigrationState migrations,
        PubSubMetrics pubSub,
        RefusalLog refusals,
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
            ReplicaIndexes.Lag indexLag) {
        /** Stands in for the first sample. */
        public static final Sample NONE = new Sample(
                ReplicaTotals.NONE,
                0,
                -1,
                false,
                0,
                0,
                new LogStats(0, 0, 0, 0, 0),
                TransactionCounts.Totals.NONE,
                LuceneSearch.Usage.NONE,
                ReplicaIndexes.Lag.NONE);
    }
}
