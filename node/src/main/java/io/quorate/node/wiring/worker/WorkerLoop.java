package io.quorate.node.wiring.worker;

import io.quorate.core.access.Denial;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.LogRecordCodecV1;
import io.quorate.core.worker.WorkerCore;
import io.quorate.core.worker.gateway.Withdrawals;
import io.quorate.node.peer.message.MessageBatcher;
import io.quorate.node.wiring.Clock;
import io.quorate.node.wiring.store.StoreExecutor;
import io.quorate.platform.threads.ForegroundThread;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Drives a worker's core, a pure state machine, on one Vert.x event loop and executes its effects.
 *
 * <p>Client requests, peer messages, timers and I/O completions enter through {@link #input}, or through {@link #post}
 * from other threads. The first input schedules {@link #endIteration} behind the work already queued, so all inputs
 * that arrive meanwhile form one batch, and batches grow with the load. That method collects the core's effects and
 * dispatches them: records to the shared log, messages to the {@link MessageBatcher}, store operations to the {@link
 * StoreExecutor}, and responses to the waiting callbacks. It then wakes the log writer, sends the messages and sets the
 * timer for the core's next deadline.
 *
 * <p>Only the event loop touches the core, and it never waits for the log or the store. The core and the log must
 * assign the same sequence numbers. Any exception from the core or an effect is fatal to the worker.
 */
final class WorkerLoop implements StoreExecutor.Core {
    private final Vertx vertx;
    private final Context context;
    final WorkerCore core;
    private final WorkerDisk disk;
    private final RequestIds requestIds;

    private final Consumer<Throwable> onFatal;
    private final Map<Long, PendingRequest> requests = new HashMap<>();
    private final Map<Long, Consumer<WorkerService.PullReport>> pulls = new HashMap<>();
    private final AtomicLong durable = new AtomicLong();
    private final ByteWriter writer = new ByteWriter();
    private final Handler<Void> iterationEnd = _ -> endIteration();
    private final ForegroundThread scheduling = new ForegroundThread();
    private @Nullable MessageBatcher batcher;
    private @Nullable StoreExecutor store;
    private @Nullable WorkerBackups backups;
    private Runnable reportNow = () -> {};
    private Consumer<ClusterMap> mapListener = _ -> {};
    private Runnable iterationListener = () -> {};
    private long mapVersion;
    private boolean iterationScheduled;
    private long effectCount;
    private long timer = -1;
    private long timerAtNanos = Long.MAX_VALUE;
    private boolean closed;

    /**
     * A client request that is waiting for its response.
     *
     * @param user the authenticated user, or empty if anonymous
     */
    private record PendingRequest(String user, Consumer<ClientReply> callback) {}

    WorkerLoop(Vertx vertx, Context context, WorkerCore core, WorkerDisk disk, Consumer<Throwable> onFatal) {
        this.vertx = vertx;
        this.context = context;
        this.core = core;
        this.disk = disk;
        this.requestIds = new RequestIds(disk.identity().disk(), disk.identity().incarnation());

        this.onFatal = onFatal;
        core.attachClients(new Clients());
    }

    /** Passes what the gateway asks and reports about a request to its callback. */
    private final class Clients implements Withdrawals {
        @Override
        public boolean withdraws(long requestId, int command) {
            return callbackOf(requestId) instanceof WorkerService.Withdrawable<?> client && client.withdraws(command);
        }

        @Override
        public void shortened(long requestId) {
            if (callbackOf(requestId) instanceof WorkerService.Withdrawable<?> client) {
                client.shortened();
            }
        }

        private @Nullable Consumer<?> callbackOf(long requestId) {
            PendingRequest pending = requests.get(requestId);
            return pending == null ? null : pending.callback();
        }
    }

    /** Supplies the components that execute effects, and runs the first iteration. */
    void start(MessageBatcher batcher, StoreExecutor store, WorkerBackups backups, Runnable reportNow) {
        this.backups = backups;
        this.batcher = batcher;
        this.store = store;
        this.reportNow = reportNow;
        input(_ -> {});
    }

    Now now() {
        return Clock.SYSTEM.now();
    }

    /** The total number of effects. While it does not change, the core is nearly idle. */
    long effects() {
        return effectCount;
    }

    /** Passes an input to the core. Must be called on the event loop. */
    void input(Consumer<WorkerCore> input) {
        if (closed) {
            return;
        }
        try {
            input.accept(core);
        } catch (RuntimeException | Error e) {
            failed(e);
        }
        if (!iterationScheduled) {
            iterationScheduled = true;
            context.runOnContext(iterationEnd);
        }
    }

    /** Passes an input to the core from any thread. */
    @Override
    public void post(Consumer<WorkerCore> input) {
        context.runOnContext(_ -> input(input));
    }

    /** Called by the log writer. Consecutive notifications are coalesced into one input. */
    void durable(long sequence) {
        if (durable.getAndSet(sequence) == 0) {
            context.runOnContext(_ -> {
                long upTo = durable.getAndSet(0);
                input(running -> running.durable(upTo, now()));
            });
        }
    }

    /** Runs a step that the worker cannot do without, such as one that sets the next timer. An exception is fatal. */
    void runEssential(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    /** Reports a fatal error. */
    @Override
    public void failed(Throwable cause) {
        onFatal.accept(cause);
    }

    /**
     * Submits a client request, which the core completes within the timeout.
     *
     * @param user the authenticated user, or empty if anonymous
     */
    void request(String user, ClientRequest request, long timeoutMillis, Consumer<ClientReply> callback) {
        long requestId = requestIds.next();
        requests.put(requestId, new PendingRequest(user, callback));
        Now now = now();
        long deadlineNanos = now.monotonicNanos() + timeoutMillis * Now.NANOS_PER_MILLI;
        input(running -> running.request(requestId, user, request, deadlineNanos, now));
    }

    /** Submits a blocking Redis command. */
    WorkerService.BlockedCommand block(
            String user, RedisBatch request, long timeoutMillis, Consumer<ClientReply> callback) {
        long requestId = requestIds.next();
        requests.put(requestId, new PendingRequest(user, callback));
        input(running -> running.block(requestId, user, request, timeoutMillis * Now.NANOS_PER_MILLI, now()));
        return isDisconnected -> input(running -> running.unblock(requestId, isDisconnected, now()));
    }

    void pull(Consumer<WorkerService.PullReport> callback) {
        long requestId = requestIds.next();
        pulls.put(requestId, callback);
        input(running -> running.pull(requestId, now()));
    }

    /** Handles a controller's backup or restore message. */
    void backup(String controller, BackupMessage message) {
        Optional.ofNullable(backups)
                .ifPresent(workerBackups ->
                        input(running -> workerBackups.received(controller, message, running.backup(now()))));
    }

    /** Calls the listener now, and on the event loop whenever the partition map changes. */
    void onMapChange(Consumer<ClusterMap> listener) {
        mapListener = listener;
        listener.accept(core.map());
    }

    /** Calls the listener at the end of every iteration. */
    void afterIteration(Runnable listener) {
        iterationListener = listener;
    }

    private void endIteration() {
        iterationScheduled = false;
        if (closed || batcher == null || store == null || backups == null) {
            return;
        }
        try {
            disk.log.retainUnsynced(core.hasRelaxedDatabase());
            executeEffects(batcher, store, backups);
            if (core.awaitsWritten(disk.log.writtenSequence())) {
                // The replies leave before the log writer is woken, which takes longer than a command.
                core.written(disk.log.writtenSequence(), now());
                executeEffects(batcher, store, backups);
                if (core.awaitsWritten(disk.log.writtenSequence())) {
                    input(_ -> {});
                }
            }
            disk.log.write(core.takeSyncAwaited());
            batcher.flush();
            backups.iterationEnded();
            publishMap();
            iterationListener.run();
            scheduleTimer();
            scheduling.adapt(core.requestCount());
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    private void executeEffects(MessageBatcher out, StoreExecutor executor, WorkerBackups workerBackups) {
        List<Effect> effects = core.endIteration(now());
        effectCount += effects.size();
        for (Effect effect : effects) {
            execute(effect, out, executor, workerBackups);
        }
    }

    private void publishMap() {
        ClusterMap map = core.map();
        if (map.version() != mapVersion) {
            mapVersion = map.version();
            mapListener.accept(map);
        }
    }

    private void execute(Effect effect, MessageBatcher out, StoreExecutor executor, WorkerBackups workerBackups) {
        switch (effect) {
            case Effect.Persist persist -> persist(persist);
            case Effect.ReleaseLog release -> disk.log.release(release.belowSequence());
            case Effect.SendRequest send -> out.request(send.worker(), send.request());
            case Effect.BackUp committed -> workerBackups.uploader.add(committed.partition(), committed.entry());
            case Effect.ReportCommitPosition report -> workerBackups.reportCommitPosition(report);
            case Effect.SendReply own
            when own.worker().equals(disk.identity().worker()) -> workerBackups.restorer.replied(own.reply());
            case Effect.SendReply send -> out.reply(send.worker(), send.reply());
            case Effect.ReplyToController response -> out.directiveReply(response.controller(), response.reply());
            case Effect.SendForward forward -> forward(forward, out);
            case Effect.SendForwardReply reply -> out.forwardReply(reply.worker(), reply.reply());
            case Effect.Respond done -> {
                PendingRequest pending = requests.remove(done.requestId());
                complete(pending == null ? null : pending.callback(), done.reply());
            }
            case Effect.Load load -> executor.load(load);
            case Effect.Scan scan -> executor.scan(scan);
            case Effect.Count count -> executor.count(count, core.level());
            case Effect.RunQuery query -> executor.tasks.query(query, executor::corrupted);
            case Effect.ReportNow _ -> reportNow.run();
            case Effect.StoreWork work -> executor.work(work, core.level());
            case Effect.SyncStore sync -> executor.sync(sync);
            case Effect.PullDone done ->
                complete(
                        pulls.remove(done.requestId()),
                        new WorkerService.PullReport(
                                done.partitions(),
                                done.behind(),
                                done.repaired(),
                                done.repaired(),
                                done.bytes(),
                                done.millis()));
        }
    }

    private void forward(Effect.SendForward forward, MessageBatcher out) {
        PendingRequest pending = requests.get(forward.request().requestId());
        out.forward(forward.worker(), pending == null ? forward.user() : pending.user(), forward.request());
    }

    /** Rejects a forwarded request that its user is not authorized to make. */
    void reject(String worker, ForwardedRequest request, Denial rejection) {
        if (batcher != null) {
            batcher.forwardReply(
                    worker,
                    new ForwardedReply.Replied(
                            request.requestId(), request.request().rejected(rejection.problem(), rejection.detail())));
        }
    }

    private void persist(Effect.Persist persist) {
        writer.clear();
        LogRecordCodecV1.write(writer, persist.record());
        long sequence = disk.log.append(writer.asBuffer());
        if (sequence != persist.sequence()) {
            throw new IllegalStateException(
                    "The log assigned sequence number " + sequence + ", but the core expected " + persist.sequence());
        }
    }

    private static <T> void complete(@Nullable Consumer<T> waiting, T response) {
        if (waiting != null) {
            waiting.accept(response);
        }
    }

    private void scheduleTimer() {
        long wakeAt = core.wakeAtNanos();
        if (wakeAt >= timerAtNanos || wakeAt == Long.MAX_VALUE) {
            return;
        }
        vertx.cancelTimer(timer);
        timerAtNanos = wakeAt;
        long delayMillis =
                Math.max(1, (wakeAt - now().monotonicNanos() + Now.NANOS_PER_MILLI - 1) / Now.NANOS_PER_MILLI);
        timer = vertx.setTimer(delayMillis, _ -> {
            timerAtNanos = Long.MAX_VALUE;
            input(running -> running.tick(now()));
        });
    }

    /** Stops accepting inputs. Pending requests are never completed. */
    void close() {
        closed = true;
        vertx.cancelTimer(timer);
    }
}
