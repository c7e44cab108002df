package io.quorate.core.replica.lead.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.BlockingCommand;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.evaluation.CommandEvaluator;
import io.quorate.core.replica.lead.pipeline.Coordinator;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.Transaction;
import io.quorate.core.replica.lead.pipeline.WriteLimits;
import io.quorate.core.replica.resource.RedisRuntime;
import io.quorate.core.replica.resource.RedisScheduler;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.transaction.TransactionPlan;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Admits Redis requests, and gives each a {@link RedisEvaluator} with its scripts, permissions and transaction. */
public final class RedisAdmission {
    public final Waiters waiters;

    private final LeaderContext leader;
    private final Replica replica;
    private final WorkerContext context;
    private final RedisEvaluator.Shared shared;
    private final Predicate<Bytes> isOwn;

    public RedisAdmission(
            LeaderContext leader,
            RedisRuntime runtime,
            WriteLimits limits,
            NotificationSetting notifications,
            LongRequests longRequests,
            CopyRequests copies,
            Searches searches,
            Coordinator coordinator) {
        this.leader = leader;
        this.replica = leader.replica();
        this.context = leader.worker();
        this.waiters = new Waiters(leader, runtime.complex());
        this.shared = new RedisEvaluator.Shared(
                leader,
                runtime,
                limits,
                notifications,
                longRequests,
                copies,
                searches,
                waiters,
                coordinator,
                new ExclusiveTurn(),
                new CommandEvaluator(context.commands, runtime.keyspace()),
                new Budget());
        this.isOwn = leader::owns;
        leader.openEntry().onChange(change -> {
            waiters.changed(change);
            longRequests.changed(change);
        });
    }

    public void submit(Origin origin, RedisBatch request, long deadlineNanos) {
        Optional<BlockingCommand> blocking =
                request.waiting().flatMap(_ -> context.commands.blocking(request.command()));
        if (blocking.isEmpty()) {
            admit(origin, request, deadlineNanos).ifPresent(RedisEvaluator::run);
            return;
        }
        RedisBatch.Wait wait = request.waiting().orElseThrow();
        switch (wait.step()) {
            case ATTEMPT ->
                admit(origin, request, deadlineNanos).ifPresent(evaluator -> evaluator.attempt(blocking.get()));
            case RENEW -> waiters.renew(origin, request, blocking.get());
            case LEAVE -> waiters.leave(origin, request);
        }
        if (wait.step() != RedisBatch.Wait.Step.ATTEMPT) {
            replica.reply(origin, new RedisOutcome.Blocked(wait.ticket(), request.command(), false));
        }
    }

    private Optional<RedisEvaluator> admit(Origin origin, RedisBatch request, long deadlineNanos) {
        if (leader.longLocks().mustWait(origin)) {
            leader.longLocks().refuse(origin, request.bytes());
            return Optional.empty();
        }
        RedisScheduler scheduler = mayBeLong(request)
                ? shared.runtime().complex()
                : shared.runtime().simple();
        int waiting = leader.lease().waiting()
                + leader.commits().size()
                + leader.relaxed().size()
                + scheduler.waiting()
                + shared.turn().waiting()
                + shared.searches().waitingWriters()
                + shared.limits().sizes.waiting();
        int reading = replica.storeReads.loadsInFlight() + replica.storeReads.scansInFlight();
        if (waiting + reading >= context.settings.maxWaiting()) {
            replica.reply(
                    origin,
                    new RedisOutcome.NotServed(
                            Problem.OVERLOADED, "too many requests are queued in partition " + replica.partition));
            return Optional.empty();
        }
        Map<Bytes, ScriptEngine.Program> programs = request.scripts().isEmpty() ? Map.of() : new TreeMap<>();
        for (RedisBatch.Script script : request.scripts()) {
            Optional<ScriptEngine.Program> program = context.redis().program(script);
            if (program.isEmpty() && script.source().isEmpty()) {
                replica.reply(origin, new RedisOutcome.ScriptMissing());
                return Optional.empty();
            }
            program.ifPresent(compiled -> programs.put(script.sha1(), compiled));
        }
        if (!request.writes()) {
            leader.lease().renew();
        }
        TransactionPlan plan = request.spansPartitions()
                ? TransactionPlan.of(
                        context.commands,
                        request.atomicCommands().getFirst(),
                        request.database(),
                        leader.partitioning(),
                        shared.notifications().mayBeEnabled())
                : null;
        var scope = new CommandEngine.Scope(
                origin.user(),
                context.redis().permissions(origin.user()),
                programs,
                plan == null ? isOwn : plan::hasPartitionOf,
                request.scripts().isEmpty()
                        ? Optional.empty()
                        : request.scripts().getFirst().numbering());
        Transaction transaction =
                plan == null ? null : shared.coordinator().newTransaction(plan, deadlineNanos, Budget.MAX_READ_BYTES);
        return Optional.of(new RedisEvaluator(shared, origin, request, deadlineNanos, scope, transaction, scheduler));
    }

    private boolean mayBeLong(RedisBatch request) {
        for (AtomicCommand each : request.atomicCommands()) {
            CommandEngine.Signature signature =
                    each instanceof Arguments command ? context.commands.signature(command) : null;
            if (each.isTransaction() || (signature != null && signature.isComplex())) {
                return true;
            }
        }
        return !request.scripts().isEmpty();
    }
}
