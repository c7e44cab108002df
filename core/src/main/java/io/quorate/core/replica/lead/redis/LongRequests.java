package io.quorate.core.replica.lead.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.evaluation.LongEvaluation;
import io.quorate.core.replica.index.IndexUpdate;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.Next;
import io.quorate.core.replica.lead.pipeline.PipelineRequest;
import io.quorate.core.replica.lead.pipeline.ReadOnlyDatabases;
import io.quorate.core.replica.lead.pipeline.WriteLimits;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.lock.Footprint;
import io.quorate.core.replica.lock.LongLocks;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Removals;
import io.quorate.core.replica.state.Replica;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the atomic commands that exceed a short {@link Budget} (ADR 53 and 68). It locks the keys that one declares as its
 * destinations, has a {@link LongEvaluation} run on a snapshot of the log's end, checks its {@link Footprint}, and passes
 * the changes to {@link StagedWrites}. After a conflict, the request runs once more with the whole partition locked.
 */
public final class LongRequests implements LeaderComponent {

    private static final long PROGRESS_NANOS = 250 * Now.NANOS_PER_MILLI;

    /** Less than a gateway waits. Only scripts have a limit of work. */
    private static final long MAX_EVALUATION_SECONDS = 240;

    /** If more keys change during an evaluation, any key may have. */
    private static final int MAX_CHANGED_KEYS = 131_072;

    /** @param finish is called once the log has the reply */
    record Request(PipelineRequest pending, LongEvaluation.Input input, RedisBatchLog log, Supplier<Next> finish) {
        RedisBatch batch() {
            return input.request();
        }
    }

    private static final class Run {
        final Request request;
        final long index;
        final boolean locksPartition;
        final Footprint footprint;
        final LongEvaluation task;
        final long startedNanos;

        /** The keys that have changed since the snapshot; null if that is unknown or does not matter. */
        @Nullable Set<Bytes> changed;

        /** The indexes of a request with queries, and whether its snapshot is taken. It runs once it has both. */
        @Nullable IndexUpdate indexes;

        boolean hasSnapshot;
        boolean sharesMemory;
        boolean isWriting;

        Run(Request request, Entry start, Claim locked, List<Claim> others, Removals removals, WorkerContext context) {
            this.request = request;
            this.index = start.index();
            this.locksPartition = locked.isPartition();
            this.footprint = new Footprint(locked, others, start.logTimeMillis());
            this.task = new LongEvaluation(request.input(), start, footprint, removals, context.settings.appendBytes());
            this.startedNanos = context.nanos();
            this.changed = request.batch().writes() && !locksPartition ? new LinkedHashSet<>() : null;
        }
    }

    private final LeaderContext leader;
    private final Replica replica;
    private final WorkerContext context;
    private final LongLocks locks;
    private final StagedWrites writes;
    private final WriteLimits limits;
    private final Searches searches;
    private final List<Run> runs = new ArrayList<>();
    private long progressNanos;

    public LongRequests(LeaderContext leader, StagedWrites writes, WriteLimits limits, Searches searches) {
        this.searches = searches;
        this.leader = leader;
        this.replica = leader.replica();
        this.context = leader.worker();
        this.locks = leader.longLocks();
        this.writes = writes;
        this.limits = limits;
    }

    /** Whether a long request will store its reply in the retry session of this request, which must then wait. */
    boolean usesSessionOf(RedisBatch request) {
        if (runs.isEmpty() || request.attempt().isEmpty()) {
            return false;
        }
        RedisBatch.Attempt attempt = request.attempt().get();
        return runs.stream()
                .flatMap(run -> run.request.batch().attempt().stream())
                .anyMatch(other -> other.gateway() == attempt.gateway() && other.session() == attempt.session());
    }

    /** Returns what a long request waits for: locks, or its own result. */
    Next next(Request request) {
        RedisBatch batch = request.batch();
        Origin origin = request.pending().origin;
        Claim wanted = locks.earlierClaim(origin).orElseGet(() -> declaredBy(batch));
        boolean hasQueries = hasQueries(batch, wanted);
        Claim needed = hasQueries && wanted.prefix().isEmpty() ? withListing(wanted, batch) : wanted;
        Claim claim = awaitsSources() ? needed : needed.exclusivePart();
        boolean isLocked = leader.locks().blocks(claim);
        if (!locks.admits(origin, claim) || (!locks.isEmpty() && (isLocked || wouldOvertakeListing(origin, batch)))) {
            return new Next.Refuse(claim, true);
        }
        if (isLocked) {
            return new Next.AwaitLocks(claim);
        }
        if (hasQueries && !searches.isIdle()) {
            request.pending().yielded();
            return new Next.AwaitTurn(searches::awaitIdle);
        }
        return new Next.AwaitTurn(_ -> start(request, claim.exclusivePart(), hasQueries));
    }

