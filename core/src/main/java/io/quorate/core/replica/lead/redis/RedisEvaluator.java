package io.quorate.core.replica.lead.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.core.key.Database;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.BlockingCommand;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.ChangeSet;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.DeclaredKeys;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.SpaceUse;
import io.quorate.core.redis.UsedKey;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.evaluation.CommandEvaluator;
import io.quorate.core.replica.evaluation.CommandEvaluator.Done;
import io.quorate.core.replica.evaluation.CommandEvaluator.Failed;
import io.quorate.core.replica.evaluation.CommandEvaluator.NeedsLoad;
import io.quorate.core.replica.evaluation.CommandEvaluator.NeedsLocks;
import io.quorate.core.replica.evaluation.CommandEvaluator.NeedsTransaction;
import io.quorate.core.replica.evaluation.CommandEvaluator.TooLarge;
import io.quorate.core.replica.evaluation.LongEvaluation;
import io.quorate.core.replica.lead.pipeline.Coordinator;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.Next;
import io.quorate.core.replica.lead.pipeline.PipelineRequest;
import io.quorate.core.replica.lead.pipeline.ReadOnlyDatabases;
import io.quorate.core.replica.lead.pipeline.RequestView;
import io.quorate.core.replica.lead.pipeline.Transaction;
import io.quorate.core.replica.lead.pipeline.WriteLimits;
import io.quorate.core.replica.limit.Inspections;
import io.quorate.core.replica.limit.LimitedDatabase;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.quorum.RelaxedReplies;
import io.quorate.core.replica.resource.RedisRuntime;
import io.quorate.core.replica.resource.RedisScheduler;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.transaction.TransactionPlan;
import io.quorate.core.wire.PubSubCodecV1;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain PipelineRequest evaluator} of one Redis request. Like writes over HTTP, commands are evaluated
 * on top of the uncommitted tail, and the log holds their effects.
 *
 * <p>The {@link CommandEvaluator} runs each atomic command on a {@link RequestView}, and the {@link RedisBatchLog} appends
 * its changes. Only the first atomic command of a request ever waits, for the store or for the {@link RedisScheduler}.
 * If a later one would have to, the request ends before it, and the gateway sends the remaining atomic commands again.
 *
 * <p>A request that is logged gets its reply once committed. Any other is a read: it waits for the entries that it has
 * seen, and for the lease.
 */
final class RedisEvaluator extends PipelineRequest implements CommandEvaluator.Pending, RequestView.BlindKeys {
    /** Of a long request, this many keys count as used. */
    private static final int MAX_NOTED_KEYS = 2_048;

    /** A request ends once its replies are this large. Those of a writing request may have to be logged. */
    private static final long MAX_READ_REPLY_BYTES = 1 << 20;

    private static final long MAX_WRITE_REPLY_BYTES = 256 << 10;

    /** After this many rounds of loads a request takes the {@link ExclusiveTurn}. */
    private static final int CONCURRENT_ROUNDS = 2;

    /** An atomic command that lacks pages may exceed its budget this often, because each round loads one level of a tree. */
    private static final int MAX_PAGE_ROUNDS = 8;

    /** What the requests of a leader share. Only one atomic command runs at a time, so one budget is enough. */
    record Shared(
            LeaderContext leader,
            RedisRuntime runtime,
            WriteLimits limits,
            NotificationSetting notifications,
            LongRequests longRequests,
            CopyRequests copies,
            Searches searches,
            Waiters waiters,
            Coordinator coordinator,
            ExclusiveTurn turn,
            CommandEvaluator evaluator,
            Budget budget) {}

    private final Shared shared;
    private final LeaderContext leader;
    private final WorkerContext context;
    private final RedisBatch request;
    private final CommandEngine.Scope scope;
    private final RedisScheduler scheduler;
    private final CommandRuns runs;

    /** Set if the request is an attempt of a blocking command. */
    private Waiters.@Nullable Waiter waiter;

    private AtomicCommand running = AtomicCommand.Multi.EMPTY;
    private KeyspaceEvents events = KeyspaceEvents.NONE;
    private int loads;

