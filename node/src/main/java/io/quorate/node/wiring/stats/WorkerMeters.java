package io.quorate.node.wiring.stats;

import io.quorate.core.activity.MigrationState;
import io.quorate.core.activity.Refusal;
import io.quorate.core.activity.TransactionCounts;
import io.quorate.core.worker.ReplicaTotals;
import io.quorate.node.telemetry.Telemetry;
import io.quorate.node.wiring.store.StoreStats;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.resp.WorkerRedis;
import io.quorate.resp.pubsub.PubSubMetrics;
import io.quorate.resp.stats.KeyspaceStats;
import io.quorate.resp.stats.RefusalLog;
import io.quorate.search.LuceneSearch;
import io.quorate.storage.log.LogStats;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Registers a worker's statistics as {@code quorate_…} metrics, in base units.
 *
 * @param <T> the part of the statistics that the metrics of an instance read. They are 0 while it is absent.
 */
public record WorkerMeters<T>(Telemetry telemetry, Supplier<Optional<T>> source) {
    /** The statistics are read at each scrape. They are empty while the worker is not running. */
    public static void bind(Telemetry telemetry, Supplier<Optional<WorkerStats>> stats) {
        WorkerMeters<WorkerStats> all = new WorkerMeters<>(telemetry, stats);
        WorkerMeters<WorkerStats.Sample> sample = new WorkerMeters<>(
                telemetry,
                () -> Optional.of(stats.get().map(WorkerStats::sample).orElse(WorkerStats.Sample.NONE)));
        bindWorker(all);
        bindSample(sample);
        bindReplicas(sample.part(WorkerStats.Sample::totals));
        bindLog(sample.part(WorkerStats.Sample::log));
        bindTransactions(sample.part(WorkerStats.Sample::transactions));
        bindIndexes(sample.part(WorkerStats.Sample::indexes));
        bindStore(all.part(WorkerStats::store));
        bindClients(all.part(WorkerStats::clients));
        bindRedisServer(new WorkerMeters<>(telemetry, () -> stats.get().flatMap(WorkerStats::redis)));
        bindLeaders(all.part(WorkerStats::leaders));
        bindMigrations(all.part(WorkerStats::migrations));
        bindPubSub(all.part(WorkerStats::pubSub));
        bindRefusals(all.part(WorkerStats::refusals));
    }

    private static void bindWorker(WorkerMeters<WorkerStats> meters) {
        meters.gauge(
                "quorate.watches",
                "Number of open watches on this worker.",
                stats -> stats.watches().open());
        meters.counter(
                "quorate.watch.changes",
                "Changes sent to watches.",
                stats -> stats.watches().changes());
        meters.gauge("quorate.redis.port", "Port for Redis clients, or 0 if it is off.", WorkerStats::redisPort);
        meters.gauge(
                "quorate.redis.scripts.cached",
                "Number of Lua scripts in this worker's cache.",
                WorkerStats::cachedScripts);
        meters.counter(
                "quorate.redis.long.requests",
                "Requests that this worker ran off its event loop, as their leader.",
                WorkerStats::longRequests);
    }

    private static void bindRefusals(WorkerMeters<RefusalLog> meters) {
        for (Refusal.Reason reason : Refusal.Reason.values()) {
            meters.counter(
                    reason.isDenial() ? "quorate.redis.denials" : "quorate.redis.refusals",
                    reason.isDenial()
                            ? "Failed authentications, and commands, keys and channels that a user was denied."
                            : "Commands that this worker refused, although Redis would have run them.",
                    log -> log.total(reason),
                    "reason",
                    reason.label());
        }
    }

