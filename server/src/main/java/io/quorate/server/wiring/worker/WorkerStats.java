package io.quorate.server.wiring.worker;

import io.quorate.server.http.watch.WatchMetrics;
import io.quorate.server.log.LogStats;

/**
 * The state of a worker in numbers. Made on its event loop about once a second, and read from any thread.
 *
 * @param partitionsHeld replicas here
 * @param partitionsLed those that lead
 * @param tableBytes of memory tables and read caches
 * @param idempotencyRecords idempotency keys and sessions of the replicas here
 * @param logBytes of the shared log's segments
 * @param freeBytes that the disk still has; -1 when it does not say
 * @param diskLow whether client writes that grow are refused
 * @param mapVersion of the map that it knows
 * @param clockSteppedMillis the sum of the steps of the wall clock since the start
 * @param log counts of the shared log
 * @param watches that are open
 * @param changesWatched that were written to watches
 * @param redisConnections that are open
 * @param store whether it is damaged
 */
public record WorkerStats(
        int partitionsHeld,
        int partitionsLed,
        long tableBytes,
        long idempotencyRecords,
        long logBytes,
        long freeBytes,
        boolean diskLow,
        long mapVersion,
        long clockSteppedMillis,
        LogStats log,
        int watches,
        long changesWatched,
        int redisConnections,
        StoreStats store) {
    /** The figures before the first look. */
    public static final WorkerStats NONE = new WorkerStats(
            0, 0, 0, 0, 0, -1, false, 0, 0, new LogStats(0, 0, 0, 0, 0, 0, 0, 0, false), 0, 0, 0, StoreStats.NONE);

    /** These figures, completed by those of the front ends and the store. */
    WorkerStats with(WatchMetrics watched, int connectionsOfRedis, StoreStats ofStore) {
        return new WorkerStats(
                partitionsHeld,
                partitionsLed,
                tableBytes,
                idempotencyRecords,
                logBytes,
                freeBytes,
                diskLow,
                mapVersion,
                clockSteppedMillis,
                log,
                watched.open(),
                watched.changes(),
                connectionsOfRedis,
                ofStore);
    }
}