    /** The earlier rounds that exceeded the budget, which the missing records may have caused. */
    private int exceededRounds;

    /** Whether the first atomic command has exceeded a short budget. */
    private boolean isLong;

    /** Whether the last evaluation has done nothing that must be committed before its reply. */
    private boolean isRelaxed;

    /** The result, once the request has been evaluated. */
    private @Nullable RedisBatchLog result;

    RedisEvaluator(
            Shared shared,
            Origin origin,
            RedisBatch request,
            long deadlineNanos,
            CommandEngine.Scope scope,
            @Nullable Transaction transaction,
            RedisScheduler scheduler) {
        super(shared.leader(), origin, deadlineNanos, transaction);
        this.shared = shared;
        this.leader = shared.leader();
        this.context = leader.worker();
        this.request = request;
        this.scope = scope;
        this.scheduler = scheduler;
        this.runs = new CommandRuns(context, request, transaction == null);
    }

    /** Runs the request as an attempt of a blocking command, once it is its turn. */
    void attempt(BlockingCommand command) {
        waiter = shared.waiters().add(origin, request, command);
        shared.waiters().hold(waiter, origin, this::run);
    }

    @Override
    protected Next evaluate() {
        Optional<Outcome.NotApplied> rejection = request.writes() || context.nanos() >= deadlineNanos
                ? shared.limits().backpressure(deadlineNanos, true)
                : Optional.empty();
        if (rejection.isPresent()) {
            return new Next.Reject(rejection.get());
        }
        if (shared.longRequests().usesSessionOf(request) || shared.searches().usesSessionOf(request)) {
            return new Next.Refuse(Claim.toPass(Map.of()), false);
        }
        if (shared.turn().holdsBack(this)) {
            return new Next.AwaitTurn(shared.turn()::await);
        }
        return !shared.turn().isHeldBy(this) && scheduler.isBusy()
                ? new Next.AwaitTurn(scheduler::await)
                : evaluateAll();
    }

    private Next evaluateAll() {
        RedisBatchLog log = new RedisBatchLog(leader.openEntry(), context, request, view);
        if (!log.replay()) {
            return new Next.Reject(Problem.SESSION_ENDED, "the gateway has abandoned this request");
        }
        // What the atomic commands of an earlier attempt have used is unknown.
        isRelaxed =
                context.redis().config().isRelaxed(request.database()) && transaction == null && log.replies.isEmpty();
        // Without a whole chain of records it is unknown which atomic commands have run.
        boolean isReplayed = !view.hasMisses();
        long maxReplyBytes = request.writes() ? MAX_WRITE_REPLY_BYTES : MAX_READ_REPLY_BYTES;
        if (isReplayed && log.hasNext() && lacksRemoteKeys()) {
            return Next.ACQUIRE;
        }
        if (isReplayed && log.hasNext() && log.replies.isEmpty() && CopyRequests.includes(log.next())) {
            return shared.copies().evaluate(detached(log, KeyspaceEvents.NONE), shared.waiters());
        }
        if (isReplayed
                && log.hasNext()
                && log.replies.isEmpty()
                && Searches.includes(log.next())
                && shared.searches().mayHaveIndex(request.database(), view)) {
            return shared.searches().next(detached(log, KeyspaceEvents.NONE));
        }
        Optional<Next> wait = Optional.empty();
        while (log.hasNext()
                && (log.replies.isEmpty() || !Searches.includes(log.next()))
                && !CopyRequests.includes(log.next())
                && wait.isEmpty()
                && (transaction == null || log.replies.isEmpty())
                && !view.hasMisses()
                && log.replyBytes() < maxReplyBytes
                && (log.replies.isEmpty() || !scheduler.isExhausted())
                && !log.isFull()) {
            wait = evaluateNext(log);
        }
        if (!isReplayed || log.replies.isEmpty()) {
            return wait.isPresent() ? wait.get() : load();
        }
        return finish(log);
    }

