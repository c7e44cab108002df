package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.core.message.ClientReply;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.RunOutcome;
import io.quorate.core.redis.RunRequest;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.core.redis.Unit;
import io.quorate.core.redis.UsedKey;
import io.quorate.core.redis.command.BlockingCommand;
import io.quorate.core.redis.command.Interpreter;
import io.quorate.core.redis.command.LeaderCommands;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.RunScheduler;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.transaction.TransactionPlan;
import io.quorate.core.wire.RunCodecV1;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain PipelineRequest evaluator} of Redis requests. As for {@link Writes}, commands are evaluated on top of the uncommitted tail, and the
 * log holds their effects.
 *
 * <p>The {@link Interpreter} runs each unit on a {@link RunView}, and the {@link RunLog} appends its changes. Only the first
 * unit of a request ever waits, for the store or for the {@link RunScheduler}. If a later one would have to, the request
 * ends before it, and the gateway sends the remaining units again.
 *
 * <p>A request that is logged gets its reply once committed. Any other is a read: it waits for the entries that it
 * has seen, and for the lease.
 */
final class Runs {

    /** A request ends once its replies are this large. Those of a writing request may have to be logged. */
    private static final long MAX_READ_REPLY_BYTES = 1 << 20;

    private static final long MAX_WRITE_REPLY_BYTES = 256 << 10;

    /** After this many rounds of loads other writes are held back, because they may keep changing what a script reads. */
    private static final int CONCURRENT_ROUNDS = 2;

    /** A unit that lacks pages may exceed its budget this often, because each round loads one level of a tree. */
    private static final int MAX_PAGE_ROUNDS = 8;

    private static final Reply PAGE_LOST = Errors.failure(
            "ERR a page of a collection is missing; nothing was changed. Delete the key, or restore it from a backup");

    private final class PendingRun extends PipelineRequest {
        final RunRequest request;
        final Interpreter.Scope scope;
        final RunScheduler scheduler;
        int rounds;

        /** The result, once the request has been evaluated. */
        @Nullable RunLog result;

        /** Set if the request is an attempt of a blocking command. */
        Waiters.@Nullable Waiter waiter;

        /** The blocking command for later attempts. */
        @Nullable Arguments resolved;

        /** The earlier rounds that exceeded the budget, which the missing records may have caused. */
        int exceededRounds;

        PendingRun(
                Origin origin,
                RunRequest request,
                long deadlineNanos,
                Interpreter.Scope scope,
                @Nullable Transaction transaction,
                RunScheduler scheduler) {
            super(leader, origin, deadlineNanos, transaction);
            this.request = request;
            this.scope = scope;
            this.scheduler = scheduler;
        }

        @Override
        Next evaluate() {
            Optional<Outcome.NotApplied> rejection = request.writes() || context.nanos() >= deadlineNanos
                    ? limits.backpressure(deadlineNanos, true)
                    : Optional.empty();
            if (rejection.isPresent()) {
                return new Next.Reject(rejection.get());
            }
            if (exclusive != null && exclusive != this && request.writes()) {
                return new Next.AwaitTurn(held::add);
            }
            return exclusive != this && scheduler.isBusy() ? new Next.AwaitTurn(scheduler::await) : evaluateAll(this);
        }

        /** Resumes the writes that this request has held back. */
        @Override
        void yielded() {
            if (exclusive == this) {
                exclusive = null;
                List<Runnable> resumed = List.copyOf(held);
                held.clear();
                resumed.forEach(Runnable::run);
            }
        }

        @Override
        void respond() {
            RunLog log = Objects.requireNonNull(result);
            int acks = log.lastIndex() == 0
                    ? 0
                    : Math.max(term.configuration().writeQuorum(), term.acknowledgements(log.lastIndex()));
            send(
                    origin,
                    waiter != null
                                    && resolved != null
                                    && BlockingCommand.isNullReply(log.replies().getFirst())
                            ? new RunOutcome.Blocked(waiter.ticket, resolved, request.isRetry())
                            : new RunOutcome.Done(log.replies(), acks, log.publishedIndex(), request.isRetry()));
        }