    private static void bindSample(WorkerMeters<WorkerStats.Sample> meters) {
        meters.gauge(
                "quorate.disk.free.bytes",
                "Free space on the data directory's file system.",
                WorkerStats.Sample::freeBytes);
        meters.gauge(
                "quorate.disk.low",
                "1 while writes that add data are rejected because free space is below DISK_RESERVE.",
                sample -> sample.diskLow() ? 1 : 0);
        meters.gauge("quorate.map.version", "Version of this worker's partition map.", WorkerStats.Sample::mapVersion);
        meters.gauge(
                "quorate.clock.stepped.seconds",
                "Sum of the steps of the wall clock since the worker started; positive is forward.",
                sample -> sample.clockSteppedMillis() / 1e3);
        meters.gauge("quorate.log.bytes", "Size of the shared write-ahead log on disk.", WorkerStats.Sample::logBytes);
        meters.gauge(
                "quorate.search.pending.keys",
                "Number of changed keys that the indexes do not have yet. A search waits for them.",
                sample -> sample.indexLag().keys());
        meters.gauge(
                "quorate.search.lag.seconds",
                "Age of the oldest change that the search indexes lack. Without searches, up to 5 s is normal.",
                sample -> sample.indexLag().nanos() / 1e9);
    }

    private static void bindReplicas(WorkerMeters<ReplicaTotals> meters) {
        meters.gauge("quorate.partitions.held", "Number of replicas on this worker.", ReplicaTotals::replicas);
        meters.gauge("quorate.partitions.led", "Number of partitions that this worker leads.", ReplicaTotals::led);
        meters.gauge("quorate.replica.bytes", "Estimated size of this worker's replicas.", ReplicaTotals::storedBytes);
        meters.gauge(
                "quorate.data.bytes",
                "Estimated size of the partitions that this worker leads. The sum is the size of the data.",
                ReplicaTotals::ledBytes);
        meters.gauge("quorate.table.bytes", "Size of the memtables and read caches.", ReplicaTotals::tableBytes);
        meters.gauge(
                "quorate.remembered",
                "Number of idempotency keys and client sessions in this worker's replicas.",
                ReplicaTotals::idempotencyRecords);
        meters.counter(
                "quorate.snapshots.aborted",
                "Snapshots that started again because the writes during them did not fit into memory.",
                ReplicaTotals::abortedSnapshots);
        meters.gauge(
                "quorate.store.backlog.ratio",
                "How far flushes or compactions are behind. Writes are throttled above 0, and stop at 1.",
                totals -> totals.backlogPercent() / 100.0);
        meters.counter(
                "quorate.writes.throttled",
                "Write requests whose response was delayed because the store of a replica was behind.",
                ReplicaTotals::throttledWrites);
    }

    private static void bindLog(WorkerMeters<LogStats> meters) {
        meters.gauge(
                "quorate.log.pending.bytes",
                "Size of the log records that are not yet durable.",
                LogStats::pendingBytes);
        meters.counter("quorate.log.records", "Log records made durable.", LogStats::recordsWritten);
        meters.counter("quorate.log.syncs", "Log blocks written and synced.", LogStats::syncs);
        meters.counter(
                "quorate.log.sync.seconds",
                "Time spent writing and syncing log blocks.",
                log -> log.syncNanosTotal() / 1e9);
    }

    private static void bindTransactions(WorkerMeters<TransactionCounts.Totals> meters) {
        meters.gauge(
                "quorate.transactions.open",
                "Number of intents and decisions of transactions in the partitions that this worker leads.",
                TransactionCounts.Totals::open);
        meters.gauge(
                "quorate.transactions.locked.keys",
                "Number of keys that transactions across partitions have locked or reserved.",
                TransactionCounts.Totals::lockedKeys);
        meters.gauge(
                "quorate.transactions.waiting",
                "Number of requests that wait for a locked key.",
                TransactionCounts.Totals::waiting);
        meters.gauge(
                "quorate.transactions.oldest.seconds",
                "Age of the oldest intent. It grows while the partition that decides it has no leader.",
                totals -> totals.oldestMillis() / 1e3);
        meters.counter(
                "quorate.transactions.completed",
                "Transactions across partitions that this worker has evaluated, whether or not their conditions held.",
                TransactionCounts.Totals::completed);
        meters.counter(
                "quorate.transactions.aborted",
                "Transactions across partitions that exceeded a limit or could not lock their keys.",
                TransactionCounts.Totals::aborted);
        meters.counter(
                "quorate.transactions.conflicts",
                "Waits for a locked key, and restarts of transactions.",
                TransactionCounts.Totals::conflicts);
    }

