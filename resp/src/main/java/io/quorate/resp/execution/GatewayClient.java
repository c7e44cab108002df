package io.quorate.resp.execution;

import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ScanOutcome;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.Caller;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.key.Database;
import io.quorate.core.log.Publication;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisBatchMerger;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.response.Responder;
import io.quorate.core.transaction.TransactionReply;
import io.quorate.platform.heap.ClientMemory;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One connection's client of the worker's gateway. It adds the caller and the timeout to every request, and repeats
 * those that had no effect. Confined to the event loop.
 */
public final class GatewayClient {
    private static final Reply.ErrorReply NOT_READY =
            Errors.of(Problem.NOT_READY, "this worker does not know the cluster's map yet" + Responder.SEE_STATUS);

    private static final long RETRY_MILLIS = 20;

    /** The reasons for which a part of a listing is sent again. */
    private static final Set<Problem> TEMPORARY =
            EnumSet.of(Problem.OVERLOADED, Problem.DEADLINE, Problem.NO_LEADER, Problem.NO_QUORUM);

    /** Acts for the latest caller, who rarely changes. */
    private WorkerService service;

    public final RedisSettings settings;
    private final Supplier<Caller> caller;
    private final ClientMemory.Timer timer;

    public final Disconnect disconnect;
    private final Consumer<RuntimeException> onFailure;
    public final WriteTracker writes = new WriteTracker();
    private @Nullable Partitioning partitioning;
    private RedisBatchMerger.Kind lastKind = new RedisBatchMerger.Kind(Database.SHARDED, false, Caller.ANONYMOUS);
    private Caller lastCaller = Caller.ANONYMOUS;

    /** @param onFailure receives unexpected exceptions from callbacks */
    public GatewayClient(
            WorkerService service,
            RedisSettings settings,
            Supplier<Caller> caller,
            ClientMemory.Timer timer,
            BooleanSupplier isOpen,
            Consumer<RuntimeException> onFailure) {
        this.service = service;
        this.settings = settings;
        this.caller = caller;
        this.timer = timer;

        this.disconnect = new Disconnect(isOpen, System::nanoTime);
        this.onFailure = onFailure;
    }

    /** For the worker's state only: a request must be sent through this class. */
    public WorkerService service() {
        return service;
    }

    public ClusterMap map() {
        return service.map();
    }

    /** Returns empty until the partition map and the Redis settings have been received. */
    public Optional<Partitioning> partitioning() {
        if (partitioning == null && service.map().partitions() > 0 && service.knowsRedisConfig()) {
            partitioning = service.map().partitioning();
        }
        return Optional.ofNullable(partitioning);
    }

    /** Returns the partitioning, or rejects the command until the map is known. */
    public Partitioning requirePartitioning() throws CommandException {
        return partitioning != null
                ? partitioning
                : partitioning().orElseThrow(() -> new CommandException(NOT_READY.text()));
    }

    /** Clients at different addresses share a batch, unless the audit log has to tell them apart. */
    RedisBatchMerger.Kind kind(Call.Mode mode, boolean mayWrite) {
        if (lastKind.writes() != mayWrite
                || !lastKind.database().equals(mode.database())
                || !lastCaller.equals(mode.caller())) {
            lastCaller = mode.caller();
            lastKind = new RedisBatchMerger.Kind(
                    mode.database(), mayWrite, settings.access().auditsAllRequests() ? lastCaller : lastCaller.at(""));
        }
        return lastKind;
    }

    /** Returns a batch that begins with the call. It counts as sent. */
    RedisBatch batch(
            Call first,
            boolean mayWrite,
            List<AtomicCommand> commands,
            List<RedisBatch.Script> scripts,
            Optional<Publication.Predecessor> after) {
        settings.discovery().sent(first.partition, commands.size());
        return new RedisBatch(
                first.partition,
                map().partitions(),
                first.mode.database(),
                settings.maxValueBytes(),
                mayWrite,
                commands,
                scripts,
                after,
                Optional.empty(),
                Optional.empty(),
                first.mode.spansPartitions());
    }

    /**
     * Sends a blocking command while the connection has no other call.
     *
     * @param callback also receives how long the command has waited, in nanoseconds
     */
    public WorkerService.BlockedCommand block(Call call, ObjLongConsumer<Reply> callback) {
        RedisBatch request = batch(
                call, call.mode.kind().writes(), List.of(call.atomicCommand()), List.of(), writes.lastPublished());
        return service.as(call.mode.caller()).block(request, settings.commandTimeoutMillis(), guarded(outcome -> {
            writes.track(call.partition, outcome, map());
            callback.accept(reply(outcome, 0), outcome instanceof RedisOutcome.Done done ? done.waitedNanos() : 0);
        }));
    }