        @Override
        void reject(Problem problem, String detail) {
            send(origin, new RunOutcome.NotServed(problem, detail));
        }

        /** The gateway gets the outcome of a logged request from the next leader. */
        @Override
        public void deposed() {
            if (Objects.requireNonNull(result).lastIndex() > 0) {
                send(origin, new RunOutcome.Unknown());
            } else {
                super.deposed();
            }
        }
    }

    private final LeaderContext leader;
    private final Replica replica;
    private final WorkerContext context;
    private final LeaderTerm term;
    private final Batch batch;
    private final WriteLimits limits;
    private final NotificationSetting notifications;
    private final Coordinator coordinator;
    private final Waiters waiters;
    private final Predicate<Bytes> isOwn;
    private final List<Runnable> held = new ArrayList<>();
    private @Nullable PendingRun exclusive;

    Runs(LeaderContext leader, WriteLimits limits, NotificationSetting notifications, Coordinator coordinator) {
        this.coordinator = coordinator;
        this.leader = leader;
        this.replica = leader.replica();
        this.context = leader.worker();
        this.term = leader.term();
        this.batch = leader.batch();

        this.limits = limits;
        this.isOwn = leader::owns;
        this.notifications = notifications;
        this.waiters = new Waiters(leader, this::hasReply);
        batch.onChange(waiters::changed);
    }

    Waiters waiters() {
        return waiters;
    }

    void run(Origin origin, RunRequest request, long deadlineNanos) {
        Optional<BlockingCommand> blocking = request.waiting().flatMap(_ -> BlockingCommand.of(request.command()));
        if (blocking.isEmpty()) {
            admit(origin, request, deadlineNanos).ifPresent(PendingRun::run);
            return;
        }
        RunRequest.Wait wait = request.waiting().orElseThrow();
        switch (wait.step()) {
            case ATTEMPT ->
                admit(origin, request, deadlineNanos).ifPresent(run -> {
                    Waiters.Waiter waiter = waiters.add(origin, request, blocking.get());
                    run.waiter = waiter;
                    waiters.hold(waiter, origin, run::run);
                });
            case RENEW -> waiters.renew(origin, request, blocking.get());
            case LEAVE -> waiters.leave(origin, request);
        }
        if (wait.step() != RunRequest.Wait.Step.ATTEMPT) {
            send(origin, new RunOutcome.Blocked(wait.ticket(), request.command(), false));
        }
    }

    private Optional<PendingRun> admit(Origin origin, RunRequest request, long deadlineNanos) {
        RunScheduler scheduler = mayBeLong(request) ? context.longRuns : context.shortRuns;
        int waiting = leader.lease().waiting() + leader.commits().size() + held.size() + scheduler.waiting();
        int reading =
                replica.storeReads().loadsInFlight() + replica.storeReads().scansInFlight();
        if (waiting + reading >= context.settings.maxWaiting()) {
            send(
                    origin,
                    new RunOutcome.NotServed(
                            Problem.OVERLOADED, "too many requests are queued in partition " + replica.partition));
            return Optional.empty();
        }
        Map<Bytes, ScriptEngine.Program> programs = request.scripts().isEmpty() ? Map.of() : new TreeMap<>();
        for (RunRequest.Script script : request.scripts()) {
            Optional<ScriptEngine.Program> program = context.redis().program(script);
            if (program.isEmpty() && script.source().isEmpty()) {
                send(origin, new RunOutcome.ScriptMissing());
                return Optional.empty();
            }
            program.ifPresent(compiled -> programs.put(script.sha1(), compiled));
        }
        if (!request.writes()) {
            leader.lease().renew();
        }
        TransactionPlan plan = request.spansPartitions()
                ? TransactionPlan.of(request.units().getFirst(), leader.partitioning(), notifications.mayBeEnabled())
                : null;
        Interpreter.Scope scope = scope(origin, programs, plan == null ? isOwn : plan::hasPartitionOf);
        Transaction transaction =
                plan == null ? null : new Transaction(leader, coordinator, plan, deadlineNanos, Budget.MAX_READ_BYTES);
        return Optional.of(new PendingRun(origin, request, deadlineNanos, scope, transaction, scheduler));
    }