    private Next finish(RedisBatchLog log) {
        if (transaction != null) {
            transaction.decide();
        }
        log.finish();
        if (waiter != null) {
            shared.waiters().attempted(waiter, log.replies.getFirst(), isLong);
        }
        result = log;
        long index = waiter == null || context.rules.enforces(Rule.POP_AWAITS_COMMIT)
                ? Math.max(log.lastIndex(), view.requiredIndex())
                : 0;
        return log.lastIndex() > 0 ? new Next.Commit(index) : new Next.Confirm(index);
    }

    /** Returns what the next atomic command has to wait for, other than a load. */
    private Optional<Next> evaluateNext(RedisBatchLog log) {
        events = request.writes() ? shared.notifications().read(view) : KeyspaceEvents.NONE;
        Optional<KeyspaceEvents> offered = request.writes() ? KeyspaceEvents.offeredBy(log.next()) : Optional.empty();
        if (offered.isPresent()) {
            if (!view.hasMisses()) {
                isRelaxed = false;
                view.require(shared.notifications().update(offered.get()));
                log.add(new Reply.Bulk(PubSubCodecV1.EVENTS.encode(events)));
            }
            return Optional.empty();
        }
        if (waiter == null && request.writes() && shared.waiters().precede(request.database(), log.next())) {
            if (!view.hasMisses()) {
                log.add(new Reply.NullArray());
            }
            return Optional.empty();
        }
        if ((isLong && log.replies.isEmpty())
                || (mayBecomeLong() && context.redis().isLarge(log.next()))) {
            return view.hasMisses() ? Optional.empty() : Optional.of(runLong(log));
        }
        running = runs.next(log.replies.size());
        view.caches = !runs.isOpen();
        view.omitStrings(this);
        CommandEvaluator.Result evaluated = shared.evaluator().evaluate(this, view, shared.budget());
        Optional<Next> wait = runs.accepts(evaluated) ? handle(evaluated, log) : Optional.empty();
        isRelaxed = isRelaxed && staysRelaxed(shared.runtime().keyspace().changes());
        scheduler.charge(shared.evaluator().end());
        return wait;
    }

    /**
     * A listing or a clear may reach into other databases. A message refers to the entry with its publisher's previous one,
     * which must not be lost; the notifications of one partition are in order without that.
     */
    private boolean staysRelaxed(ChangeSet changes) {
        Database database = request.database();
        for (UsedKey used : changes.usedKeys) {
            if (!RelaxedReplies.covers(database, used.storedKey())) {
                return !context.rules.enforces(Rule.RELAXED_STAYS_IN_DATABASE);
            }
        }
        return !view.hasListed()
                && changes.cleared().isEmpty()
                && (changes.publications.isEmpty()
                        || (!database.isSharded()
                                && changes.publications.stream().allMatch(KeyspaceEvents::includes)));
    }

    private Optional<Next> handle(CommandEvaluator.Result evaluated, RedisBatchLog log) {
        switch (evaluated) {
            case Done done -> {
                return accept(done, log);
            }
            case Failed(Reply reply) -> log.add(reply);
            case NeedsLoad _ -> {
                int maxRounds = shared.runtime().keyspace().changes().pages().hasMissed() ? MAX_PAGE_ROUNDS : 1;
                if (shared.budget().isSpent() && exceededRounds >= maxRounds) {
                    log.add(shared.evaluator().exceeded());
                } else if (shared.budget().isSpent()) {
                    exceededRounds++;
                }
            }
            case NeedsLocks _ -> {
                Claim claim = Claim.of(shared.runtime().keyspace(), view.hasListed());
                return Optional.of(transaction == null ? new Next.AwaitLocks(claim) : Next.ACQUIRE);
            }
            case NeedsTransaction _ -> {
                var plan =
                        TransactionPlan.ofUsed(shared.runtime().keyspace().changes().usedKeys, leader.partitioning());
                if (plan.excess().isEmpty()) {
                    return Optional.of(new Next.AwaitTurn(_ -> restartAcrossPartitions(plan)));
                }
                log.add(Errors.of(Problem.VALUE_TOO_LARGE, plan.excess().get()));
            }
            case TooLarge _ -> {
                isLong = log.replies.isEmpty();
                return Optional.of(new Next.AwaitTurn(Runnable::run));
            }
        }
        return Optional.empty();
    }

