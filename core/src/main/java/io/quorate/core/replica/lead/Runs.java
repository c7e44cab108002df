package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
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
import io.quorate.core.redis.command.BlockingCommand;
import io.quorate.core.redis.command.Interpreter;
import io.quorate.core.redis.command.LeaderCommands;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.RunScheduler;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.transaction.TransactionPlan;
import io.quorate.core.wire.RunCodecV1;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs Redis requests at the leader. As for {@link Writes}, commands are evaluated on top of the uncommitted tail, and the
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

    /** The concurrent loads of one request. */
    static final int MAX_LOADS = 64;

    /** A request ends once its replies are this large. Those of a writing request may have to be logged. */
    private static final long MAX_READ_REPLY_BYTES = 1 << 20;

    private static final long MAX_WRITE_REPLY_BYTES = 256 << 10;

    /** After this many rounds of loads other writes are held back, because they may keep changing what a script reads. */
    private static final int CONCURRENT_ROUNDS = 2;

    /** A unit that lacks pages may exceed its budget this often, because each round loads one level of a tree. */
    private static final int MAX_PAGE_ROUNDS = 8;

    private static final Reply PAGE_LOST = Errors.failure(
            "ERR a page of a collection is missing; nothing was changed. Delete the key, or restore it from a backup");

    private static final class PendingRun {
        final Origin origin;
        final RunRequest request;
        final long deadlineNanos;
        final Interpreter.Scope scope;
        final RunView view;
        final RunScheduler scheduler;
        int rounds;

        /** Set if the only unit has keys in several partitions. */
        @Nullable Transaction transaction;

        /** What the next unit has to wait for. */
        @Nullable Runnable wait;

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
                RunView view,
                RunScheduler scheduler) {
            this.origin = origin;
            this.request = request;
            this.deadlineNanos = deadlineNanos;
            this.scope = scope;
            this.view = view;
            this.scheduler = scheduler;
        }
    }

    private record Evaluated(PendingRun run, RunLog log, long index, long evaluatedNanos) {}

    private final Replica replica;
    private final WorkerContext context;
    private final LeaderTerm term;
    private final Batch batch;
    private final Lease lease;
    private final WriteLimits limits;
    private final NotificationSetting notifications;
    private final Transaction.Home home;
    private final Waiters waiters;
    private final Deque<Evaluated> uncommitted = new ArrayDeque<>();
    private final List<PendingRun> held = new ArrayList<>();
    private @Nullable PendingRun exclusive;
    private @Nullable Partitioning partitioning;

    Runs(
            Replica replica,
            WorkerContext context,
            LeaderTerm term,
            Batch batch,
            Lease lease,
            WriteLimits limits,
            NotificationSetting notifications,
            Transaction.Home home) {
        this.home = home;
        this.replica = replica;
        this.context = context;
        this.term = term;
        this.batch = batch;
        this.lease = lease;
        this.limits = limits;
        this.notifications = notifications;
        this.waiters = new Waiters(replica, context, batch, this::hasReply);
        batch.onChange(waiters::changed);
    }

    Waiters waiters() {
        return waiters;
    }

    void run(Origin origin, RunRequest request, long deadlineNanos) {
        Optional<BlockingCommand> blocking = request.waiting().flatMap(_ -> BlockingCommand.of(request.command()));
        if (blocking.isEmpty()) {
            admit(origin, request, deadlineNanos).ifPresent(this::start);
            return;
        }
        RunRequest.Wait wait = request.waiting().orElseThrow();
        switch (wait.step()) {
            case ATTEMPT ->
                admit(origin, request, deadlineNanos).ifPresent(run -> {
                    Waiters.Waiter waiter = waiters.add(origin, request, blocking.get());
                    run.waiter = waiter;
                    waiters.hold(waiter, origin, () -> start(run));
                });
            case RENEW -> waiters.renew(origin, request, blocking.get());
            case LEAVE -> waiters.leave(origin, request);
        }
        if (wait.step() != RunRequest.Wait.Step.ATTEMPT) {
            respond(origin, new RunOutcome.Blocked(wait.ticket(), request.command(), false));
        }
    }

    private Optional<PendingRun> admit(Origin origin, RunRequest request, long deadlineNanos) {
        RunScheduler scheduler = mayBeLong(request) ? context.longRuns : context.shortRuns;
        int waiting = lease.waiting() + uncommitted.size() + held.size() + scheduler.waiting();
        int reading =
                replica.storeReads().loadsInFlight() + replica.storeReads().scansInFlight();
        if (waiting + reading >= context.settings.maxWaiting()) {
            reject(origin, Problem.OVERLOADED, "too many requests are queued in partition " + replica.partition);
            return Optional.empty();
        }
        Map<Bytes, ScriptEngine.Program> programs = request.scripts().isEmpty() ? Map.of() : new TreeMap<>();
        for (RunRequest.Script script : request.scripts()) {
            Optional<ScriptEngine.Program> program = context.redis.program(script);
            if (program.isEmpty() && script.source().isEmpty()) {
                respond(origin, new RunOutcome.ScriptMissing());
                return Optional.empty();
            }
            program.ifPresent(compiled -> programs.put(script.sha1(), compiled));
        }
        if (!request.writes()) {
            lease.renew();
        }
        TransactionPlan plan = request.spansPartitions()
                ? TransactionPlan.of(request.units().getFirst(), request.partitions(), notifications.mayBeEnabled())
                : null;
        Interpreter.Scope scope =
                scope(origin, programs, plan == null ? key -> isInPartition(request, key) : plan::hasPartitionOf);
        PendingRun run =
                new PendingRun(origin, request, deadlineNanos, scope, new RunView(replica, context, batch), scheduler);
        run.transaction = plan == null ? null : new Transaction(home, plan, deadlineNanos, Budget.MAX_READ_BYTES);
        return Optional.of(run);
    }

    private Interpreter.Scope scope(
            Origin origin, Map<Bytes, ScriptEngine.Program> programs, Predicate<Bytes> isInPartition) {
        return new Interpreter.Scope(origin.user(), context.redis.permissions(origin.user()), programs, isInPartition);
    }

    private Keyspace keyspace(RunRequest request, KeyspaceEvents events, RunView view) {
        long nowMillis = batch.evaluation().wallMillis();
        return new Keyspace(
                new Keyspace.Context(request.database(), nowMillis, request.maxValueBytes(), events, context.redis),
                view);
    }

    private boolean hasReply(Origin origin, RunRequest request, RunView view) {
        Keyspace discarded = keyspace(request, KeyspaceEvents.NONE, view);
        Interpreter interpreter =
                new Interpreter(discarded, scope(origin, Map.of(), key -> isInPartition(request, key)));
        Reply reply = interpreter.run(request.units().getFirst());
        context.longRuns.charge(interpreter.work());
        return !BlockingCommand.isNullReply(reply)
                || discarded.collectionPages().hasMissed();
    }

    private boolean isInPartition(RunRequest request, Bytes key) {
        if (partitioning == null) {
            partitioning = new Partitioning(request.partitions());
        }
        return partitioning.of(key) == replica.partition;
    }

    private void start(PendingRun run) {
        Optional<Outcome.NotApplied> rejection = run.request.writes() || context.nanos() >= run.deadlineNanos
                ? limits.backpressure(run.deadlineNanos, true)
                : Optional.empty();
        if (term.hasEnded()) {
            notLeader(run);
        } else if (rejection.isPresent()) {
            reject(run.origin, rejection.get().problem(), rejection.get().detail());
            release(run);
        } else if (exclusive != null && exclusive != run && run.request.writes()) {
            run.view.discardLoaded();
            held.add(run);
        } else if (exclusive != run && run.scheduler.isBusy()) {
            run.view.discardLoaded();
            run.scheduler.await(() -> start(run));
        } else {
            evaluate(run);
        }
    }

    private static boolean mayBeLong(RunRequest request) {
        return !request.scripts().isEmpty()
                || request.units().stream()
                        .anyMatch(unit -> unit.isTransaction()
                                || LeaderCommands.find(unit.commands().getFirst())
                                        .filter(spec -> spec.family().usesCollections())
                                        .isPresent());
    }

    private void evaluate(PendingRun run) {
        RunLog log = new RunLog(batch, context, run.request);
        if (!log.replay(run.view)) {
            reject(run.origin, Problem.SESSION_ENDED, "the gateway has abandoned this request");
            release(run);
            return;
        }
        // Without a whole chain of records it is unknown which units have run.
        boolean isReplayed = !run.view.hasMisses();
        long maxReplyBytes = run.request.writes() ? MAX_WRITE_REPLY_BYTES : MAX_READ_REPLY_BYTES;
        run.wait = null;
        if (run.transaction != null && isReplayed && log.hasNext() && !run.transaction.isReady()) {
            acquire(run, run.transaction);
            return;
        }
        while (log.hasNext()
                && run.wait == null
                && !run.view.hasMisses()
                && log.replyBytes() < maxReplyBytes
                && (log.replies().isEmpty() || !run.scheduler.isExhausted())
                && !log.isFull()) {
            evaluateNext(run, log);
        }
        if (run.wait != null && log.replies().isEmpty()) {
            run.wait.run();
            return;
        }
        if (!isReplayed || log.replies().isEmpty()) {
            load(run);
            return;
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
        long index = Math.max(log.lastIndex(), run.view.requiredIndex());
        Evaluated evaluated = new Evaluated(run, log, index, context.nanos());
        if (index > replica.table().applied().index()
                && (run.waiter == null || context.rules.blockingPopAwaitsCommit())) {
            uncommitted.addLast(evaluated);
        } else {
            committed(evaluated);
        }
        release(run);
    }

    private void evaluateNext(PendingRun run, RunLog log) {
        RunRequest request = run.request;
        KeyspaceEvents events = request.writes() ? notifications.read(run.view) : KeyspaceEvents.NONE;
        Optional<KeyspaceEvents> offered = KeyspaceEvents.offeredBy(log.next()).filter(_ -> request.writes());
        if (offered.isPresent()) {
            if (!run.view.hasMisses()) {
                run.view.require(notifications.update(offered.get()));
                log.add(new Reply.Bulk(RunCodecV1.encode(events)));
            }
            return;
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

        boolean hasMissedPage = keyspace.collectionPages().hasMissed();
        if (!run.view.hasMisses() && mustWait(run, keyspace)) {
            return;
        }
        boolean isSpent = keyspace.budget().isSpent();
        if ((isSpent && run.exceededRounds >= (hasMissedPage ? MAX_PAGE_ROUNDS : 1))
                || (keyspace.budget().isExceeded() && !run.view.hasMisses())) {
            context.redis.budgetExceeded();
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
    }

    /** Whether the unit has used keys that it has not locked, or that a transaction has. Its result is then discarded. */
    private boolean mustWait(PendingRun run, Keyspace keyspace) {
        Transaction transaction = run.transaction;
        if (transaction != null) {
            if (transaction.plan().addUndeclared(keyspace.usedKeys())) {
                run.wait = () -> acquire(run, transaction);
            }
        } else if (!home.locks().isEmpty()) {
            Claim claim = Claim.of(keyspace, run.view.hasListed());
            if (home.locks().blocks(claim)
                    && (run.request.writes()
                            ? context.rules.writesWaitForIntents()
                            : context.rules.readsWaitForIntents())) {
                run.wait = () -> {
                    run.view.discardLoaded();
                    home.locks()
                            .await(
                                    claim,
                                    run.deadlineNanos,
                                    () -> start(run),
                                    detail -> reject(run.origin, Problem.OVERLOADED, detail));
                    release(run);
                };
            }
        }
        return run.wait != null;
    }

    private void acquire(PendingRun run, Transaction transaction) {
        run.view.discardLoaded();
        transaction.acquire(
                () -> {
                    run.view.include(transaction);
                    start(run);
                },
                failure -> reject(run.origin, failure.problem(), failure.detail()));
    }

    private void load(PendingRun run) {
        if (run.transaction != null && run.transaction.remote().hasMisses()) {
            run.view.discardLoaded();
            run.transaction.readMissedPages();
            return;
        }
        for (Unit unit : run.request.units().subList(1, run.request.units().size())) {
            LeaderCommands.storedKeys(unit, run.request.database()).forEach(run.view::prefetch);
        }
        if (++run.rounds > CONCURRENT_ROUNDS && exclusive == null && run.transaction == null) {
            exclusive = run;
        }
        run.view.load(() -> start(run), () -> notLeader(run));
    }

    private void notLeader(PendingRun run) {
        replica.responder().notLeader(run.origin, replica.term());
        release(run);
    }

    /** Unlocks the request's keys, and resumes the writes that it held back. */
    private void release(PendingRun run) {
        if (run.transaction != null) {
            run.transaction.end();
        }
        if (exclusive == run) {
            exclusive = null;
            List<PendingRun> resumed = List.copyOf(held);
            held.clear();
            resumed.forEach(this::start);
        }
    }

    void respondToCommitted() {
        long applied = replica.table().applied().index();
        while (!uncommitted.isEmpty() && uncommitted.getFirst().index() <= applied) {
            committed(uncommitted.removeFirst());
        }
    }

    private void committed(Evaluated evaluated) {
        PendingRun run = evaluated.run();
        RunLog log = evaluated.log();
        int acks = log.lastIndex() == 0
                ? 0
                : Math.max(term.configuration().writeQuorum(), term.acknowledgements(log.lastIndex()));
        RunOutcome done = run.waiter != null
                        && run.resolved != null
                        && BlockingCommand.isNullReply(log.replies().getFirst())
                ? new RunOutcome.Blocked(run.waiter.ticket, run.resolved, run.request.isRetry())
                : new RunOutcome.Done(log.replies(), acks, log.publishedIndex(), run.request.isRetry());
        if (log.lastIndex() > 0) {
            respond(run.origin, done);
        } else {
            lease.confirm(new Lease.PendingResponse(
                    run.origin,
                    evaluated.evaluatedNanos(),
                    run.deadlineNanos,
                    () -> respond(run.origin, done),
                    detail -> reject(run.origin, Problem.NO_QUORUM, detail)));
        }
    }

    /** Sends the logged requests back to their gateways, which get their outcomes from the next leader. */
    void stepDown() {
        for (Evaluated each : uncommitted) {
            if (each.log().lastIndex() > 0) {
                respond(each.run().origin, new RunOutcome.Unknown());
            } else {
                replica.responder().notLeader(each.run().origin, replica.term());
            }
        }
        uncommitted.clear();
        waiters.stepDown();
    }

    private void reject(Origin origin, Problem problem, String detail) {
        respond(origin, new RunOutcome.NotServed(problem, detail));
    }

    private void respond(Origin origin, RunOutcome outcome) {
        replica.responder().respond(origin, new ClientReply.Executed(outcome));
    }
}
