package io.quorate.node.wiring.stats;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.quorate.core.activity.MigrationState;
import io.quorate.node.telemetry.Telemetry;
import io.quorate.resp.pubsub.PubSubMetrics;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Registers a worker's statistics as {@code quorate_…} metrics, in base units. */
public final class WorkerMeters {
    private final Telemetry telemetry;
    private final Supplier<WorkerStats> stats;

    private WorkerMeters(Telemetry telemetry, Supplier<WorkerStats> stats) {
        this.telemetry = telemetry;
        this.stats = stats;
    }

    /** The statistics are read at each scrape. */
    public static void bind(Telemetry telemetry, Supplier<WorkerStats> stats) {
        WorkerMeters meters = new WorkerMeters(telemetry, stats);
        meters.gauge(
                "quorate.disk.free.bytes",
                "Free space on the data directory's file system.",
                current -> current.sample().freeBytes());
        meters.gauge(
                "quorate.disk.low",
                "1 while writes that add data are rejected because free space is below DISK_RESERVE.",
                current -> current.sample().diskLow() ? 1 : 0);
        meters.gauge(
                "quorate.map.version",
                "Version of this worker's partition map.",
                current -> current.sample().mapVersion());
        meters.gauge(
                "quorate.clock.stepped.seconds",
                "Sum of the steps of the wall clock since the worker started; positive is forward.",
                current -> current.sample().clockSteppedMillis() / 1e3);
        meters.gauge(
                "quorate.watches",
                "Number of open watches on this worker.",
                current -> current.watches().open());
        meters.bindReplicas();
        meters.bindThrottle();
        meters.bindCache();
        meters.bindLog();
        meters.bindClients();
        meters.bindRedis();
        meters.bindPubSub();
        meters.bindDiscovery();
        meters.bindMigrations();
        meters.bindTransactions();
        meters.bindSearch();
        meters.counter(
                "quorate.watch.changes",
                "Changes sent to watches.",
                current -> current.watches().changes());
    }

    private void bindReplicas() {
        gauge(
                "quorate.partitions.held",
                "Number of replicas on this worker.",
                current -> current.sample().totals().replicas());
        gauge(
                "quorate.partitions.led",
                "Number of partitions that this worker leads.",
                current -> current.sample().totals().led());
        gauge(
                "quorate.partitions.damaged",
                "Number of replicas on this worker with corrupt or unreadable data.",
                current -> current.store().corrupted());
        gauge(
                "quorate.store.read.through.time.seconds",
                "Unix time at which the last scrub of the store completed, or 0 if none has.",
                current -> current.store().scrubbedAtMillis() / 1e3);
        counter(
                "quorate.store.read.bytes",
                "Bytes read while scrubbing the store for corruption.",
                current -> current.store().bytesRead());
        gauge(
                "quorate.replica.bytes",
                "Estimated size of this worker's replicas.",
                current -> current.sample().totals().storedBytes());
        gauge(
                "quorate.data.bytes",
                "Estimated size of the partitions that this worker leads. The sum is the size of the data.",
                current -> current.sample().totals().ledBytes());
        gauge(
                "quorate.table.bytes",
                "Size of the memtables and read caches.",
                current -> current.sample().totals().tableBytes());
        gauge(
                "quorate.remembered",
                "Number of idempotency keys and client sessions in this worker's replicas.",
                current -> current.sample().totals().idempotencyRecords());
        counter(
                "quorate.snapshots.aborted",
                "Snapshots that started again because the writes during them did not fit into memory.",
                current -> current.sample().totals().abortedSnapshots());
    }

    private void bindThrottle() {
        gauge(
                "quorate.store.backlog.ratio",
                "How far flushes or compactions are behind. Writes are throttled above 0, and stop at 1.",
                current -> current.sample().totals().backlogPercent() / 100.0);
        counter(
                "quorate.writes.throttled",
                "Write requests whose response was delayed because the store of a replica was behind.",
                current -> current.sample().totals().throttledWrites());
    }

    private void bindCache() {
        gauge(
                "quorate.store.cache.bytes",
                "Memory of the record cache. It grows with the data of the replicas that are read.",
                current -> current.store().cache().bytes());
        gauge(
                "quorate.store.cache.limit.bytes",
                "Size at which the record cache evicts.",
                current -> current.store().cache().limitBytes());
        counter(
                "quorate.store.cache.misses",
                "Reads of single keys and pages that the record cache could not answer.",
                current -> current.store().cache().misses());
    }