    public static Reply reply(RedisOutcome outcome, int index) {
        return switch (outcome) {
            case RedisOutcome.Done done -> done.replies().get(index);
            case RedisOutcome.NotServed(Problem problem, String detail) -> Errors.ofRead(problem, detail);
            case RedisOutcome.Unknown _ -> Errors.of(new Outcome.Unknown(""));
            case RedisOutcome.ScriptMissing _, RedisOutcome.Blocked _, RedisOutcome.Woken _ ->
                throw new IllegalStateException("the gateway handles " + outcome);
        };
    }

    public void run(RedisBatch request, Consumer<RedisOutcome> callback) {
        Caller as = caller.get();
        retrying((millis, done) -> runOnce(as, request, millis, done), GatewayClient::isOverloaded, callback);
    }

    void runOnce(Caller as, RedisBatch request, long timeoutMillis, Consumer<RedisOutcome> callback) {
        service = service.as(as);
        service.run(request, timeoutMillis, callback);
    }

    static boolean isOverloaded(RedisOutcome outcome) {
        return outcome instanceof RedisOutcome.NotServed(Problem problem, String _) && problem == Problem.OVERLOADED;
    }

    void fail(RuntimeException failure) {
        onFailure.accept(failure);
    }

    /**
     * Repeats an attempt that had no effect, because Redis clients do not. The last result stands after the timeout, or
     * once the client has gone.
     *
     * @param attempt receives the remaining milliseconds
     */
    public <T> void retrying(BiConsumer<Long, Consumer<T>> attempt, Predicate<T> isTemporary, Consumer<T> callback) {
        retrying(settings.commandTimeoutMillis(), attempt, isTemporary, callback);
    }

    private <T> void retrying(
            long timeoutMillis, BiConsumer<Long, Consumer<T>> attempt, Predicate<T> isTemporary, Consumer<T> callback) {
        long startNanos = System.nanoTime();
        attempt.accept(timeoutMillis, guarded(result -> {
            if (!isTemporary.test(result)
                    || !retryLater(startNanos, timeoutMillis, left -> retrying(left, attempt, isTemporary, callback))) {
                callback.accept(result);
            }
        }));
    }

    /** Schedules an attempt with the remaining milliseconds; returns false if it is too late for one. */
    boolean retryLater(long startNanos, long timeoutMillis, LongConsumer attempt) {
        long leftMillis = timeoutMillis - RETRY_MILLIS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        boolean retries = !disconnect.refused() && leftMillis >= RETRY_MILLIS;
        if (retries) {
            after(RETRY_MILLIS, () -> attempt.accept(leftMillis));
        }
        return retries;
    }

    public void after(long millis, Runnable step) {
        timer.after(
                Math.max(1, millis), () -> this.<Runnable>guarded(Runnable::run).accept(step));
    }

    /** Returns a callback that passes on only its first result. */
    public static <T> Consumer<T> once(Consumer<T> callback) {
        AtomicReference<@Nullable Consumer<T>> waiting = new AtomicReference<>(callback);
        return result -> Optional.ofNullable(waiting.getAndSet(null)).ifPresent(first -> first.accept(result));
    }

    private <T> Consumer<T> guarded(Consumer<T> consumer) {
        return new WorkerService.Withdrawable<>() {
            @Override
            public void accept(T value) {
                try {
                    consumer.accept(value);
                } catch (RuntimeException failure) {
                    onFailure.accept(failure);
                }
            }

            @Override
            public boolean withdraws(int command) {
                return disconnect.refused();
            }
        };
    }

    public void write(WriteRequest request, Consumer<Outcome> callback) {
        retrying(
                (_, done) -> write(request, settings.requestTimeoutMillis(), done),
                outcome -> outcome instanceof Outcome.NotApplied not && not.problem() == Problem.OVERLOADED,
                callback);
    }

    public void write(WriteRequest request, long timeoutMillis, Consumer<Outcome> callback) {
        service.as(caller.get()).write(request, timeoutMillis, guarded(callback));
    }

    public void send(ClientRequest request, Consumer<ClientReply> callback) {
        retrying(
                (_, done) -> service.as(caller.get()).send(request, settings.requestTimeoutMillis(), done),
                GatewayClient::isTemporary,
                callback);
    }

    private static boolean isTemporary(ClientReply reply) {
        return (reply instanceof ClientReply.Scanned(ScanOutcome.NotServed page) && TEMPORARY.contains(page.problem()))
                || (reply instanceof ClientReply.Stepped stepped
                        && stepped.reply() instanceof TransactionReply.NotServed step
                        && TEMPORARY.contains(step.problem()));
    }
}
