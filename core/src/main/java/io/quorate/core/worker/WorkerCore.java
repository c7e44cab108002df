package io.quorate.core.worker;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Message;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.replica.ReplicaInspector;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.lead.Leader;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.core.replica.state.Recovery;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.replica.table.FrozenTable;
import io.quorate.core.replica.table.MemoryRange;
import io.quorate.core.replica.table.ScannedPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A worker without its surroundings. Every method takes an input and the time, changes state and leaves effects, which
 * {@link #endIteration} hands out.
 *
 * <p>Not thread-safe: one thread calls it. After any number of inputs it has to call {@code endTurn}, and then
 * {@link #tick} at {@link #wakeAtNanos} at the latest.
 */
public final class WorkerCore {
    private final WorkerContext context;
    private final Replicas replicas = new Replicas();
    private final Gateway gateway;
    private final RequestRouter requests;
    private final LocalReads localReads;
    private final DirectiveHandler directives;
    private final ReplicationHandler replication;
    private final Checkpoint checkpoint;
    private final ReplicaReporter reports;
    private final MemoryLimiter memory;
    private final Map<Long, Pull> pulls = new TreeMap<>();

    /**
     * @param self this worker on this disk
     * @param incarnation of this start
     * @param lastSequence the sequence number of the last record in the shared log
     * @param recovery what the store and the log contain
     */
    public WorkerCore(
            Member self,
            long incarnation,
            WorkerSettings settings,
            Rules rules,
            long lastSequence,
            Recovery recovery,
            Now now) {
        this.context = new WorkerContext(self, incarnation, settings, rules, lastSequence);
        context.at(now);
        this.reports = new ReplicaReporter(context, replicas);
        this.memory = new MemoryLimiter(context, replicas);
        this.gateway = new Gateway(context, replicas);
        this.localReads = new LocalReads(context, replicas, gateway);
        this.requests = new RequestRouter(context, replicas, gateway, localReads);
        this.checkpoint = new Checkpoint(context, replicas);
        this.directives = new DirectiveHandler(context, replicas, requests, checkpoint);
        this.replication = new ReplicationHandler(context, replicas);
        for (RecoveredReplica recovered : recovery.held()) {
            ReplicaRoles roles = new ReplicaRoles(recovered, context, requests);
            replicas.add(roles);
            roles.fencing().assumePromise();
            FrozenTable first = roles.replica().flush();
            if (recovered.applied().equals(LogPosition.START)) {
                roles.replica().table().ignoreStoreUntil(first);
            }
        }
        recovery.dropped().forEach(directives::rememberDropped);
    }

    /** Takes a newer map; an older one is ignored. */
    public void map(ClusterMap map, Now now) {
        context.at(now);
        gateway.map(map);
    }

    /** Records the cluster's feature level, which every answer to a heartbeat carries. */
    public void level(int level) {
        context.level(level);
    }

    /** The cluster's feature level, as far as this worker knows it. */
    public int level() {
        return context.level();
    }

    /** Notes that a controller has registered this start of the worker, so it is the latest start from this disk. */
    public void registered(Now now) {
        context.at(now);
        context.registered = true;
        replication.registered();
    }

    /** Takes a message from another process, which may ask for what it asks for. */
    public void received(String from, Message message, Now now) {
        context.at(now);
        switch (message) {
            case Message.Directives batch ->
                batch.directives().forEach(directive -> directives.execute(from, directive));
            case Message.MapChanged changed -> gateway.map(changed.map());
            case Message.ReplicationRequests batch ->
                batch.requests().forEach(request -> replication.request(from, request));
            case Message.ReplicationReplies batch -> batch.replies().forEach(replication::reply);
            case Message.Forward forward -> requests.forwarded(from, "", forward.request());
            case Message.ForwardAsUser forward -> requests.forwarded(from, forward.user(), forward.request());
            case Message.ForwardReply reply -> gateway.handleReply(reply.reply());
            case Message.DirectiveReplies _,
                    Message.IdleHeartbeat _,
                    Message.HeartbeatAck _,
                    Message.Controllers _ -> {}
            case Message.Backup _ -> {}
        }
    }

    /** The link that this worker dials to another one came up. */
    public void linkUp(String worker, Now now) {
        context.at(now);
        gateway.linkUp(worker);
        replicas.all()
                .forEach(replica ->
                        replica.leader().ifPresent(leader -> leader.replicator().linkUp(worker)));
    }

    /** The link that this worker dials to another one broke, and what was on its way may be lost. */
    public void linkDown(String worker, Now now) {
        context.at(now);
        gateway.linkDown(worker);
    }

    /** Everything up to the sequence number is on disk. */
    public void durable(long sequence, Now now) {
        context.at(now);
        context.durable(sequence);
        checkpoint.logSynced();
        reports.logSynced();
    }

    /** The sequence number of the last durable record of the shared log, which every heartbeat reports. */
    public long durableSequence() {
        return context.durableSequence();
    }

    /** Takes an anonymous client's request; {@link Effect.Respond} answers it with the same ticket. */
    public void request(long requestId, ClientRequest request, long deadlineNanos, Now now) {
        request(requestId, "", request, deadlineNanos, now);
    }

    /** Takes the request of an authenticated user, who owns the sessions that it opens. */
    public void request(long requestId, String user, ClientRequest request, long deadlineNanos, Now now) {
        context.at(now);
        if (request instanceof ClientRequest.Read read) {
            localReads.read(requestId, read, deadlineNanos);
        } else {
            gateway.submit(requestId, user, request, deadlineNanos);
        }
    }

    /** A forwarded request was not sent, because the link is down or full. */
    public void forwardDropped(long requestId, Now now) {
        context.at(now);
        gateway.requeue(requestId);
    }

    /** Compares all replicas that follow with their leaders; {@link Effect.PullDone} answers. */
    public void pull(long requestId, Now now) {
        context.at(now);
        Pull pull = new Pull(context, replicas, requestId);
        pulls.put(requestId, pull);
        pull.start();
    }

    /** The inputs of a backup or a restore, at this time. */
    public ReplicaBackupService backup(Now now) {
        context.at(now);
        return new ReplicaBackupService(context, replicas);
    }

    /** The store answered a load. */
    public void loaded(int partition, long load, Optional<Record> record, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(held -> held.replica().storeReads().loaded(load, record));
    }

    /** The store answered a scan. */
    public void scanned(int partition, long load, ScannedPage page, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(held -> held.replica().storeReads().scanned(load, page));
    }

    /** The data that a load or a scan was to read is damaged. */
    public void loadFailed(int partition, long load, Now now) {
        damaged(partition, now);
        replicas.find(partition).ifPresent(held -> held.replica().storeReads().failed(load));
    }

    /** Part of a replica's stored state does not read back. */
    public void damaged(int partition, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(replica -> replica.corruptionRepair().found());
    }

    /** A memory table was flushed to the store. */
    public void flushed(int partition, FrozenTable table, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(held -> held.replica().table().flushed(table));
        checkpoint.flushed(partition, table);
    }

    /** The store has about so much of a replica. */
    public void measured(int partition, long sizeBytes) {
        replicas.find(partition).ifPresent(replica -> replica.measured(sizeBytes));
    }

    /** A piece of a snapshot was read; {@code last} says whether it was the last one. */
    public void chunkRead(int partition, long transfer, Bytes chunk, boolean last, long estimatedBytes, Now now) {
        context.at(now);
        replicas.find(partition)
                .flatMap(ReplicaRoles::leader)
                .ifPresent(leader -> leader.replicator().chunkRead(transfer, chunk, last, estimatedBytes));
    }

    /** A piece of a snapshot was staged. */
    public void chunkStaged(int partition, long transfer, int sequence, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(replica -> replica.receiver().staged(transfer, sequence));
    }

    /** A snapshot became the stored state. */
    public void snapshotInstalled(int partition, long transfer, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(replica -> replica.receiver().installed(transfer));
    }

    /** A digest of the stored state was computed. */
    public void digested(int partition, long comparison, long index, long digest, Now now) {
        context.at(now);
        replicas.find(partition).ifPresent(replica -> replica.consistencyCheck().digested(comparison, index, digest));
    }

    /** A search for records that had expired by {@code logTimeMillis} ended. */
    public void expired(int partition, long logTimeMillis, Expiries expiries, Now now) {
        context.at(now);
        replicas.find(partition)
                .flatMap(ReplicaRoles::leader)
                .ifPresent(leader -> leader.expired(logTimeMillis, expiries));
    }

    /** Begins a checkpoint unless one is under way. */
    public void checkpoint(Now now) {
        context.at(now);
        checkpoint.start();
    }

    /** Whether a checkpoint is under way. */
    public boolean isCheckpointRunning() {
        return checkpoint.isRunning();
    }

    /** The store was synced for a checkpoint. */
    public void storeSynced(long number, Now now) {
        context.at(now);
        checkpoint.synced(number);
    }

    /**
     * Takes note of the state of the disk.
     *
     * @param low little space is left, so client writes that add data are refused
     * @param logFull the shared log is too long, so client writes are refused until it is shorter
     */
    public void disk(boolean low, boolean logFull) {
        context.disk(low, logFull);
    }

    /** Whether so much waits for the disk that entries of other leaders are ignored. */
    public boolean diskIsBehind() {
        return context.diskIsBehind();
    }

    /** Does everything that is due. */
    public void tick(Now now) {
        context.at(now);
        context.clearWakeUp();
        for (ReplicaRoles replica : replicas.all()) {
            replica.leader().ifPresent(Leader::tick);
            replica.fencing().poll();
            replica.corruptionRepair().poll();
        }
        gateway.tick();
    }

    /**
     * The latest time, on the monotonic clock, at which {@link #tick} has to be called; {@link Long#MAX_VALUE} if it
     * does not.
     */
    public long wakeAtNanos() {
        return context.wakeAtNanos();
    }

    /** Sends what was gathered in this turn, and hands out the effects since the last call, in order. */
    public List<Effect> endIteration(Now now) {
        context.at(now);
        for (WorkerContext.Compared compared : context.takeComparisons()) {
            Optional.ofNullable(pulls.get(compared.comparison())).ifPresent(pull -> pull.ended(compared));
        }
        pulls.values().removeIf(Pull::poll);
        context.takeTouched()
                .forEach(partition ->
                        replicas.find(partition).flatMap(ReplicaRoles::leader).ifPresent(Leader::flush));
        return context.drain();
    }

    /** What this worker knows of the cluster. */
    public ClusterMap map() {
        return gateway.map();
    }

    /**
     * Takes reports of at most {@code limit} partitions that changed since they were last taken. Those that only
     * appended and applied more entries are included once a second.
     */
    public List<PartitionReport> takeReports(int limit) {
        return reports.take(limit);
    }

    /** Makes the reports that were taken last due again, because they may not have arrived. */
    public void reportsLost() {
        reports.lost();
    }

    /** Whether there is something to report. */
    public boolean hasReports() {
        return !reports.isEmpty();
    }

    /**
     * Whether the next report has to have all replicas, because only that shows that one is gone. Orders to delete
     * travel apart from heartbeats, so only this worker knows which of its reports came after the deletion.
     */
    public boolean fullReportDue() {
        return context.fullReportDue;
    }

    /** How many client requests came to this worker, from clients or from other workers. */
    public long requestCount() {
        return context.requestCount();
    }

    /** Takes reports of all replicas held. */
    public List<PartitionReport> fullReport() {
        return reports.takeAll();
    }

    /** The roles of all replicas held. */
    public List<PartitionReport.Role> roles() {
        return replicas.all().stream().map(ReplicaRoles::role).toList();
    }

    /** The partitions led here whose quorum does not answer. */
    public List<Integer> stalled(Now now) {
        context.at(now);
        return reports.stalled();
    }

    /** What memory knows of the keys held here that begin with the prefix, by partition. */
    public Map<Integer, MemoryRange> ranges(Bytes prefix) {
        Map<Integer, MemoryRange> known = new TreeMap<>();
        replicas.all()
                .forEach(replica ->
                        known.put(replica.partition, replica.replica().table().range(prefix)));
        return known;
    }

    /**
     * Keeps the memory tables within {@code tableBytes}, if need be by refusing further work; returns what is held
     * then.
     */
    public ReplicaTotals limitMemory(long tableBytes) {
        return memory.limit(tableBytes);
    }

    /** Whether client writes are refused until more has been flushed or committed. */
    public boolean memoryIsShort() {
        return context.memoryIsShort();
    }

    /** Drops read caches, oldest first, until about {@code wantedBytes} are free or none is left. */
    public void evict(long wantedBytes) {
        memory.evict(wantedBytes);
    }

    /** Estimate of the bytes of all records written since the start. Memory use grows by no more than this does. */
    public long writtenBytes() {
        return context.writtenBytes();
    }

    /** Inspects every replica held. */
    public List<ReplicaInspector> inspect() {
        List<ReplicaInspector> all = new ArrayList<>();
        replicas.all().forEach(replica -> all.add(new ReplicaInspector(replica)));
        return all;
    }

    /** The deleted replicas, whose terms are kept. */
    public List<ReplicaMeta> dropped() {
        return directives.dropped();
    }
}