    /**
     * Whether a request gets the search indexes. A script's queries are known only once it has run without them. It then returns
     * with a claim to list its database, or after a conflict with one to the partition.
     */
    private boolean hasQueries(RedisBatch batch, Claim wanted) {
        List<Arguments> commands = batch.atomicCommands().getFirst().commands();
        if (context.search().isEmpty()) {
            return false;
        }
        boolean mayHaveSearched = wanted.prefix().isPresent()
                && !batch.scripts().isEmpty()
                && (searches.indexes.isActive()
                        || wanted.prefix().equals(withListing(wanted, batch).prefix()));
        return mayHaveSearched || commands.stream().anyMatch(SearchEngine::usesIndex);
    }

    private static Claim withListing(Claim claim, RedisBatch batch) {
        return new Claim(claim.keys(), Claim.toList(batch.database().prefix()).prefix(), claim.isTransaction());
    }

    private Claim declaredBy(RedisBatch batch) {
        return Claim.declaredBy(context.commands, batch.atomicCommands().getFirst(), batch.database());
    }

    /**
     * A listing, a count or a snapshot waits until no key with its prefix is locked. Overlapping writes of undeclared keys
     * would never let that happen.
     */
    private boolean wouldOvertakeListing(Origin origin, RedisBatch batch) {
        Bytes database = batch.database().prefix();
        return batch.writes()
                && Stream.concat(leader.locks().wantedPrefixes(), locks.prefixesWantedBefore(origin))
                        .map(Claim.Prefix::start)
                        .anyMatch(prefix -> prefix.startsWith(database) || database.startsWith(prefix));
    }

    private boolean awaitsSources() {
        return context.rules.enforces(Rule.LONG_REQUEST_AWAITS_SOURCES);
    }

    private void start(Request request, Claim locked, boolean hasQueries) {
        // Log time must reach the time at which the command sees keys expire.
        leader.openEntry().close();
        leader.openEntry().add(new Change.Time());
        leader.openEntry().close();
        Entry start = replica.log.entryAt(replica.log.last().index());
        List<Claim> others = awaitsSources() ? leader.locks().others(start.index()) : List.of();
        Removals removals = context.rules.enforces(Rule.LONG_REQUEST_SEES_REMOVALS)
                ? leader.openEntry().removals
                : new Removals(start.term());
        // The keys of a long WATCH are too many to be registered on the event loop.
        if (request.batch().atomicCommands().getFirst() instanceof Arguments command
                && command.keyword(0).equals("WATCH")) {
            removals.watchAll();
        }
        Run run = new Run(request, start, locked, others, removals.copy(), context);
        if (hasQueries) {
            run.task.awaitIndexes();
            searches.read(start, update -> supply(run, update));
        }
        runs.add(run);
        runs.forEach(each -> each.sharesMemory |= runs.size() > 1);
        locks.hold(run.index, locked);
        locks.served(request.pending().origin);
        if (run.locksPartition) {
            context.redis().partitionLocked();
        }
        if (!context.rules.enforces(Rule.SNAPSHOT_ENDS_AT_LOCK)) {
            evaluate(run);
        }
        request.pending().yielded();
        // The gateway takes the commands of other clients out of the batch.
        locks.reportProgress(request.pending().origin);
        progressNanos = runs.size() == 1 ? context.nanos() + PROGRESS_NANOS : progressNanos;
        context.wakeBy(progressNanos);
    }

    /** Takes the snapshot of a request directly after its first entry, before any later one is applied. */
    public void applied(Entry entry) {
        for (int position = 0; position < runs.size(); position++) {
            if (runs.get(position).index == entry.index() && context.rules.enforces(Rule.SNAPSHOT_ENDS_AT_LOCK)) {
                evaluate(runs.get(position));
            }
        }
    }

    /**
     * A request does not wait for a large flush, but reads the memtables too. After a small one, the store's cache and its
     * key counts serve the snapshot.
     */
    private void evaluate(Run run) {
        var start = new Effect.RunTask(replica.partition, run.task);
        if (replica.table.unflushedBytes() <= context.settings.appendBytes()
                || run.request.pending().view.hasListed()) {
            replica.flush();
            replica.store.submit(start);
        } else {
            replica.flush(() -> {
                run.task.overlay(replica.table.frozenRange());
                replica.store.submit(start);
            });
        }
    }

    private void supply(Run run, Optional<IndexUpdate> update) {
        if (runs.contains(run) && update.isEmpty()) {
            giveBack(run);
        } else if (runs.contains(run)) {
            run.indexes = update.get();
            searches.indexes.pin(update.get(), run);
            resume(run);
        }
    }

    private void resume(Run run) {
        if (run.hasSnapshot && run.indexes != null) {
            run.task.queries.attach(run.indexes.view().orElseThrow(), searches.mayAwaitBuild());
            // The task reads the view until it ends, which can be after its request was released.
            searches.indexes.pin(run.indexes, run.task);
            replica.store.submit(new Effect.RunTask(replica.partition, run.task));
        }
    }