    private Interpreter.Scope scope(
            Origin origin, Map<Bytes, ScriptEngine.Program> programs, Predicate<Bytes> isInPartition) {
        return new Interpreter.Scope(
                origin.user(), context.redis().permissions(origin.user()), programs, isInPartition);
    }

    private Keyspace keyspace(RunRequest request, KeyspaceEvents events, RunView view) {
        long nowMillis = batch.evaluation().wallMillis();
        return new Keyspace(
                new Keyspace.Context(request.database(), nowMillis, request.maxValueBytes(), events, context.redis()),
                view);
    }

    private boolean hasReply(Origin origin, RunRequest request, RunView view) {
        Keyspace discarded = keyspace(request, KeyspaceEvents.NONE, view);
        Interpreter interpreter = new Interpreter(discarded, scope(origin, Map.of(), isOwn));
        Reply reply = interpreter.run(request.units().getFirst());
        context.longRuns.charge(interpreter.work());
        return !BlockingCommand.isNullReply(reply)
                || discarded.collectionPages().hasMissed();
    }

    private static boolean mayBeLong(RunRequest request) {
        return !request.scripts().isEmpty()
                || request.units().stream()
                        .anyMatch(unit -> unit.isTransaction()
                                || LeaderCommands.find(unit.commands().getFirst())
                                        .filter(spec -> spec.family().usesCollections())
                                        .isPresent());
    }

    private Next evaluateAll(PendingRun run) {
        RunLog log = new RunLog(batch, context, run.request);
        if (!log.replay(run.view)) {
            return new Next.Reject(Problem.SESSION_ENDED, "the gateway has abandoned this request");
        }
        // Without a whole chain of records it is unknown which units have run.
        boolean isReplayed = !run.view.hasMisses();
        long maxReplyBytes = run.request.writes() ? MAX_WRITE_REPLY_BYTES : MAX_READ_REPLY_BYTES;
        if (isReplayed && log.hasNext() && run.lacksRemoteKeys()) {
            return Next.ACQUIRE;
        }
        Optional<Next> wait = Optional.empty();
        while (log.hasNext()
                && wait.isEmpty()
                && !run.view.hasMisses()
                && log.replyBytes() < maxReplyBytes
                && (log.replies().isEmpty() || !run.scheduler.isExhausted())
                && !log.isFull()) {
            wait = evaluateNext(run, log);
        }
        if (!isReplayed || log.replies().isEmpty()) {
            return wait.isPresent() ? wait.get() : load(run);
        }
        if (run.transaction != null) {
            run.transaction.decide();
        }
        log.finish();
        if (run.waiter != null && BlockingCommand.isNullReply(log.replies().getFirst())) {
            run.resolved = run.resolved == null ? run.request.command() : run.resolved;
            waiters.sleep(run.waiter, run.resolved);
        } else if (run.waiter != null) {
            waiters.remove(run.waiter);
        }
        run.result = log;
        long index = run.waiter == null || context.rules.blockingPopAwaitsCommit()
                ? Math.max(log.lastIndex(), run.view.requiredIndex())
                : 0;
        return log.lastIndex() > 0 ? new Next.Commit(index) : new Next.Confirm(index);
    }