    private void bindLog() {
        gauge(
                "quorate.log.bytes",
                "Size of the shared write-ahead log on disk.",
                current -> current.sample().logBytes());
        gauge(
                "quorate.log.pending.bytes",
                "Size of the log records that are not yet durable.",
                current -> current.sample().log().pendingBytes());
        counter(
                "quorate.log.records",
                "Log records made durable.",
                current -> current.sample().log().recordsWritten());
        counter(
                "quorate.log.syncs",
                "Log blocks written and synced.",
                current -> current.sample().log().syncs());
        counter(
                "quorate.log.sync.seconds",
                "Time spent writing and syncing log blocks.",
                current -> current.sample().log().syncNanosTotal() / 1e9);
    }

    private void bindClients() {
        gauge(
                "quorate.client.memory.bytes",
                "Memory for the requests, open transactions and unsent replies of clients.",
                current -> current.clients().bytes());
        gauge(
                "quorate.client.memory.limit.bytes",
                "CLIENT_MEMORY, above which large requests wait.",
                current -> current.clients().limitBytes());
        gauge(
                "quorate.client.memory.waiting",
                "Number of connections that wait for client memory.",
                current -> current.clients().waiting());
        counter(
                "quorate.client.memory.refused",
                "Requests and transactions that were refused for lack of client memory.",
                current -> current.clients().refused());
        counter(
                "quorate.client.memory.evicted",
                "Connections that were closed to free client memory.",
                current -> current.clients().evicted());
    }

    private void bindRedis() {
        gauge(
                "quorate.redis.port",
                "Port for Redis clients, or 0 if it is off.",
                current -> current.redis().port());
        gauge(
                "quorate.redis.connections",
                "Number of open Redis client connections.",
                current -> current.redis().connections());
        gauge(
                "quorate.redis.blocked.clients",
                "Number of Redis clients in a blocking command.",
                current -> current.redis().blockedClients());
        gauge(
                "quorate.redis.scripts.cached",
                "Number of Lua scripts in this worker's cache.",
                current -> current.redis().cachedScripts());
        counter(
                "quorate.redis.budget.exceeded",
                "Scripts, transactions and commands that this worker stopped, as their leader, for exceeding a limit.",
                current -> current.redis().budgetsExceeded());
        counter(
                "quorate.redis.long.requests",
                "Requests that this worker ran off its event loop, as their leader.",
                current -> current.redis().longRequests());
        counter(
                "quorate.redis.partition.locks",
                "Long requests that locked a whole partition at this worker, as its leader.",
                current -> current.redis().partitionLocks());
        counter(
                "quorate.redis.reclaimed.pages",
                "Pages of trimmed collections that this worker deleted in the background, as their leader.",
                current -> current.redis().reclaimedPages());
        counter(
                "quorate.redis.evicted.keys",
                "Keys that this worker evicted from databases at their size limit, as their leader.",
                current -> current.redis().evictedKeys());
        counter(
                "quorate.redis.redelivered",
                "Pops that this worker undid because their replies may not have arrived.",
                current -> current.redis().redelivered());
        counter(
                "quorate.redis.undelivered",
                "Pops that were undone too often, whose elements this worker moved to another key.",
                current -> current.redis().undelivered());
        gauge(
                "quorate.redis.tracking.clients",
                "Number of Redis connections with client-side caching.",
                current -> current.redis().trackingClients());
        counter(
                "quorate.redis.tracking.flushes",
                "Times that this worker told its Redis clients to empty their caches.",
                current -> current.redis().trackingFlushes());
    }

    private void bindMigrations() {
        gauge(
                "quorate.redis.read.only.databases",
                "Number of Redis databases that this worker refuses to write, as their leader, since a reverse migration.",
                current -> current.redis().migrations().readOnly().size());
        for (String direction : MigrationState.DIRECTIONS) {
            Function<WorkerStats, Stream<MigrationState.Report>> reports =
                    current -> current.redis().migrations().running().stream()
                            .filter(each -> each.direction().equals(direction));
            gauge(
                    "quorate.migration.lag.seconds",
                    "Largest lag of the migrations that report to this worker, or 0 if there is none.",
                    current -> reports.apply(current)
                                    .mapToLong(MigrationState.Report::lagMillis)
                                    .max()
                                    .orElse(0)
                            / 1e3,
                    "direction",
                    direction);
            MigrationState.PHASES.forEach(phase -> gauge(
                    "quorate.migrations",
                    "Number of migrations that report to this worker.",
                    current -> (double) reports.apply(current)
                            .filter(each -> each.phase().equals(phase))
                            .count(),
                    "direction",
                    direction,
                    "phase",
                    phase));
        }
    }