    /** Hands the request over to an evaluator that runs only its first atomic command, with the keys of other partitions. */
    private void restartAcrossPartitions(TransactionPlan plan) {
        yielded();
        Transaction across = shared.coordinator().newTransaction(plan, deadlineNanos, Budget.MAX_READ_BYTES);
        new RedisEvaluator(shared, origin, request, deadlineNanos, scope, across, scheduler).run();
    }

    /** Logs a command that has run, if there is room for it. */
    private Optional<Next> accept(Done done, RedisBatchLog log) {
        WriteLimits limits = shared.limits();
        Database database = request.database();
        if (!limits.readOnly.isEmpty()
                && (limits.readOnly.refuses(running, done.changes().databases(database))
                        || (waiter != null && request.writes() && limits.readOnly.has(database)))) {
            log.add(ReadOnlyDatabases.ERROR);
            return Optional.empty();
        }
        LimitedDatabase limited = limits.sizes.isEmpty()
                ? null
                : limits.sizes.use(running, done.changes().usedKeys).orElse(null);
        boolean isFull =
                limited != null && limited.refuses(done.spaceUse()) && !InternalCommands.continuesUpload(running);
        if (limited != null
                && (isFull
                        ? (log.hasChanges() || limited.mayHaveRoom()) && mayAwaitCount()
                        : transaction == null && limited.delays(done.spaceUse()))) {
            return Optional.of(new Next.AwaitTurn(limited::await));
        }
        if (transaction == null && shared.searches().delays(done.changes())) {
            return Optional.of(new Next.AwaitTurn(shared.searches()::await));
        }
        noteUses(done.changes().usedKeys);
        if (isFull) {
            log.add(Errors.failure(Errors.OVER_LIMIT));
        } else if (!limits.pressure.diskSpace().admits(done.spaceUse())) {
            log.add(Errors.of(Problem.DISK_FULL, limits.diskFull().detail()));
        } else if (request.attempt().isPresent()) {
            log.add(runs.close(done.reply()), done.changes(), shared.budget().changedBytes());
        } else {
            log.add(done.reply());
        }
        return Optional.empty();
    }

    private void noteUses(List<UsedKey> keys) {
        for (int at = 0; at < keys.size(); at++) {
            UsedKey key = keys.get(at);
            if ((key.isFound() || key.isStored()) && !Inspections.include(running)) {
                context.redis().used(key.storedKey(), context.nanos());
            }
        }
    }

    private Next runLong(RedisBatchLog log) {
        DeclaredKeys.of(context.commands, log.next(), request.database(), MAX_NOTED_KEYS)
                .forEach(key -> context.redis().used(key, context.nanos()));
        Optional<LimitedDatabase> limited =
                shared.limits().sizes.of(request.database().prefix());
        if (request.writes()
                && limited.isPresent()
                && (limited.get().delays(SpaceUse.ADDS) || WriteLimits.awaitsCount(this, limited.get()))) {
            return new Next.AwaitTurn(limited.get()::await);
        }

        return shared.longRequests().next(detached(log, events));
    }

    /** Returns the first command of a request, in a form that can run off the event loop. */
    private LongRequests.Request detached(RedisBatchLog log, KeyspaceEvents published) {
        isRelaxed = false;
        var reach = new CommandEngine.Scope(
                scope.user(), scope.permissions(), scope.programs(), leader.ownsOnAnotherThread(), scope.numbering());
        var input = new LongEvaluation.Input(
                context.commands, request, reach, published, misdirected().orElseThrow(), context.level());
        return new LongRequests.Request(this, input, log, () -> finish(log));
    }