    /** Returns what the next unit has to wait for, other than a load. */
    private Optional<Next> evaluateNext(PendingRun run, RunLog log) {
        RunRequest request = run.request;
        KeyspaceEvents events = request.writes() ? notifications.read(run.view) : KeyspaceEvents.NONE;
        Optional<KeyspaceEvents> offered = KeyspaceEvents.offeredBy(log.next()).filter(_ -> request.writes());
        if (offered.isPresent()) {
            if (!run.view.hasMisses()) {
                run.view.require(notifications.update(offered.get()));
                log.add(new Reply.Bulk(RunCodecV1.encode(events)));
            }
            return Optional.empty();
        }
        Keyspace keyspace = keyspace(request, events, run.view);
        Interpreter interpreter = new Interpreter(keyspace, run.scope);
        Unit unit = log.next();
        run.view.omitStrings(() -> LeaderCommands.blindKeys(unit, request.database()));
        Reply reply = interpreter.run(unit);
        if (run.waiter != null && BlockingCommand.isNullReply(reply)) {
            run.resolved = run.waiter.command.withResolvedIds(keyspace);
        }
        keyspace.notifyOverwrittenExpired(run.view::isExpired);
        keyspace.releasePages(run.view::replaced);
        if (keyspace.hasRevealedRevision()) {
            batch.revealRevisions();
        }
        run.scheduler.charge(interpreter.work());

        if (run.transaction == null && !ownsKeysOf(keyspace)) {
            log.add(Errors.of(Problem.MISDIRECTED, leader.misdirected()));
            return Optional.empty();
        }
        boolean hasMissedPage = keyspace.collectionPages().hasMissed();
        Optional<Next> wait = run.view.hasMisses() ? Optional.empty() : lockWait(run, keyspace);
        if (wait.isPresent()) {
            return wait;
        }
        boolean isSpent = keyspace.budget().isSpent();
        if ((isSpent && run.exceededRounds >= (hasMissedPage ? MAX_PAGE_ROUNDS : 1))
                || (keyspace.budget().isExceeded() && !run.view.hasMisses())) {
            context.redis().budgetExceeded();
            log.add(keyspace.budget().failure());
        } else if (run.view.hasMisses()) {
            run.exceededRounds += isSpent ? 1 : 0;
        } else if (hasMissedPage) {
            log.add(PAGE_LOST);
        } else if (!context.diskSpace().admits(interpreter.spaceUse()) && keyspace.storesValues()) {
            log.add(Errors.of(Problem.DISK_FULL, limits.diskFull().detail()));
        } else if (request.attempt().isPresent()) {
            log.add(reply, keyspace, run.view);
        } else {
            log.add(reply);
        }
        return Optional.empty();
    }

    private boolean ownsKeysOf(Keyspace keyspace) {
        for (UsedKey used : keyspace.usedKeys()) {
            if (!leader.owns(used.storedKey())) {
                return false;
            }
            if (keyspace.context().database() > 0) {
                // Its other keys have the same hash tag.
                break;
            }
        }
        return true;
    }

    /** A unit waits if it has used keys that it has not locked, or that a transaction has. Its result is then discarded. */
    private Optional<Next> lockWait(PendingRun run, Keyspace keyspace) {
        if (run.transaction != null) {
            return run.transaction.plan().addUndeclared(keyspace.usedKeys())
                    ? Optional.of(Next.ACQUIRE)
                    : Optional.empty();
        }
        boolean waits =
                run.request.writes() ? context.rules.writesWaitForIntents() : context.rules.readsWaitForIntents();
        return leader.locks().isEmpty() || !waits
                ? Optional.empty()
                : Optional.of(Claim.of(keyspace, run.view.hasListed()))
                        .filter(leader.locks()::blocks)
                        .map(Next.AwaitLocks::new);
    }

    private Next load(PendingRun run) {
        for (Unit unit : run.request.units().subList(1, run.request.units().size())) {
            LeaderCommands.storedKeys(unit, run.request.database()).forEach(run.view::prefetch);
        }
        if (++run.rounds > CONCURRENT_ROUNDS && exclusive == null && run.transaction == null) {
            exclusive = run;
        }
        return Next.LOAD;
    }

    private void send(Origin origin, RunOutcome outcome) {
        replica.responder().respond(origin, new ClientReply.Executed(outcome));
    }
}
