package io.quorate.core.replica.lead;

import io.quorate.api.Problem;
import io.quorate.api.ReadRequest;
import io.quorate.api.WatchRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.activity.TransactionCounts;
import io.quorate.core.key.Database;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Directive;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.port.Expiries;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.evaluation.AtomicLimit;
import io.quorate.core.replica.index.ReplicaIndexes;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.ReadOnlyDatabases;
import io.quorate.core.replica.lead.pipeline.RequestView;
import io.quorate.core.replica.lead.pipeline.WriteLimits;
import io.quorate.core.replica.lead.read.Readers;
import io.quorate.core.replica.lead.redis.CopyRequests;
import io.quorate.core.replica.lead.redis.LongRequests;
import io.quorate.core.replica.lead.redis.MarkerRemoval;
import io.quorate.core.replica.lead.redis.NotificationSetting;
import io.quorate.core.replica.lead.redis.RedisAdmission;
import io.quorate.core.replica.lead.redis.Searches;
import io.quorate.core.replica.lead.redis.StagedWrites;
import io.quorate.core.replica.limit.SizeLimits;
import io.quorate.core.replica.lock.LongLocks;
import io.quorate.core.replica.quorum.Quorum;
import io.quorate.core.replica.resource.LoadCounter;
import io.quorate.core.replica.resource.WorkerResources;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.response.RequestQueue;
import io.quorate.core.replica.response.Responder;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.transaction.KeyUse;
import io.quorate.core.transaction.TransactionPlan;
import io.quorate.core.transaction.TransactionRequest;
import java.util.List;
import java.util.stream.Stream;

/**
 * The leader of a partition for one term. TLA+ actions {@code AppendBarrier}, {@code Commit} and {@code Establish}.
 *
 * <p>Like a Raft leader with its no-op entry, it first appends a barrier. Committing the barrier also commits all
 * inherited entries, so the leader serves only from then on: it is <em>established</em>. An entry is committed once W
 * members, always including the leader, have it on disk.
 *
 * <p>This class dispatches events to its parts: the {@link Quorum}, the pipeline in the {@link LeaderContext}, the
 * {@link Readers}, the {@link Transactions}, and those that change keys. Of these, {@link WriteEvaluator} evaluates the
 * writes of the HTTP API, and {@link RedisAdmission} passes Redis commands to their evaluator. {@link LongRequests} runs
 * what is too large for the event loop, {@link StagedWrites} logs what is too large for one entry, and {@link
 * ExpirySweeper} deletes expired keys. Timers and the end of the term reach every {@link LeaderComponent} alike.
 */
public final class Leader {
    public final Quorum quorum;
    public final BackupStream backupStream;
    public final Searches searches;
    private final Replica replica;
    private final WorkerContext context;
    private final LeaderContext pipeline;
    private final Transactions transactions;
    private final Readers readers;
    private final WriteEvaluator httpWrites;
    private final RedisAdmission redis;
    private final LongRequests longRequests;
    private final StagedWrites staged;
    private final ExpirySweeper sweeper;
    private final RequestQueue awaitingCommit;
    private final List<LeaderComponent> components;
    private final LoadCounter load;
    private final SizeLimits sizes;
    private final ReadOnlyDatabases readOnly;
    private final CopyRequests copies;
    private final MarkerRemoval markers;
    private final long barrier;
    private boolean established;

    /** Whether the leader is established, and knows which keys are locked. */
    private boolean isServing;

    public Leader(Replica replica, WorkerResources worker, ReplicaIndexes indexes, Directive.Lead directive) {
        this.replica = replica;
        this.context = worker.context();
        this.load = worker.load();
        this.barrier = replica.log.last().index() + 1;
        this.quorum = new Quorum(replica, worker, directive, this::advance);
        this.pipeline = LeaderContext.of(replica, context, quorum, worker.transactions());
        NotificationSetting notifications = new NotificationSetting(pipeline);
        this.sweeper = new ExpirySweeper(pipeline, notifications);
        this.sizes = new SizeLimits(replica, context, pipeline.locks(), pipeline.openEntry()::logTimeMillis, sweeper);
        WriteLimits limits = new WriteLimits(pipeline, quorum, worker.backpressure(), sizes);
        this.readOnly = limits.readOnly;
        this.copies = new CopyRequests(pipeline, worker.memory(), readOnly);
        this.searches = new Searches(pipeline, indexes);
        this.markers = new MarkerRemoval(pipeline);
        this.transactions = new Transactions(pipeline, limits, worker.transactions(), worker.horizons());
        this.readers = Readers.of(pipeline, worker.memory(), barrier);
        this.httpWrites = new WriteEvaluator(pipeline, limits, quorum.responder);
        this.staged = new StagedWrites(pipeline, limits, readers.watches());
        this.longRequests = new LongRequests(pipeline, staged, limits, searches);
        this.redis = new RedisAdmission(
                pipeline,
                worker.redis(),
                limits,
                notifications,
                longRequests,
                copies,
                searches,
                transactions.coordinator);
        this.backupStream = new BackupStream(replica, context, quorum.lease, staged);
        String detail = "the leader of partition " + replica.partition + " could not reach its quorum in time";
        this.awaitingCommit =
                new RequestQueue(context, replica.responder, replica.term(), detail + Responder.SEE_STATUS);
        this.components = Stream.of(
                        quorum.components(),
                        pipeline.components(),
                        transactions.components(),
                        List.<LeaderComponent>of(staged, longRequests, redis.waiters),
                        readers.components(),
                        List.<LeaderComponent>of(
                                awaitingCommit, sizes, readOnly, copies.snapshots, copies.changes, searches))
                .flatMap(List::stream)
                .toList();
        quorum.updateLearners(directive.learners());
    }