    private void bindDiscovery() {
        counter(
                "quorate.redis.forwarded",
                "Redis commands of this worker's clients for partitions that it did not lead.",
                current -> current.redis().forwarded());
        counter(
                "quorate.redis.master.switches",
                "Changes of a Sentinel master that this worker has announced.",
                current -> current.redis().masterSwitches());
        gauge(
                "quorate.redis.cut.off",
                "1 while this worker refuses Redis connections because it cannot reach most partitions.",
                current -> current.redis().isCutOff() ? 1 : 0);
    }

    private void bindTransactions() {
        gauge(
                "quorate.transactions.open",
                "Number of intents and decisions of transactions in the partitions that this worker leads.",
                current -> current.sample().transactions().open());
        gauge(
                "quorate.transactions.locked.keys",
                "Number of keys that transactions across partitions have locked or reserved.",
                current -> current.sample().transactions().lockedKeys());
        gauge(
                "quorate.transactions.waiting",
                "Number of requests that wait for a locked key.",
                current -> current.sample().transactions().waiting());
        gauge(
                "quorate.transactions.oldest.seconds",
                "Age of the oldest intent. It grows while the partition that decides it has no leader.",
                current -> current.sample().transactions().oldestMillis() / 1e3);
        counter(
                "quorate.transactions.completed",
                "Transactions across partitions that this worker has evaluated, whether or not their conditions held.",
                current -> current.sample().transactions().completed());
        counter(
                "quorate.transactions.aborted",
                "Transactions across partitions that exceeded a limit or could not lock their keys.",
                current -> current.sample().transactions().aborted());
        counter(
                "quorate.transactions.conflicts",
                "Waits for a locked key, and restarts of transactions.",
                current -> current.sample().transactions().conflicts());
    }

    private void bindSearch() {
        gauge(
                "quorate.search.indexes",
                "Number of search indexes in this worker's replicas.",
                current -> current.sample().indexes().indexes());
        gauge(
                "quorate.search.indexes.building",
                "Number of search indexes that are being built or repaired.",
                current -> current.sample().indexes().building());
        gauge(
                "quorate.search.indexes.failed",
                "Number of search indexes that have failed, or lack the disk space to be built.",
                current -> current.sample().indexes().failed());
        gauge(
                "quorate.search.documents",
                "Number of documents in this worker's search indexes.",
                current -> current.sample().indexes().documents());
        gauge(
                "quorate.search.bytes",
                "Size of this worker's search indexes.",
                current -> current.sample().indexes().sizeBytes());
        gauge(
                "quorate.search.pending.keys",
                "Number of changed keys that the indexes do not have yet. A search waits for them.",
                current -> current.sample().indexLag().keys());
        gauge(
                "quorate.search.lag.seconds",
                "Age of the oldest change that the search indexes lack. Without searches, up to 5 s is normal.",
                current -> current.sample().indexLag().nanos() / 1e9);
    }

    private void bindPubSub() {
        gauge(
                "quorate.redis.subscriptions",
                "Number of pub/sub subscriptions of this worker's clients.",
                current -> current.pubSub().subscriptions());
        counter(
                "quorate.redis.messages",
                "Pub/sub messages sent to subscribers.",
                current -> current.pubSub().messages());
        for (PubSubMetrics.Reason reason : PubSubMetrics.Reason.values()) {
            counter(
                    "quorate.redis.subscribers.disconnected",
                    "Subscribers disconnected for not reading, for missed messages or for lost permissions.",
                    current -> current.pubSub().disconnected(reason),
                    "reason",
                    reason.name().toLowerCase(Locale.ROOT));
        }
    }

    private void gauge(String name, String description, ToDoubleFunction<WorkerStats> value, String... tags) {
        Gauge.builder(name, () -> value.applyAsDouble(stats.get()))
                .tags(tags)
                .description(description)
                .tags(telemetry.tags())
                .register(telemetry.registry());
    }

    private void counter(String name, String description, ToDoubleFunction<WorkerStats> value, String... tags) {
        FunctionCounter.builder(name, stats, supplier -> value.applyAsDouble(supplier.get()))
                .tags(tags)
                .description(description)
                .tags(telemetry.tags())
                .register(telemetry.registry());
    }
}
