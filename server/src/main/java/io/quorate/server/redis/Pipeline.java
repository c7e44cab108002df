package io.quorate.server.redis;

import io.quorate.server.redis.execution.RedisLimits;
import io.quorate.server.redis.protocol.Reply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The pending commands of one connection.
 *
 * <p>Replies are sent in request order. Commands on the same partition run sequentially, and commands on different
 * partitions run concurrently. Confined to the event loop.
 */
final class Pipeline {
    /** Executes a command; it must call back exactly once. */
    interface Work {
        void start(Consumer<Reply> callback);
    }

    /** @param version the RESP version in effect when the command was sent */
    record Completed(Reply reply, int version) {}

    private static final class Slot {
        private final int version;
        private final int bytes;
        private final Set<Integer> partitions;
        private final @Nullable Work work;
        private int waitsFor;
        private Optional<Reply> reply = Optional.empty();

        Slot(int version, int bytes, Set<Integer> partitions, @Nullable Work work) {
            this.version = version;
            this.bytes = bytes;
            this.partitions = partitions;
            this.work = work;
        }
    }

    private final RedisLimits limits;
    private final BooleanSupplier canStart;
    private final Consumer<Completed> out;
    private final Deque<Slot> slots = new ArrayDeque<>();
    private final Map<Integer, Deque<Slot>> byPartition = new HashMap<>();
    private final Deque<Slot> ready = new ArrayDeque<>();
    private @Nullable Slot exclusive;
    private boolean exclusiveStarted;
    private int running;
    private long waitingBytes;
    /** The size of completed replies that are blocked behind an earlier command. */
    private long heldBytes;

    private boolean isAdvancing;

    /**
     * @param canStart false while the client is not reading its replies
     * @param out receives the replies in order
     */
    Pipeline(RedisLimits limits, BooleanSupplier canStart, Consumer<Completed> out) {
        this.limits = limits;
        this.canStart = canStart;
        this.out = out;
    }

    boolean hasCapacity() {
        return exclusive == null
                && slots.size() < limits.waitingCommands()
                && waitingBytes < limits.waitingBytes()
                && canStart.getAsBoolean();
    }

    /** The number of commands whose replies have not been emitted. */
    int size() {
        return slots.size();
    }

    boolean isEmpty() {
        return slots.isEmpty();
    }

    /** Adds a command whose reply is already known. */
    void addReply(Reply reply, int version) {
        Slot slot = new Slot(version, 0, Set.of(), null);
        slot.reply = Optional.of(reply);
        slots.addLast(slot);
        advance();
    }

    /** Adds a command on one or more partitions. */
    void add(Set<Integer> partitions, int version, int bytes, Work work) {
        Slot slot = new Slot(version, bytes, partitions, work);
        slots.addLast(slot);
        waitingBytes += bytes;
        for (int partition : partitions) {
            Deque<Slot> queue = byPartition.computeIfAbsent(partition, _ -> new ArrayDeque<>(2));
            slot.waitsFor += queue.isEmpty() ? 0 : 1;
            queue.addLast(slot);
        }
        if (slot.waitsFor == 0) {
            ready.addLast(slot);
        }
        advance();
    }

    /** Adds a command that runs after all earlier commands and before all later ones. */
    void addExclusive(int version, int bytes, Work work) {
        Slot slot = new Slot(version, bytes, Set.of(), work);
        slots.addLast(slot);
        waitingBytes += bytes;
        exclusive = slot;
        exclusiveStarted = false;
        advance();
    }

    /** Emits completed replies and starts runnable commands until neither is possible. */
    void advance() {
        if (isAdvancing) {
            return;
        }
        isAdvancing = true;
        try {
            boolean moved = true;
            while (moved) {
                moved = emitFirst() || startExclusive() || startNext();
            }
        } finally {
            isAdvancing = false;
        }
    }

    private boolean emitFirst() {
        Slot first = slots.peekFirst();
        if (first == null || first.reply.isEmpty()) {
            return false;
        }
        slots.removeFirst();
        heldBytes -= first.work == null ? 0 : bytes(first.reply.get());
        waitingBytes -= first.bytes;
        if (first == exclusive) {
            exclusive = null;
        }
        out.accept(new Completed(first.reply.get(), first.version));
        return true;
    }

    private static long bytes(Reply reply) {
        return switch (reply) {
            case Reply.Bulk(var bytes) -> bytes.length();
            case Reply.Array(var items) ->
                items.stream().mapToLong(Pipeline::bytes).sum();
            case Reply.Simple _,
                    Reply.Failure _,
                    Reply.Int _,
                    Reply.Verbatim _,
                    Reply.Null _,
                    Reply.NullArray _,
                    Reply.Pairs _ -> 0;
        };
    }

    private boolean startExclusive() {
        Slot waiting = exclusive;
        if (waiting == null || exclusiveStarted || slots.peekFirst() != waiting || !canStart.getAsBoolean()) {
            return false;
        }
        exclusiveStarted = true;
        start(waiting);
        return true;
    }

    private boolean startNext() {
        if (ready.isEmpty() || running >= limits.runningCommands() || !canStart.getAsBoolean()) {
            return false;
        }
        Slot next = ready.peekFirst();
        if (heldBytes >= limits.replyBytes()) {
            // Too many replies are blocked behind the first command, so only that command may start.
            next = slots.peekFirst();
        }
        if (next == null || !ready.remove(next)) {
            return false;
        }
        start(next);
        return true;
    }

    private void start(Slot slot) {
        Work work = slot.work;
        if (work != null) {
            running++;
            work.start(reply -> done(slot, reply));
        }
    }

    private void done(Slot slot, Reply reply) {
        running--;
        slot.reply = Optional.of(reply);
        heldBytes += bytes(reply);
        for (int partition : slot.partitions) {
            Deque<Slot> queue = byPartition.get(partition);
            if (queue != null && queue.removeFirst() == slot) {
                next(partition, queue);
            }
        }
        advance();
    }

    private void next(int partition, Deque<Slot> queue) {
        Slot next = queue.peekFirst();
        if (next == null) {
            byPartition.remove(partition);
        } else if (--next.waitsFor == 0) {
            ready.addLast(next);
        }
    }
}
