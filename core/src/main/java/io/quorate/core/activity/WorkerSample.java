package io.quorate.core.activity;

import java.util.List;
import java.util.Optional;

/**
 * What a worker reports to each controller every few seconds. The component names are JSON members.
 *
 * @param incarnation changes when the worker restarts, and with it the traffic starts from zero
 * @param storedBytes the estimated size of its replicas
 * @param ledBytes the estimated size of the replicas that it leads
 * @param logBytes the size of its write-ahead log
 * @param freeBytes the free space of its file system, or -1 if unknown
 * @param totalBytes the size of its file system, or 0 if unknown
 * @param certificateEndMillis when its TLS certificate expires, if that is soon
 * @param backlogPercent how far the store is behind: 0 while it keeps up, and 100 when writes have to stop
 */
public record WorkerSample(
        long incarnation,
        Traffic.Totals traffic,
        long storedBytes,
        long ledBytes,
        long logBytes,
        long freeBytes,
        long totalBytes,
        Optional<Long> certificateEndMillis,
        Redis redis,
        TransactionCounts.Totals transactions,
        Optional<CacheUsage> cache,
        Optional<Long> backlogPercent) {
    /**
     * The statistics of the worker's Redis server.
     *
     * @param port 0 if the worker does not listen for Redis clients
     * @param clientBytes the memory that Redis and HTTP clients use
     * @param refusals the latest of those that Redis would not have made
     */
    public record Redis(
            int port,
            int connections,
            int blockedClients,
            long subscriptions,
            int cachedScripts,
            Optional<Long> clientBytes,
            Optional<Long> longRequests,
            Optional<Long> redelivered,
            Optional<Long> trackingClients,
            Optional<MigrationState> migrations,
            Optional<List<Refusal>> refusals) {}
}