    public void start() {
        context.redis().startedLeading(context.nanos());
        replica.transactions().load();
        pipeline.openEntry().add(new Change.Barrier());
        if (readOnly.mayBeStored()) {
            staged.read(SystemKeys.READ_ONLY, new RequestView(pipeline), stored -> {
                readOnly.inherit(stored);
                staged.inherit();
            });
        } else {
            staged.inherit();
        }
        flush();
        establishIfReady();
    }

    public LongLocks longLocks() {
        return pipeline.longLocks();
    }

    public boolean isEstablished() {
        return established;
    }

    /** Handles a client request. The response goes to the replica's {@link Responder}. */
    public void handleRequest(Origin origin, ClientRequest request, long deadlineNanos) {
        if (!isServing) {
            awaitCommit(barrier, origin, request, deadlineNanos, () -> handleRequest(origin, request, deadlineNanos));
            return;
        }
        if (context.partitioning().isEmpty()) {
            replica.notLeader(origin);
            return;
        }
        if (!ownsKeysOf(request)) {
            replica.responder.respond(origin, request.rejected(Problem.MISDIRECTED, pipeline.misdirected()));
            return;
        }
        if (!(request instanceof ClientRequest.Step step && step.request() instanceof TransactionRequest.Commit)) {
            transactions.participant.applyCommits();
        }
        load.add(replica.partition, request);
        if (request instanceof ClientRequest.Read(ReadRequest read)) {
            context.redis().used(read.key(), context.nanos());
        }
        long relaxedIndex = relaxedIndexBefore(request);
        if (relaxedIndex > 0 && context.rules.enforces(Rule.READ_SEES_RELAXED_WRITES)) {
            awaitCommit(relaxedIndex, origin, request, deadlineNanos, () -> serve(origin, request, deadlineNanos));
        } else {
            serve(origin, request, deadlineNanos);
        }
    }

    /** Returns the entry that must be applied before a request that sees only the applied state; 0 if there is none. */
    private long relaxedIndexBefore(ClientRequest request) {
        return switch (request) {
            case ClientRequest.Scan scan ->
                quorum.relaxed.lastIndex(Database.of(scan.request().prefix()));
            case ClientRequest.Count count -> quorum.relaxed.lastIndex(count.database());
            case ClientRequest.Watch(WatchRequest watch) -> quorum.relaxed.lastIndex(Database.of(watch.prefix()));
            case ClientRequest.Write _,
                    ClientRequest.Transact _,
                    ClientRequest.Step _,
                    ClientRequest.Read _,
                    ClientRequest.Redis _,
                    ClientRequest.Feed _ -> 0;
        };
    }

    private void serve(Origin origin, ClientRequest request, long deadlineNanos) {
        switch (request) {
            case ClientRequest.Write(WriteRequest write) -> httpWrites.write(origin, write, deadlineNanos, null);
            case ClientRequest.Transact(WriteRequest write) ->
                httpWrites.write(
                        origin,
                        write,
                        deadlineNanos,
                        transactions.coordinator.newTransaction(
                                TransactionPlan.of(write, pipeline.partitioning()),
                                deadlineNanos,
                                AtomicLimit.MAX_BYTES));
            case ClientRequest.Step step -> transactions.handleStep(origin, step, deadlineNanos);
            case ClientRequest.Read read -> readers.reads().read(origin, read, deadlineNanos);
            case ClientRequest.Redis(RedisBatch batch) -> redis.submit(origin, batch, deadlineNanos);
            case ClientRequest.Scan scan -> readers.scans().scan(origin, scan, deadlineNanos);
            case ClientRequest.Count count -> readers.counts().count(origin, count, deadlineNanos);
            case ClientRequest.Watch(WatchRequest watch) -> readers.watches().watch(origin, watch, deadlineNanos);
            case ClientRequest.Feed(FeedRequest feed) -> readers.feeds().handle(origin, feed, deadlineNanos);
        }
    }

