package io.quorate.core.worker;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.activity.SlowRequests;
import io.quorate.core.activity.TransactionCounts;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.HealthReport;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.message.Message;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.pacing.Pressure;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.BlockingCommand;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.context.MutableContext;
import io.quorate.core.replica.index.IndexUpdate;
import io.quorate.core.replica.index.ReplicaIndexes;
import io.quorate.core.replica.lead.Leader;
import io.quorate.core.replica.resource.Backpressure;
import io.quorate.core.replica.resource.WorkerResources;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.core.replica.state.Recovery;
import io.quorate.core.replica.table.FrozenTable;
import io.quorate.core.replica.table.KeyTable;
import io.quorate.core.replica.table.MemoryRange;
import io.quorate.core.replica.table.ScannedPage;
import io.quorate.core.worker.gateway.Gateway;
import io.quorate.core.worker.gateway.LocalReads;
import io.quorate.core.worker.gateway.RequestRouter;
import io.quorate.core.worker.gateway.Withdrawals;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A worker as a deterministic state machine without I/O, threads or clocks, like {@code RawNode} in etcd's raft but for
 * all of the worker's partitions. Each method takes an input and the current time, and queues {@link Effect}s. The
 * caller executes them and reports their results as further inputs, so the server and the simulation run the same code.
 *
 * <p>Client requests go to the {@link Gateway} or {@link LocalReads}, forwarded ones to the {@link RequestRouter},
 * directives to the {@link DirectiveHandler}, and peer messages to the {@link ReplicationHandler}. {@link Checkpoint}
 * truncates the shared log, {@link MemoryLimiter} applies backpressure, and {@link ReplicaReporter} fills the
 * heartbeats.
 *
 * <p>Not thread-safe. After a batch of inputs the caller must call {@link #endIteration}, and then {@link #tick} no
 * later than {@link #wakeAtNanos}.
 */
public final class WorkerCore {
    /** How often the leaders of this worker can answer each other in one iteration. */
    private static final int MAX_LOCAL_ROUNDS = 16;

    public final Checkpoint checkpoint;
    public final ReplicaReporter reports;
    public final MemoryLimiter memory;
    private final MutableContext context;
    private final WorkerResources resources;
    private final Replicas replicas = new Replicas();
    private final Gateway gateway;

    private final RequestRouter requests;
    private final LocalReads localReads;
    private final DirectiveHandler directives;
    private final ReplicationHandler replication;
    private final Map<Long, Pull> pulls = new TreeMap<>();

    /** @param lastSequence the sequence number of the last record in the shared log */
    public WorkerCore(
            Member self,
            long incarnation,
            WorkerSettings settings,
            Rules rules,
            CommandEngine commands,
            long lastSequence,
            Recovery recovery,
            Now now) {
        this.context = new MutableContext(self, incarnation, settings, rules, commands);
        context.at(now);
        this.resources = WorkerResources.of(context, lastSequence);
        this.reports = new ReplicaReporter(context, resources.log(), replicas);
        this.memory = new MemoryLimiter(settings, resources.memory(), resources.backpressure(), replicas);
        this.gateway = new Gateway(context, replicas);

        this.localReads = new LocalReads(context, replicas, gateway);
        this.requests = new RequestRouter(context, replicas, gateway, localReads);
        this.checkpoint = new Checkpoint(context, resources.log(), resources.backpressure(), replicas);
        this.directives = new DirectiveHandler(resources, replicas, requests, checkpoint);
        this.replication = new ReplicationHandler(context, replicas);
        for (RecoveredReplica recovered : recovery.held()) {
            ReplicaRoles roles = new ReplicaRoles(recovered, resources, requests);
            replicas.add(roles);
            roles.fencing.assumePromise();
            FrozenTable first = roles.replica.flush();
            if (recovered.state().applied().equals(LogPosition.START)) {
                roles.replica.table.ignoreStoreUntil(first);
            }
        }
        recovery.dropped().forEach(directives::restoreTombstone);
    }

    /** Supplies what the leaders need for Redis commands. */
    public void attach(RedisEnvironment environment) {
        context.attach(environment);
    }

    /** Lets the replicas keep search indexes. Call it before any input. */
    public void attach(SearchEngine engine) {
        context.attach(engine);
        for (ReplicaRoles roles : replicas.all()) {
            if (roles.indexes.isActive()) {
                roles.indexes.compareAll();
            }
        }
    }

    /** The store that the worker has started with may define search indexes in the partition. */
    public void indexesFound(int partition, Now now) {
        context.at(now);
        replicas.find(partition)
                .map(roles -> roles.indexes)
                .filter(indexes -> !indexes.isActive())
                .ifPresent(ReplicaIndexes::compareAll);
    }

    public void attachClients(Withdrawals withdrawals) {
        gateway.retries.attach(withdrawals);
    }

    /** See {@link WorkerService#clientLeft}. */
    public void clientLeft(Now now) {
        context.at(now);
        gateway.retries.withdrawTransactions();
    }

    /** Installs a newer partition map; an older one is ignored. */
    public void map(ClusterMap map, Now now) {
        context.at(now);
        install(map);
    }

    private void install(ClusterMap map) {
        if (map.supersedes(context.map())) {
            context.map(map);
            replicas.all().forEach(replica -> replica.verification.poll());
            gateway.mapChanged();
        }
    }

    /** Records the cluster's feature level from a heartbeat response. */
    public void level(int level) {
        context.level(level);
    }

    public int level() {
        return context.level();
    }

    /** A controller has registered this incarnation, so the disk is not stale. */
    public void registered(Now now) {
        context.at(now);
        context.markRegistered();
        replication.registered();
    }

    /** Handles a message from another node. The caller has authorized it. */
    public void received(String from, Message message, Now now) {
        context.at(now);
        switch (message) {
            case Message.Directives batch -> {
                if (context.rules.enforces(Rule.DIRECTIVES_CARRY_ROUND)) {
                    context.observe(batch.round());
                }
                batch.directives().forEach(directive -> directives.execute(from, directive));
            }
            case Message.MapChanged changed -> install(changed.map());
            case Message.MapDelta(long since, ClusterMap changes) -> {
                if (since <= map().version() && map().version() < changes.version()) {
                    install(map().updated(changes));
                }
            }
            case Message.ReplicationRequests batch ->
                batch.requests().forEach(request -> replication.request(from, request));
            case Message.ReplicationReplies batch -> batch.replies().forEach(replication::reply);
            case Message.Forward forward -> requests.forwarded(from, "", forward.request());
            case Message.ForwardAsUser forward -> requests.forwarded(from, forward.user(), forward.request());
            case Message.ForwardReply reply -> gateway.handleReply(reply.reply());
            case Message.DirectiveReplies _,
                    Message.IdleHeartbeat _,
                    Message.BusyHeartbeat _,
                    Message.HeartbeatAck _,
                    Message.Controllers _ -> {}
            case Message.Backup _, Message.Query _, Message.QueryReply _ -> {}
        }
    }

    /** The outbound connection to a worker was established. */
    public void linkUp(String worker, Now now) {
        context.at(now);
        gateway.linkUp(worker);
        replicas.all()
                .forEach(replica -> replica.leader().ifPresent(leader -> leader.quorum.replicator.linkUp(worker)));
    }

    /** The outbound connection to a worker broke; in-flight messages may be lost. */
    public void linkDown(String worker, Now now) {
        context.at(now);
        gateway.linkDown(worker);
    }

    /** Whether {@link #written} is needed for this sequence number. It never is without a relaxed database. */
    public boolean awaitsWritten(long sequence) {
        return resources.log().awaitsWritten(sequence);
    }

    /** Everything up to the sequence number survives the end of this process, but not a power failure. */
    public void written(long sequence, Now now) {
        context.at(now);
        resources.log().written(sequence);
    }

    /** Whether, since the last call, anything but relaxed writes has asked for a sync. That affects only how soon it starts. */
    public boolean takeSyncAwaited() {
        return resources.log().takeSyncAwaited();
    }

    public boolean hasRelaxedDatabase() {
        return context.redis().config().hasRelaxed();
    }

    /** Everything up to the sequence number is on disk. */
    public void durable(long sequence, Now now) {
        context.at(now);
        resources.log().durable(sequence);
        checkpoint.logSynced();
        reports.logSynced();
    }

    /** The sequence number of the last durable record of the shared log, which every heartbeat reports. */
    public long durableSequence() {
        return resources.log().durableSequence();
    }

    /** Handles an anonymous client's request; the {@link Effect.Respond} has the same request ID. */
    public void request(long requestId, ClientRequest request, long deadlineNanos, Now now) {
        request(requestId, "", request, deadlineNanos, now);
    }

    /** Handles the request of an authenticated user, who owns the sessions that it opens. */
    public void request(long requestId, String user, ClientRequest request, long deadlineNanos, Now now) {
        context.at(now);
        if (request instanceof ClientRequest.Read read) {
            localReads.read(requestId, read, deadlineNanos);
        } else {
            gateway.submit(requestId, user, request, deadlineNanos);
        }
    }

    /**
     * Handles a request whose only atomic command is a {@link BlockingCommand}. The {@link Effect.Respond} has the same
     * request ID, and comes when the command has succeeded, failed or timed out.
     *
     * @param requestTimeoutNanos how long an attempt whose outcome is unknown is retried
     */
    public void block(long requestId, String user, RedisBatch request, long requestTimeoutNanos, Now now) {
        context.at(now);
        gateway.blocked.add(requestId, user, request, requestTimeoutNanos);
    }

    /**
     * Lets a blocking command time out now. An attempt in flight may still consume an element.
     *
     * @param isDisconnected whether the client is gone, so that the outcome of such an attempt is not awaited
     */
    public void unblock(long requestId, boolean isDisconnected, Now now) {
        context.at(now);
        gateway.blocked.unblock(requestId, isDisconnected);
    }

    /** A forwarded request was not sent, because the link is down or full. */
    public void forwardDropped(long requestId, Now now) {
        context.at(now);
        gateway.retries.requeue(requestId);
    }

    /** Checks all followers against their leaders; the result is an {@link Effect.PullDone}. */
    public void pull(long requestId, Now now) {
        context.at(now);
        Pull pull = new Pull(context, requestId);
        pulls.put(requestId, pull);
        pull.start(replicas);
    }

    /** The latest backup round that this worker has heard of. */
    public RoundId round() {
        return context.round();
    }

    public ReplicaBackupService backup(Now now) {
        context.at(now);
        return new ReplicaBackupService(context, replicas);
    }

    /** A load completed. */
    public void loaded(int partition, long load, Optional<Record> record, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(held -> held.replica.storeReads.loaded(load, record));
    }

    /** A scan completed. */
    public void scanned(int partition, long load, ScannedPage page, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(held -> held.replica.storeReads.scanned(load, page));
    }

    /** Delivers the result of {@link Effect.Count}. */
    public void counted(int partition, long load, Optional<List<KeyCounts>> counts, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(held -> held.replica.storeReads.counted(load, counts));
    }

    /** A load or scan found corrupt data. */
    public void loadFailed(int partition, long load, Now now) {
        corrupted(partition, now);
        replicas.find(partition).ifPresent(held -> held.replica.storeReads.failed(load));
    }

    /** Part of a replica's stored state is unreadable. */
    public void corrupted(int partition, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(replica -> {
            replica.corruptionRepair.found();
            replica.verification.poll();
        });
    }

    /** A memtable was flushed to the store. */
    public void flushed(int partition, FrozenTable table, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(held -> {
            held.replica.table.flushed(table);
            if (!held.leads()) {
                held.replica.table.evictFlushed();
            }
        });
        checkpoint.flushed(partition, table);
    }

    /** Records a replica's approximate size in the store. */
    public void measured(int partition, long sizeBytes) {
        replicas.find(partition).ifPresent(replica -> replica.measured(sizeBytes));
    }

    /** A snapshot chunk was read. */
    public void chunkRead(int partition, long transfer, Bytes chunk, boolean last, long estimatedBytes, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(replica -> replica.verification.chunkRead(transfer, last));
        replicas.leader(partition)
                .ifPresent(leader -> leader.quorum.replicator.chunkRead(transfer, chunk, last, estimatedBytes));
    }

    /** A snapshot chunk was staged. */
    public void chunkStaged(int partition, long transfer, int sequence, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(replica -> replica.receiver.staged(transfer, sequence));
    }

    /** A snapshot became the stored state. */
    public void snapshotInstalled(int partition, long transfer, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(replica -> replica.installed(transfer));
    }

    /** See {@link ReplicaRoles#installLoaded}. */
    public boolean installLoaded(int partition, long keys, Now now) {
        context.at(now);
        return replicas.find(partition)
                .map(replica -> replica.installLoaded(keys))
                .orElse(false);
    }

    /** A digest of the stored state was computed. */
    public void digested(int partition, long comparison, long index, long digest, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(replica -> replica.consistencyCheck.digested(comparison, index, digest));
    }

    /** A search for records that had expired by {@code logTimeMillis} ended. */
    public void expired(int partition, long logTimeMillis, Expiries expiries, Now now) {
        context.at(now);
        replicas.leader(partition).ifPresent(leader -> leader.expired(logTimeMillis, expiries));
    }

    /** The task of an {@link Effect.RunTask} ended. */
    public void taskEnded(int partition, LongTask task, Now now) {
        context.at(now);
        if (task instanceof IndexUpdate update) {
            update.ended(replicas.find(partition).isPresent());
        }
        replicas.find(partition).ifPresent(replica -> replica.taskEnded(task));
    }

    /** Starts a checkpoint unless one is running. */
    public void checkpoint(Now now) {
        context.at(now);
        checkpoint.start();
    }

    /** The store was synced for a checkpoint. */
    public void storeSynced(long number, Now now) {
        context.at(now);
        checkpoint.synced(number);
    }

    public void pressure(Pressure pressure) {
        context.pressure(pressure);
    }

    /** Runs the timers. */
    public void tick(Now now) {
        context.at(now);
        if (!context.wakeUp()) {
            return;
        }
        for (ReplicaRoles replica : replicas.all()) {
            replica.leader().ifPresent(Leader::tick);
            replica.indexes.tick();
            replica.fencing.poll();
            replica.corruptionRepair.poll();
            replica.verification.poll();
        }
        gateway.tick();
        resources.redis().simple().tick();
        resources.redis().complex().tick();
    }

    /** Returns the monotonic time by which {@link #tick} must be called; {@link Long#MAX_VALUE} for never. */
    public long wakeAtNanos() {
        return context.wakeAtNanos();
    }

    /** Flushes the leaders' batches, and returns the effects since the last call, in order. */
    public List<Effect> endIteration(Now now) {
        context.at(now);
        pulls.values().removeIf(Pull::poll);
        int rounds = 0;
        do {
            for (; !context.calls.isEmpty() && rounds < MAX_LOCAL_ROUNDS; rounds++) {
                context.calls.drain(gateway::submit, gateway::submit);
            }
            context.takeTouched(partition -> replicas.leader(partition).ifPresent(Leader::flush));
        } while (!context.calls.isEmpty() && rounds < MAX_LOCAL_ROUNDS);
        if (!context.calls.isEmpty()) {
            context.wakeBy(context.nanos());
        }
        resources.redis().simple().endIteration();
        resources.redis().complex().endIteration();
        return context.drain();
    }

    public ClusterMap map() {
        return context.map();
    }

    /** Takes the state of the disk and the store, and tells whether writes are held back. */
    public Backpressure backpressure() {
        return resources.backpressure();
    }

    /** Returns the number of client requests received, directly or forwarded. */
    public long requestCount() {
        return gateway.requests.count() + requests.count();
    }

    public List<HealthReport.PartitionLoad> takeLoads(long millis) {
        return resources.load().take(millis);
    }

    /** Returns the slowest recent requests that this worker sent to leaders, slowest first. */
    public List<SlowRequests.Request> slowRequests(Now now) {
        return gateway.requests.slowRequests.recent(now.monotonicNanos());
    }

    public TransactionCounts.Totals transactions(Now now) {
        context.at(now);
        return replicas.all().stream()
                .flatMap(replica -> replica.leader().stream())
                .map(Leader::transactions)
                .reduce(resources.transactions().totals(), TransactionCounts.Totals::plus);
    }

    public ReplicaIndexes.Lag indexLag(Now now) {
        context.at(now);
        return replicas.all().stream()
                .map(replica -> replica.indexes.lag())
                .reduce(ReplicaIndexes.Lag.NONE, ReplicaIndexes.Lag::plus);
    }

    public List<PartitionReport.Role> roles() {
        return replicas.all().stream().map(ReplicaRoles::role).toList();
    }

    /** Returns the partitions whose leader on this worker is stalled. */
    public List<Integer> stalled(Now now) {
        context.at(now);
        return reports.stalled();
    }

    /** Returns the unflushed changes that a listing needs, by partition; see {@link KeyTable#range}. */
    public Map<Integer, MemoryRange> ranges(Bytes prefix, Bytes from, int limit) {
        Map<Integer, MemoryRange> known = new TreeMap<>();
        replicas.all()
                .forEach(replica -> known.put(replica.partition, replica.replica.table.range(prefix, from, limit)));
        return known;
    }

    /** Estimate of the bytes of all records written since the start. Memory use grows by no more than this does. */
    public long writtenBytes() {
        return resources.log().writtenBytes();
    }

    /** Returns a view of the replicas, which the caller must not change. */
    public Collection<ReplicaRoles> replicas() {
        return replicas.all();
    }
}
