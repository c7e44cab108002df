package io.quorate.server.redis;

import io.quorate.core.port.ClientMemory;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandFamily;
import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.RedisBatchMerger;
import io.quorate.core.redis.Reply;
import io.quorate.server.redis.command.ClientState;
import io.quorate.server.redis.execution.PartitionQueues;
import io.quorate.server.redis.execution.RedisLimits;
import io.quorate.server.redis.pubsub.Subscriptions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The pending commands of one connection. Replies are sent in request order. Commands on keys run in their partition's
 * {@linkplain PartitionQueues queue}, and an exclusive command runs alone. Confined to the event loop.
 */
final class Pipeline {

    static final Reply.ErrorReply REPLY_TOO_LARGE = Errors.failure(
            "ERR the command was executed, but its reply is too large for this worker: raise CLIENT_MEMORY");

    /** Executes a command; it must call back exactly once. */
    interface Work {
        void start(Consumer<Reply> callback);
    }

    interface Output {
        /** @param version the RESP version in effect when the command was sent */
        void write(Reply reply, int version, long memoryBytes);
    }

    /** A command's place among the replies. It takes the reply, and reports it to the metrics and the slow log. */
    final class PendingCommand implements Consumer<Reply> {
        private final @Nullable CommandSpec<?> spec;
        private final short database = (short) client.database();
        private final int bytes;
        private byte version = (byte) client.protocol();
        private long startNanos = client.registry().nanos();

        /** Null if the slow log ignores the command. */
        private final @Nullable Arguments arguments;

        private @Nullable Reply reply;
        private long replyBytes;

        private PendingCommand(@Nullable CommandSpec<?> spec, @Nullable Arguments arguments, int bytes) {
            this.spec = spec;
            this.arguments = arguments;
            this.bytes = bytes;
        }

        void replyIn(int protocol) {
            version = (byte) protocol;
        }

        /** Leaves the time for which the command was blocked out of the metrics. */
        void waited(long nanos) {
            startNanos += nanos;
        }

        @Override
        public void accept(Reply given) {
            long nanos = client.registry().nanos() - startNanos;
            meter.record(
                    (spec == null ? CommandFamily.OTHER : spec.family()).label(), CommandMeter.outcome(given), nanos);
            if (spec != null && arguments != null) {
                client.registry().slowLog().record(client, database, spec, arguments, nanos);
            }
            long size = Reply.memoryBytes(given);
            reply = size > maxReplyBytes ? REPLY_TOO_LARGE : given;
            replyBytes = size > maxReplyBytes ? 0 : size;
            heldBytes += replyBytes;
        }
    }

    private final RedisLimits limits;
    private final long maxReplyBytes;
    private final ClientMemory.Account memory;
    private final BooleanSupplier canStart;
    private final ClientState client;
    private final CommandMeter meter;
    private final Output out;
    private final PartitionQueues queues;
    private final Deque<PendingCommand> pending = new ArrayDeque<>();
    private @Nullable PendingCommand exclusive;

    /** The exclusive command, until it is started. */
    private @Nullable Work exclusiveWork;

    private long waitingBytes;

    /** The size of completed replies that are blocked behind an earlier command. */
    private long heldBytes;

    private boolean isAdvancing;

    /**
     * @param canStart false while the client is not reading its replies
     * @param out receives the replies in order
     */
    Pipeline(
            RedisLimits limits,
            ClientState client,
            RedisBatchMerger merger,
            CommandMeter meter,
            BooleanSupplier canStart,
            Output out) {
        this.client = client;
        this.meter = meter;
        this.limits = limits;
        this.maxReplyBytes = client.settings().memory().maxReplyBytes();
        this.memory = client.memory();
        this.canStart = canStart;
        this.out = out;
        this.queues = new PartitionQueues(
                client.cluster(), merger, client.ackTracker(), memory, limits.runningCommands(), this::advance);
    }

    /** Calls that are added here start with the next {@link #advance}, so that a pipeline's commands are batched. */
    PartitionQueues queues() {
        return queues;
    }

    boolean hasCapacity() {
        return exclusive == null
                && pending.size() < limits.waitingCommands()
                && waitingBytes < limits.waitingBytes()
                && canStart.getAsBoolean();
    }

    /** The number of commands whose replies have not been emitted. */
    int size() {
        return pending.size();
    }

    /** The memory of those commands, and of their replies. */
    long bytes() {
        return waitingBytes + heldBytes + queues.reservedBytes();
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
        add(spec, null, 0).accept(reply);
        emit();
    }

    /**
     * @param spec null for an unknown command
     * @param arguments null to keep the command out of the slow log
     */
    PendingCommand add(@Nullable CommandSpec<?> spec, @Nullable Arguments arguments, int bytes) {
        PendingCommand command = new PendingCommand(spec, arguments, bytes);
        pending.addLast(command);
        waitingBytes += bytes;
        return command;
    }

    /** Runs the last command after all earlier commands and before all later ones. */
    void runAlone(PendingCommand command, Work work) {
        exclusive = command;
        exclusiveWork = work;
        advance();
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
            } while (canStart.getAsBoolean()
                    && (startExclusive() || queues.sendNext(heldBytes >= limits.replyBytes())));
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
            if (!first.reply.equals(Subscriptions.CONFIRMED)) {
                out.write(first.reply, first.version, first.replyBytes);
            }
        }
    }

    private boolean startExclusive() {
        PendingCommand command = exclusive;
        Work work = exclusiveWork;
        if (command == null || work == null || pending.peekFirst() != command) {
            return false;
        }
        exclusiveWork = null;
        work.start(reply -> {
            command.accept(reply);
            advance();
        });
        return true;
    }

    /** Returns what the client will get for a reply. */
    Reply limited(Reply reply) {
        return Reply.memoryBytes(reply) > maxReplyBytes ? REPLY_TOO_LARGE : reply;
    }
}