    private Next load() {
        for (AtomicCommand atomicCommand :
                request.atomicCommands().subList(1, request.atomicCommands().size())) {
            DeclaredKeys.of(context.commands, atomicCommand, request.database()).forEach(view::prefetch);
        }
        if (++loads > CONCURRENT_ROUNDS && transaction == null) {
            shared.turn().take(this);
        }
        return Next.LOAD;
    }

    @Override
    public RedisBatch request() {
        return request;
    }

    @Override
    public AtomicCommand atomicCommand() {
        return running;
    }

    @Override
    public Keyspace.Context context() {
        return shared.runtime().contextOf(request, leader.openEntry().wallMillis(), events, context.redis());
    }

    @Override
    public CommandEngine.Scope scope() {
        return scope;
    }

    @Override
    public Optional<Reply> misdirected() {
        return transaction == null
                ? Optional.of(Errors.of(Problem.MISDIRECTED, leader.misdirected()))
                : Optional.empty();
    }

    @Override
    public boolean mayBecomeLong() {
        return transaction == null;
    }

    @Override
    public int rounds() {
        return view.rounds();
    }

    @Override
    public boolean needsLocks(Keyspace keyspace) {
        if (transaction != null) {
            return transaction.plan.addUndeclared(keyspace.changes().usedKeys);
        }
        boolean waits = request.writes()
                ? context.rules.enforces(Rule.WRITE_AWAITS_INTENTS)
                : context.rules.enforces(Rule.READ_AWAITS_INTENTS);
        return waits && !leader.locks().isEmpty() && leader.locks().blocks(Claim.of(keyspace, view.hasListed()));
    }

    @Override
    public void ran(Reply reply, Keyspace keyspace) {
        if (waiter != null && BlockingCommand.isNullReply(reply)) {
            waiter.nextAttempt = waiter.command.nextAttempt().apply(keyspace);
        }
    }

    @Override
    public Set<Bytes> blindKeys() {
        return DeclaredKeys.blind(context.commands, running, request.database());
    }

    @Override
    public void yielded() {
        shared.turn().release(this);
    }

    @Override
    protected @Nullable Database onlyDatabase() {
        return isRelaxed ? request.database() : null;
    }

    @Override
    protected long bytes() {
        return request.bytes();
    }

    /** A long request has been paced while it was logged. */
    @Override
    protected long throttledBytes() {
        return isLong || waiter != null || Objects.requireNonNull(result).lastIndex() == 0 ? 0 : request.bytes();
    }

    @Override
    protected void refused() {
        if (waiter != null) {
            shared.waiters().remove(waiter);
        }
    }

    @Override
    protected void respond() {
        RedisBatchLog log = Objects.requireNonNull(result);
        int acks = log.lastIndex() == 0
                ? 0
                : Math.max(
                        leader.term().configuration.writeQuorum(), leader.term().acknowledgements(log.lastIndex()));
        boolean isCommitted = log.lastIndex() <= leader.replica().commitIndex();
        RedisOutcome outcome = waiter != null && BlockingCommand.isNullReply(log.replies.getFirst())
                ? new RedisOutcome.Blocked(waiter.ticket, waiter.nextAttempt, request.isRetry())
                : new RedisOutcome.Done(
                        log.replies,
                        acks,
                        isCommitted ? log.publishedIndex() : 0,
                        request.isRetry(),
                        isCommitted ? 0 : leader.term().number,
                        0);
        leader.replica().reply(origin, outcome);
    }

    @Override
    protected void reject(Problem problem, String detail) {
        boolean isTooWide = transaction != null
                && request.database().isSharded()
                && transaction.plan.excess().isPresent();
        leader.replica()
                .reply(
                        origin,
                        new RedisOutcome.NotServed(problem, isTooWide ? detail + Errors.PROFILE_ADVICE : detail));
    }

    /** The gateway gets the outcome of a logged request from the next leader. */
    @Override
    public void deposed() {
        if (Objects.requireNonNull(result).lastIndex() > 0) {
            leader.replica().reply(origin, new RedisOutcome.Unknown());
        } else {
            super.deposed();
        }
    }
}
