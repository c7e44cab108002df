package io.quorate.core.replica.evaluation;

import io.quorate.core.key.Database;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.RetryRecord;
import io.quorate.core.redis.SpaceUse;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.evaluation.CommandEvaluator.Done;
import io.quorate.core.replica.evaluation.CommandEvaluator.Failed;
import io.quorate.core.replica.evaluation.CommandEvaluator.NeedsLoad;
import io.quorate.core.replica.evaluation.CommandEvaluator.NeedsLocks;
import io.quorate.core.replica.evaluation.CommandEvaluator.NeedsTransaction;
import io.quorate.core.replica.evaluation.CommandEvaluator.TooLarge;
import io.quorate.core.replica.index.OwnQueries;
import io.quorate.core.replica.lock.Footprint;
import io.quorate.core.replica.state.Removals;
import io.quorate.core.replica.table.MemoryRange;
import io.quorate.core.wire.RedisCodecV1;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs the first atomic command of a request off the event loop, and encodes its changes (ADR 53). */
public final class LongEvaluation implements LongTask {

    /**
     * @param misdirected the reply if a key is not the partition's
     * @param level the cluster's feature level
     */
    public record Input(
            CommandEngine commands,
            RedisBatch request,
            CommandEngine.Scope scope,
            KeyspaceEvents events,
            Reply misdirected,
            int level) {}

    private record First(
            RedisBatch request,
            AtomicCommand atomicCommand,
            Keyspace.Context context,
            CommandEngine.Scope scope,
            Optional<Reply> misdirected)
            implements CommandEvaluator.Pending {}

    /** @param parts none if nothing changes; the last one ends with the retry record */
    public record Result(Reply reply, Parts parts, SpaceUse spaceUse, boolean hasPublished, Set<Database> databases) {

        public static Result unchanged(Reply reply) {
            return new Result(reply, Parts.none(), SpaceUse.NONE, false, Set.of());
        }

        public boolean lacksMemory() {
            return parts.isEmpty() && reply instanceof Reply.ErrorReply(String text) && text.startsWith("OOM");
        }
    }

    final Input input;
    final Entry start;
    final Footprint footprint;
    final Removals removals;
    MemoryRange unflushed;
    private final RedisBatch request;
    private final long partBytes;
    public final OwnQueries queries = new OwnQueries();
    private boolean awaitsIndexes;
    private boolean hasSnapshot;
    private Optional<Result> result = Optional.empty();

    /**
     * @param start the entry whose state and time the command sees
     * @param removals a copy as of that entry
     */
    public LongEvaluation(Input input, Entry start, Footprint footprint, Removals removals, long partBytes) {
        this.removals = removals;
        this.footprint = footprint;
        this.input = input;
        this.request = input.request();
        this.start = start;
        this.partBytes = partBytes;
        this.unflushed = MemoryRange.empty(start.logTimeMillis());
    }

    /** Sets the changes that the store's snapshot may lack. Call it before the task is submitted, and submit their flush directly after that. */
    public void overlay(MemoryRange memTables) {
        unflushed = memTables;
    }

    /** Empty if the store was unreadable. */
    public Optional<Result> result() {
        return result;
    }

    /** Makes the first run only take the snapshot. The second follows once the {@link #queries} have their indexes. */
    public void awaitIndexes() {
        awaitsIndexes = true;
    }

    /** False after a run if the store was unreadable. */
    public boolean hasSnapshot() {
        return hasSnapshot;
    }

    @Override
    public boolean keepsSnapshot() {
        return awaitsIndexes;
    }

    @Override
    public void run(Host host) {
        if (!hasSnapshot && !unflushed.isEmpty()) {
            host.store().skipNextWrite();
        }
        hasSnapshot = true;
        if (awaitsIndexes && !queries.isAttached()) {
            return;
        }
        Budget budget = new Budget(host);
        StoredView view = new StoredView(this, host, budget);
        var context = new Keyspace.Context(
                request.database(),
                start.clockOffset().toWallTime(start.logTimeMillis()),
                request.maxValueBytes(),
                input.events(),
                host.environment());
        var command = new First(
                request, request.atomicCommands().getFirst(), context, input.scope(), Optional.of(input.misdirected()));
        var evaluator = new CommandEvaluator(input.commands(), new Keyspace());
        result = Optional.of(
                switch (evaluator.evaluate(command, view, budget)) {
                    case Done done -> {
                        Result encoded = encode(done, view, budget);
                        yield budget.isExceeded() ? Result.unchanged(evaluator.exceeded()) : encoded;
                    }
                    case Failed(Reply reply) -> Result.unchanged(reply);
                    case NeedsTransaction _ ->
                        Result.unchanged(
                                Errors.failure(
                                        "ERR the script or transaction is too large to use several"
                                                + " databases; nothing was changed. Divide it, or send it in the database of its keys"));
                    case NeedsLoad _, NeedsLocks _, TooLarge _ ->
                        throw new IllegalStateException("a long request never waits");
                });
    }

    private Result encode(Done done, StoredView view, Budget budget) {
        if (request.attempt().isEmpty()) {
            return Result.unchanged(done.reply());
        }
        if (!done.changes().cleared().isEmpty()) {
            return Result.unchanged(Errors.failure("ERR the flush has read too much; nothing was changed"));
        }
        footprint.complete(done.changes().usedKeys);
        Set<Database> databases = done.changes().databases(request.database());
        PartWriter parts = new PartWriter(start, partBytes, budget, view.createdIds);
        parts.addAll(done.changes(), view, request);
        if (!parts.isEmpty()) {
            RedisBatch.Attempt attempt = request.attempt().get();
            var retry = new RetryRecord(
                    attempt.sequence(), true, parts.hasPublished(), List.of(StoredReplies.of(done.reply())));
            parts.add(new Change.PutSystem(
                    SystemKeys.ofRetry(attempt.gateway(), attempt.session(), 0),
                    parts.record(RedisCodecV1.encode(retry))));
        }
        return new Result(done.reply(), parts.finish(), done.spaceUse(), parts.hasPublished(), databases);
    }
}
