package io.quorate.resp;

import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.RedisBatchMerger;
import io.quorate.core.redis.Reply;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Prepared.Work;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.execution.PartitionQueues;
import io.quorate.resp.execution.RedisLimits;
import io.quorate.resp.execution.ServerParameters;
import io.quorate.resp.execution.Spares;
import io.quorate.resp.pubsub.Subscriptions;
import io.quorate.resp.pubsub.Tracker;
import io.quorate.resp.stats.SlowLog;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The pending commands of one connection. Replies are sent in request order. Commands on keys run in their partition's
 * {@linkplain PartitionQueues queue}, and an exclusive command runs alone. Confined to the event loop.
 */
final class Pipeline {

    static final Reply.ErrorReply REPLY_TOO_LARGE = Errors.failure(
            "ERR the command was executed, but its reply is too large for this worker: raise CLIENT_MEMORY");

    /** The version with which a reply is passed on that the client does not want. */
    static final int SILENT = 0;

    interface Output {
        /** @param version the RESP version in effect when the command was sent */
        void write(Reply reply, int version, long memoryBytes);
    }

    /** What the pipelines of a worker share. */
    record Shared(PartitionQueues.Shared queues, CommandMeter meter, Spares<PendingCommand> commands) {
        Shared(RedisBatchMerger.Scheduler scheduler, CommandMeter meter) {
            this(new PartitionQueues.Shared(scheduler), meter, new Spares<>(PendingCommand::new));
        }
    }

    private final RedisLimits limits;
    private final long maxReplyBytes;
    private final ClientMemory.Account memory;
    private final BooleanSupplier hasRoomForReplies;
    private final ClientState client;
    private final Shared shared;
    private final Output out;

    /** Calls that are added here start with the next {@link #advance}, so that a pipeline's commands are batched. */
    final PartitionQueues queues;

    private final Deque<PendingCommand> pending = new ArrayDeque<>();

    /** The last exclusive command, until it has its reply. */
    private @Nullable PendingCommand exclusive;

    private long waitingBytes;

    /** The size of completed replies that are blocked behind an earlier command. */
    private long heldBytes;

    private boolean isAdvancing;

    /**
     * @param hasRoomForReplies false while the client is not reading its replies
     * @param out receives the replies in order
     */
    Pipeline(RedisLimits limits, ClientState client, Shared shared, BooleanSupplier hasRoomForReplies, Output out) {
        this.client = client;
        this.shared = shared;
        this.limits = limits;
        this.maxReplyBytes = client.settings.memory().maxReplyBytes();
        this.memory = client.memory;
        this.hasRoomForReplies = hasRoomForReplies;
        this.out = out;
        this.queues =
                new PartitionQueues(client.gateway, shared.queues(), memory, limits.runningCommands(), this::advance);
    }

    boolean hasCapacity() {
        return exclusive == null && isWithinLimits();
    }

    /** Whether it has capacity, apart from an exclusive command. */
    boolean isWithinLimits() {
        return pending.size() < limits.waitingCommands() && waitingBytes < limits.waitingBytes() && canStart();
    }

    private boolean canStart() {
        return !client.gateway.disconnect.isAbandoned() && hasRoomForReplies.getAsBoolean();
    }

    /** The number of commands whose replies have not been emitted. */
    int size() {
        return pending.size();
    }

    /** The memory of those commands, and of their replies. */
    long bytes() {
        return waitingBytes + heldBytes + queues.reservedBytes();
    }

    /** The memory of the replies that are complete, but have not been emitted. */
    long heldBytes() {
        return heldBytes;
    }

