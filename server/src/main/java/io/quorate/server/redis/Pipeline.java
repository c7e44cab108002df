package io.quorate.server.redis;

import io.quorate.core.port.ClientMemory;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.server.redis.execution.AckTracker;
import io.quorate.server.redis.execution.Cluster;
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

    /** @param version the RESP version in effect when the command was sent */
    record Completed(Reply reply, int version, long memoryBytes) {}

    private static final class PendingCommand {
        private final int version;
        private final int bytes;
        private @Nullable Reply reply;
        private long replyBytes;

        PendingCommand(int version, int bytes) {
            this.version = version;
            this.bytes = bytes;
        }
    }

    private final RedisLimits limits;
    private final long maxReplyBytes;
    private final ClientMemory.Account memory;
    private final BooleanSupplier canStart;
    private final Consumer<Completed> out;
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
            Cluster cluster,
            AckTracker ackTracker,
            ClientMemory.Account memory,
            BooleanSupplier canStart,
            Consumer<Completed> out) {
        this.limits = limits;
        this.maxReplyBytes = cluster.settings().memory().maxReplyBytes();
        this.memory = memory;
        this.canStart = canStart;
        this.out = out;
        this.queues = new PartitionQueues(cluster, ackTracker, memory, limits.runningCommands(), this::advance);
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
    void addReply(Reply reply, int version) {
        add(version, 0).accept(reply);
        emit();
    }

    /** Adds a command, and returns the callback for its reply. */
    Consumer<Reply> add(int version, int bytes) {
        PendingCommand command = new PendingCommand(version, bytes);
        pending.addLast(command);
        waitingBytes += bytes;
        return reply -> done(command, reply);
    }

    /** Adds a command that runs after all earlier commands and before all later ones. */
    void addExclusive(int version, int bytes, Work work) {
        var _ = add(version, bytes);
        exclusive = pending.getLast();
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
                out.accept(new Completed(first.reply, first.version, first.replyBytes));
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
            done(command, reply);
            advance();
        });
        return true;
    }

    /** Returns what the client will get for a reply. */
    Reply limited(Reply reply) {
        return Reply.memoryBytes(reply) > maxReplyBytes ? REPLY_TOO_LARGE : reply;
    }

    private void done(PendingCommand command, Reply reply) {
        long bytes = Reply.memoryBytes(reply);
        command.reply = bytes > maxReplyBytes ? REPLY_TOO_LARGE : reply;
        command.replyBytes = bytes > maxReplyBytes ? 0 : bytes;
        heldBytes += command.replyBytes;
    }
}