    /** Notes a change in the open entry. */
    void changed(Change change) {
        for (int position = 0; position < runs.size(); position++) {
            Run run = runs.get(position);
            Set<Bytes> changed = run.changed;
            if (changed != null && (change instanceof Change.Clear || changed.size() == MAX_CHANGED_KEYS)) {
                run.changed = null;
            } else if (changed != null) {
                change.clientKey().map(Bytes::compact).ifPresent(changed::add);
            }
        }
    }

    public void taskEnded(LongTask task) {
        Run run = runs.stream().filter(each -> each.task == task).findFirst().orElse(null);
        if (run == null) {
            return;
        }
        LongEvaluation.Result result = run.task.result().orElse(null);
        if (run.task.keepsSnapshot() && run.task.hasSnapshot() && !run.hasSnapshot) {
            run.hasSnapshot = true;
            resume(run);
        } else if (result == null) {
            giveBack(run);
        } else if (run.task.queries.isPostponed() && context.search().isPresent()) {
            runAgain(run, withListing(declaredBy(run.request.batch()), run.request.batch()));
        } else if (run.sharesMemory && result.lacksMemory()) {
            runAgain(run, Claim.toClear());
        } else if (run.footprint.hasConflict() || (!result.parts().isEmpty() && !lockUndeclared(run))) {
            runAgain(run, run.request.batch().writes() ? Claim.toClear() : Claim.toList(Bytes.EMPTY));
        } else if (result.parts().isEmpty()) {
            finish(run, result.reply());
        } else {
            write(run, result);
        }
    }

    /** Locks the other keys that a request has written; returns false if its result is outdated. */
    private boolean lockUndeclared(Run run) {
        Optional<Claim> missing = run.footprint.missingLocks();
        if (missing.isEmpty()) {
            return true;
        }
        boolean isCurrent = run.changed != null
                && run.footprint.isCurrent(
                        run.changed,
                        leader.locks().others(run.index),
                        leader.openEntry().logTimeMillis());
        if (!isCurrent && context.rules.enforces(Rule.UNDECLARED_KEYS_ARE_VALIDATED)) {
            return false;
        }
        locks.hold(run.index, missing.get());
        return true;
    }

    private void runAgain(Run run, Claim claim) {
        release(run);
        run.request.pending().proceed(new Next.Refuse(claim, true));
    }

    private void write(Run run, LongEvaluation.Result result) {
        run.isWriting = true;
        run.changed = null;
        RedisBatch batch = run.request.batch();
        AtomicCommand command = batch.atomicCommands().getFirst();
        if (limits.readOnly.refuses(command, result.databases())) {
            finish(run, ReadOnlyDatabases.ERROR);
            return;
        }
        // A command that changes two databases moves a key out of the selected one.
        if (result.databases().stream()
                        .filter(database -> result.databases().size() == 1 || !database.equals(batch.database()))
                        .map(database -> limits.sizes.of(database.prefix()))
                        .flatMap(Optional::stream)
                        .anyMatch(database -> database.refuses(result.spaceUse()))
                && !InternalCommands.continuesUpload(command)) {
            finish(run, Errors.failure(Errors.OVER_LIMIT));
            return;
        }
        writes.write(result.parts(), result.spaceUse(), index -> {
            if (index > 0) {
                run.request.log().addLogged(result.reply(), index, result.hasPublished());
                finish(run);
            } else {
                finish(run, Errors.of(Problem.DISK_FULL, limits.diskFull().detail()));
            }
        });
    }

    /** Ends a request that has changed nothing. */
    private void finish(Run run, Reply reply) {
        run.request.log().add(reply);
        finish(run);
    }

    private void finish(Run run) {
        release(run);
        PipelineRequest pending = run.request.pending();
        pending.deadlineNanos = Math.max(pending.deadlineNanos, context.nanos() + context.settings.stallNanos());
        pending.proceed(run.request.finish().get());
    }

    private void release(Run run) {
        runs.remove(run);
        locks.release(run.index);
        searches.indexes.unpin(run);
        replica.store.submit(new Effect.ReleaseTask(replica.partition, run.task));
    }

    @Override
    public void tick() {
        if (!runs.isEmpty() && progressNanos <= context.nanos()) {
            progressNanos = context.nanos() + PROGRESS_NANOS;
            List.copyOf(runs).forEach(this::supervise);
        }
        if (!runs.isEmpty()) {
            context.wakeBy(progressNanos);
        }
    }

    private void supervise(Run run) {
        if (run.isWriting
                || context.nanos() - run.startedNanos <= MAX_EVALUATION_SECONDS * 1_000 * Now.NANOS_PER_MILLI) {
            locks.reportProgress(run.request.pending().origin);
        } else {
            String error = "ERR the request ran for more than " + MAX_EVALUATION_SECONDS + " seconds";
            finish(run, Errors.failure(error + "; nothing was changed"));
        }
    }

    @Override
    public void stepDown() {
        List.copyOf(runs).forEach(this::giveBack);
    }

    private void giveBack(Run run) {
        Origin origin = run.request.pending().origin;
        if (run.isWriting) {
            replica.reply(origin, new RedisOutcome.Unknown());
        } else {
            replica.notLeader(origin);
        }
        release(run);
    }
}