    /** Counts the replies to parts of a command, or releases them if the size is negative. */
    void hold(long bytes) {
        heldBytes += bytes;
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Adds a command whose reply is already known. */
    void addReply(@Nullable CommandSpec<?> spec, Reply reply) {
        done(add(spec, null, 0), reply, 0);
        emit();
    }

    /** See {@link PendingCommand} for the parameters. */
    PendingCommand add(@Nullable CommandSpec<?> spec, @Nullable Arguments arguments, int bytes) {
        PendingCommand command = shared.commands().take();
        command.pipeline = this;
        command.spec = spec;
        command.arguments = arguments;
        command.database = client.database();
        command.bytes = bytes;
        command.version = client.protocol;
        command.startNanos = client.startCommand();
        command.name = client.lastCommand;
        command.isSilent = client.takeSilence();
        command.tracked = track(command.name);
        pending.addLast(command);
        waitingBytes += bytes;
        return command;
    }

    /** The keys of a transaction belong to its EXEC, and CLIENT CACHING to the command after it. */
    private Tracker.@Nullable Use track(String name) {
        Tracker tracker = client.tracker();
        return tracker == null || name.equals("CLIENT") || (client.transaction().isPresent() && !name.equals("EXEC"))
                ? null
                : client.shared().tracking().begin(tracker);
    }

    /** Runs the last command after all earlier commands and before all later ones. */
    void runAlone(PendingCommand command, Work work) {
        queueAlone(command, work);
        advance();
    }

    /** Like {@link #runAlone}, but the command starts only with the next {@link #advance}. */
    void queueAlone(PendingCommand command, Work work) {
        exclusive = command;
        command.work = work;
    }

    /** Emits completed replies and starts runnable commands until neither is possible. */
    void advance() {
        if (isAdvancing) {
            return;
        }
        isAdvancing = true;
        try {
            do {
                emit();
            } while (canStart() && (startExclusive() || queues.sendNext(heldBytes >= limits.replyBytes())));
        } finally {
            isAdvancing = false;
        }
        memory.update();
    }

    private void emit() {
        for (PendingCommand first = pending.peekFirst();
                first != null && first.reply != null;
                first = pending.peekFirst()) {
            pending.removeFirst();
            heldBytes -= first.replyBytes;
            waitingBytes -= first.bytes;
            if (first == exclusive) {
                exclusive = null;
            }
            client.gateway.disconnect.progressed();
            write(first, first.reply);
            first.tracked = null;
            first.reply = null;
            shared.commands().release(first);
        }
    }

    private void write(PendingCommand command, Reply reply) {
        int version = command.isSilent || reply.equals(Subscriptions.CONFIRMED) ? SILENT : command.version;
        if (command.tracked == null) {
            out.write(reply, version, command.replyBytes);
        } else {
            client.shared().tracking().reply(command.tracked, () -> out.write(reply, version, command.replyBytes));
        }
    }

    private boolean startExclusive() {
        PendingCommand command = pending.peekFirst();
        if (command == null || command.work == null) {
            return false;
        }
        Work work = command.work;
        command.work = null;
        // A second reply must not reach the client for whom the command was reused.
        work.start(GatewayClient.once(command).andThen(_ -> advance()));
        return true;
    }

    /** Takes a reply, and reports it to the metrics and the slow log. */
    void done(PendingCommand command, Reply reply) {
        done(command, reply, client.registry.nanos() - command.startNanos);
    }

    private void done(PendingCommand command, Reply reply, long nanos) {
        CommandSpec<?> spec = command.spec;
        shared.meter()
                .record(
                        (spec == null ? CommandFamily.OTHER : spec.family()).label(),
                        CommandMeter.outcome(reply),
                        nanos);
        client.registry.stats().record(spec == null ? null : command.name, command.arguments != null, reply, nanos);
        if (spec != null && command.arguments != null) {
            logIfSlow(command.name, spec, command.arguments, command.database, nanos);
        }
        if (reply instanceof Reply.ErrorReply || command.name.equals("EXEC")) {
            client.countRefusals(spec == null ? "" : command.name, reply);
        }
        long bytes = Reply.memoryBytes(reply);
        command.pipeline = null;
        command.arguments = null;
        command.reply = bytes > maxReplyBytes ? REPLY_TOO_LARGE : reply;
        command.replyBytes = bytes > maxReplyBytes ? 0 : bytes;
        heldBytes += command.replyBytes;
    }

    void logIfSlow(String name, CommandSpec<?> spec, Arguments arguments, Database database, long nanos) {
        ServerParameters.Values limits = client.settings.parameters();
        if (SlowLog.admits(nanos, limits.slowMicros()) && !client.isLoader()) {
            var command = new SlowLog.Command(name, spec, arguments, database, client.remote, client.name);
            client.registry.slowLog.record(command, nanos, limits.slowMicros(), limits.slowEntries());
        }
    }

    /** Returns what the client will get for a reply. */
    Reply limited(Reply reply) {
        return Reply.memoryBytes(reply) > maxReplyBytes ? REPLY_TOO_LARGE : reply;
    }
}