    private void awaitCommit(long index, Origin origin, ClientRequest request, long deadlineNanos, Runnable then) {
        if (awaitingCommit.size() >= context.settings.maxWaiting()) {
            String detail = "too many requests are queued in partition " + replica.partition;
            replica.responder.respond(origin, request.rejected(Problem.OVERLOADED, detail));
            return;
        }
        awaitingCommit.add(
                origin,
                index,
                deadlineNanos,
                then,
                detail -> replica.responder.respond(origin, request.rejected(Problem.NO_QUORUM, detail)));
        context.wakeBy(deadlineNanos);
    }

    /** The keys of Redis commands are known, and checked, only when they run. */
    private boolean ownsKeysOf(ClientRequest request) {
        List<KeyUse> uses = switch (request) {
            case ClientRequest.Step(var _, var _, TransactionRequest.Prepare prepare) -> prepare.keys();
            case ClientRequest.Step(var _, var _, TransactionRequest.Read read) -> read.keys();
            default -> List.of();
        };
        return request.partition(pipeline.partitioning()) == replica.partition
                && request.isSinglePartition(pipeline.partitioning())
                && (uses.isEmpty() || uses.stream().map(KeyUse::key).allMatch(pipeline::owns));
    }

    public TransactionCounts.Totals transactions() {
        return transactions.totals();
    }

    /** Whether the leader would serve a read from its lease at that time. */
    public boolean wouldReadAt(long nanos) {
        return established && quorum.lease.holdsAt(nanos);
    }

    /** Handles the result of the store's search for expired records. */
    public void expired(long logTimeMillis, Expiries expiries) {
        sweeper.found(logTimeMillis, expiries);
    }

    public void taskEnded(LongTask task) {
        longRequests.taskEnded(task);
        copies.snapshots.taskEnded(task);
        searches.taskEnded(task);
    }

    /** Appends an entry at which the replicas compare their states. */
    public void checksum(long comparison) {
        pipeline.openEntry().add(new Change.Checksum(comparison));
    }

    /** Ends an event loop iteration: closes the open entry and replicates it. */
    public void flush() {
        pipeline.locks().serve();
        redis.waiters.serve();
        searches.advance();
        transactions.coordinator.flush();
        pipeline.openEntry().close();
        quorum.replicate();
    }

    /** Advances the commit index, and responds to the requests that waited for it. */
    public void advance() {
        long committed = quorum.nextCommitIndex(barrier);
        if (committed == 0) {
            quorum.relaxed.advance();
            return;
        }
        backupStream.fixPosition(established);
        replica.committed(committed);
        establishIfReady();
        readers.feeds().polls.advanced();
        pipeline.commits().advanced();
        quorum.relaxed.advance();
        if (isServing) {
            awaitingCommit.resumeUpTo(replica.table.applied().index());
        }
        readers.reads().advanced();
        readers.watches().polls.advanced();
        quorum.replicator.commitAdvanced();
        readers.counts().flushEarly();
    }

    private void establishIfReady() {
        if (!established && context.rules.serves(replica.commitIndex(), barrier)) {
            established = true;
            context.reports.changed(replica.partition);
            context.emit(new Effect.ReportNow());
        }
        if (established && !isServing && replica.transactions().load() && staged.isLoaded()) {
            isServing = true;
            transactions.inherit();
            awaitingCommit.resumeUpTo(barrier);
            sweeper.tick();
        }
    }

    public void applied(Entry entry) {
        pipeline.openEntry().applied(entry);
        sweeper.applied(entry);
        longRequests.applied(entry);
        sizes.applied(entry);
        copies.snapshots.applied(entry);
        copies.changes.applied(entry);
        searches.applied(entry);
        backupStream.emitApplied();
    }

    /** Runs the timers. */
    public void tick() {
        pipeline.openEntry().logOffset();
        components.forEach(LeaderComponent::tick);
        if (isServing) {
            sweeper.tick();
            markers.tick();
        } else if (established) {
            establishIfReady();
        }
    }

    public void stepDown() {
        quorum.term.end();
        components.forEach(LeaderComponent::stepDown);
    }
}