    private static void bindIndexes(WorkerMeters<LuceneSearch.Usage> meters) {
        meters.gauge(
                "quorate.search.indexes",
                "Number of search indexes in this worker's replicas.",
                LuceneSearch.Usage::indexes);
        meters.gauge(
                "quorate.search.indexes.building",
                "Number of search indexes that are being built or repaired.",
                LuceneSearch.Usage::building);
        meters.gauge(
                "quorate.search.indexes.failed",
                "Number of search indexes that have failed, or lack the disk space to be built.",
                LuceneSearch.Usage::failed);
        meters.gauge(
                "quorate.search.documents",
                "Number of documents in this worker's search indexes.",
                LuceneSearch.Usage::documents);
        meters.gauge("quorate.search.bytes", "Size of this worker's search indexes.", LuceneSearch.Usage::sizeBytes);
    }

    private static void bindStore(WorkerMeters<StoreStats> meters) {
        meters.gauge(
                "quorate.partitions.damaged",
                "Number of replicas on this worker with corrupt or unreadable data.",
                StoreStats::corrupted);
        meters.gauge(
                "quorate.store.read.through.time.seconds",
                "Unix time at which the last scrub of the store completed, or 0 if none has.",
                store -> store.scrubbedAtMillis() / 1e3);
        meters.counter(
                "quorate.store.read.bytes",
                "Bytes read while scrubbing the store for corruption.",
                StoreStats::bytesRead);
        meters.gauge(
                "quorate.store.cache.bytes",
                "Memory of the record cache. It grows with the data of the replicas that lead or are read.",
                store -> store.cache().bytes());
        meters.gauge(
                "quorate.store.cache.limit.bytes",
                "Size at which the record cache evicts. It follows the spare memory.",
                store -> store.cache().limitBytes());
        meters.counter(
                "quorate.store.cache.reads",
                "Reads of single keys and pages that have reached the record cache.",
                store -> store.cache().reads().orElseThrow());
        meters.counter(
                "quorate.store.cache.misses",
                "Reads of single keys and pages that the record cache could not answer.",
                store -> store.cache().misses());
    }

    private static void bindClients(WorkerMeters<ClientMemory.Usage> meters) {
        meters.gauge(
                "quorate.client.memory.bytes",
                "Memory for the requests, open transactions and unsent replies of clients.",
                ClientMemory.Usage::bytes);
        meters.gauge(
                "quorate.client.memory.limit.bytes",
                "CLIENT_MEMORY, above which large requests wait.",
                ClientMemory.Usage::limitBytes);
        meters.gauge(
                "quorate.client.memory.waiting",
                "Number of connections that wait for client memory.",
                ClientMemory.Usage::waiting);
        meters.counter(
                "quorate.client.memory.refused",
                "Requests and transactions that were refused for lack of client memory.",
                ClientMemory.Usage::refused);
        meters.counter(
                "quorate.client.memory.evicted",
                "Connections that were closed to free client memory.",
                ClientMemory.Usage::evicted);
    }

    private static void bindRedisServer(WorkerMeters<WorkerRedis> meters) {
        meters.gauge("quorate.redis.connections", "Number of open Redis client connections.", WorkerRedis::connections);
        meters.gauge(
                "quorate.redis.blocked.clients",
                "Number of Redis clients in a blocking command.",
                WorkerRedis::blockedClients);
        meters.counter(
                "quorate.redis.redelivered",
                "Pops that this worker undid because their replies may not have arrived.",
                server -> server.redelivery().redelivered.sum());
        meters.counter(
                "quorate.redis.undelivered",
                "Pops that were undone too often, whose elements this worker moved to another key.",
                server -> server.redelivery().undelivered.sum());
        meters.gauge(
                "quorate.redis.tracking.clients",
                "Number of Redis connections with client-side caching.",
                server -> server.tracking().clients());
        meters.counter(
                "quorate.redis.tracking.flushes",
                "Times that this worker told its Redis clients to empty their caches.",
                server -> server.tracking().flushes());
        meters.counter(
                "quorate.redis.forwarded",
                "Redis commands of this worker's clients for partitions that it did not lead.",
                server -> server.discovery().forwarded.sum());
        meters.counter(
                "quorate.redis.master.switches",
                "Changes of a Sentinel master that this worker has announced.",
                server -> server.discovery().switches.sum());
        meters.gauge(
                "quorate.redis.cut.off",
                "1 while this worker refuses Redis connections because it cannot reach most partitions.",
                server -> server.discovery().isCutOff() ? 1 : 0);
    }

    private static void bindLeaders(WorkerMeters<KeyspaceStats> meters) {
        meters.counter(
                "quorate.redis.budget.exceeded",
                "Scripts, transactions and commands that this worker stopped, as their leader, for exceeding a limit.",
                leaders -> leaders.budgetsExceeded.sum());
        meters.counter(
                "quorate.redis.partition.locks",
                "Long requests that locked a whole partition at this worker, as its leader.",
                leaders -> leaders.partitionLocks.sum());
        meters.counter(
                "quorate.redis.reclaimed.pages",
                "Pages of trimmed collections that this worker deleted in the background, as their leader.",
                leaders -> leaders.reclaimedPages.sum());
        meters.counter(
                "quorate.redis.evicted.keys",
                "Keys that this worker evicted from databases at their size limit, as their leader.",
                leaders -> leaders.evictions.sum());
    }

    private static void bindMigrations(WorkerMeters<MigrationState> meters) {
        meters.gauge(
                "quorate.redis.read.only.databases",
                "Number of Redis databases that this worker refuses to write, as their leader, since a reverse migration.",
                state -> state.readOnly().size());
        for (String direction : MigrationState.DIRECTIONS) {
            Function<MigrationState, Stream<MigrationState.Report>> reports = state ->
                    state.running().stream().filter(each -> each.direction().equals(direction));
            meters.gauge(
                    "quorate.migration.lag.seconds",
                    "Largest lag of the migrations that report to this worker, or 0 if there is none.",
                    state -> reports.apply(state)
                                    .mapToLong(MigrationState.Report::lagMillis)
                                    .max()
                                    .orElse(0)
                            / 1e3,
                    "direction",
                    direction);
            MigrationState.PHASES.forEach(phase -> meters.gauge(
                    "quorate.migrations",
                    "Number of migrations that report to this worker.",
                    state -> (double) reports.apply(state)
                            .filter(each -> each.phase().equals(phase))
                            .count(),
                    "direction",
                    direction,
                    "phase",
                    phase));
        }
    }

    private static void bindPubSub(WorkerMeters<PubSubMetrics> meters) {
        meters.gauge(
                "quorate.redis.subscriptions",
                "Number of pub/sub subscriptions of this worker's clients.",
                pubSub -> pubSub.subscriptions.sum());
        meters.counter(
                "quorate.redis.messages", "Pub/sub messages sent to subscribers.", pubSub -> pubSub.messages.sum());
        for (PubSubMetrics.Reason reason : PubSubMetrics.Reason.values()) {
            meters.counter(
                    "quorate.redis.subscribers.disconnected",
                    "Subscribers disconnected for not reading, for missed messages or for lost permissions.",
                    pubSub -> pubSub.disconnected(reason),
                    "reason",
                    reason.name().toLowerCase(Locale.ROOT));
        }
    }

    private <P> WorkerMeters<P> part(Function<T, P> part) {
        return new WorkerMeters<>(telemetry, () -> source.get().map(part));
    }

    private double read(ToDoubleFunction<T> value) {
        return source.get().map(value::applyAsDouble).orElse(0.0);
    }

    private void gauge(String name, String description, ToDoubleFunction<T> value, String... tags) {
        telemetry.gauge(name, description, () -> read(value), tags);
    }

    private void counter(String name, String description, ToDoubleFunction<T> value, String... tags) {
        telemetry.counter(name, description, () -> read(value), tags);
    }
}
