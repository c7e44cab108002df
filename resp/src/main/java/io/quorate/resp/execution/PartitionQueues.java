package io.quorate.resp.execution;

import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatchMerger;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.platform.heap.ClientMemory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Queues one connection's calls by partition, and decides which queue sends next. A queue has one {@link BatchPart} in
 * flight, which keeps its calls in order through retries and failovers. Calls that arrive meanwhile form the next part. A
 * call across partitions has a queue of its own, and {@link CallOrder} orders the queues. Confined to the event loop.
 */
public final class PartitionQueues {
    /** The empty queues that are kept for reuse. */
    private static final int MAX_SPARE_QUEUES = 16;

    /** What the connections of a worker share. */
    public record Shared(RedisBatchMerger merger, SendWindow.BaseLatencies latencies, Spares<Call> calls) {
        public Shared(RedisBatchMerger.Scheduler scheduler) {
            this(new RedisBatchMerger(scheduler), new SendWindow.BaseLatencies(), new Spares<>(Call::new));
        }
    }

    private final GatewayClient gateway;
    private final Shared shared;
    private final SendWindow window;
    private final CallOrder order;
    private final ClientMemory.Account memory;
    private final int maxInFlight;
    private final Runnable onReplies;

    /** The queues that have calls, by {@link Call#queue}. */
    private final LongObjectMap<PartitionQueue> queues = new LongObjectHashMap<>();

    /** Those of them with nothing in flight. */
    private final Queue<PartitionQueue> idle =
            new PriorityQueue<>((one, other) -> Long.compare(one.first().number, other.first().number));

    private final Deque<PartitionQueue> spare = new ArrayDeque<>();
    private long reservedBytes;

    /** @param onReplies called after the callbacks of a part */
    public PartitionQueues(
            GatewayClient gateway, Shared shared, ClientMemory.Account memory, int maxInFlight, Runnable onReplies) {
        this.gateway = gateway;
        this.shared = shared;
        this.window = new SendWindow(shared.latencies());
        this.order = new CallOrder(() -> queues.values().stream().map(PartitionQueue::first), shared.calls());
        this.memory = memory;
        this.maxInFlight = maxInFlight;
        this.onReplies = onReplies;
    }

    /** The memory that is set aside for the replies to reads that run again. */
    public long reservedBytes() {
        return reservedBytes;
    }

    /** Whether calls are waiting, and none is in flight. */
    public boolean isStopped() {
        return !idle.isEmpty() && idle.size() == queues.size();
    }

    /** Withdraws the calls that have not run yet, because the connection has ended. */
    public void abandon() {
        gateway.disconnect.abandon();
        if (order.spansPartitions()) {
            gateway.service().clientLeft();
        }
    }

    /** Returns a call that can be sent once. */
    public Call newCall(int partition, Call.Mode mode, AtomicCommand atomicCommand) {
        return shared.calls().take().set(partition, mode, atomicCommand);
    }

    public void add(Call call, Consumer<Reply> callback) {
        call.callback = callback;
        order.add(call);
        PartitionQueue queue = queues.get(call.queue());
        if (queue == null) {
            queue = spare.isEmpty() ? new PartitionQueue() : spare.pop();
            queue.head = call;
            queues.put(call.queue(), queue);
            idle.add(queue);
        } else {
            Objects.requireNonNull(queue.tail).next = call;
        }
        queue.tail = call;
    }

    /** The partition of the latest message that is still waiting. A message that follows it there needs no extra commit. */
    public Optional<Integer> publishingPartition() {
        return order.publishingPartition();
    }

    /**
     * Starts the idle queue with the oldest call; returns whether there was one.
     *
     * @param onlyOldest whether only the connection's oldest call may be sent, because too many replies wait for it
     */
    public boolean sendNext(boolean onlyOldest) {
        PartitionQueue next = idle.peek();
        if (next == null
                || queues.size() - idle.size() >= maxInFlight
                || window.isFull()
                || ((onlyOldest || next.discardedBytes > 0) && !order.isOldest(next.first()))
                || order.mustWait(next.first())
                || (next.discardedBytes > 0 && !memory.acquire(next.discardedBytes))) {
            return false;
        }
        reservedBytes += next.discardedBytes;
        idle.remove().start(order);
        return true;
    }

    /** A linked list of calls without a reply. Its first calls are the part in flight. */
    private final class PartitionQueue extends BatchPart {
        @Nullable Call head;

        @Nullable Call tail;

        /** The size of the replies that were discarded for lack of memory, until their calls have run again. */
        long discardedBytes;

        PartitionQueue() {
            super(gateway, shared.merger(), window);
        }

        @Override
        Call first() {
            return Objects.requireNonNull(head);
        }

        /** Calls without a reply stay for the next part. A callback may add calls, so its own is unlinked after it. */
        @Override
        void completed(RedisOutcome outcome, int from, int to, boolean mayHaveWritten) {
            long id = first().queue();
            int end = keepsReplies(outcome, from, to, mayHaveWritten) ? to : from;
            for (int index = from; index < end; index++) {
                Call done = first();
                Objects.requireNonNull(done.callback).accept(GatewayClient.reply(outcome, index));
                head = done.next;
                done.next = null;
                order.remove(done);
            }
            if (head != null) {
                idle.add(this);
            } else {
                tail = null;
                queues.remove(id);
                if (spare.size() < MAX_SPARE_QUEUES) {
                    spare.push(this);
                }
            }
            onReplies.run();
        }

        /** A read can wait for memory without holding any, and run again. */
        private boolean keepsReplies(RedisOutcome outcome, int from, int to, boolean mayHaveWritten) {
            long bytes = 0;
            for (int index = from; !mayHaveWritten && index < to; index++) {
                bytes += Reply.memoryBytes(GatewayClient.reply(outcome, index));
            }
            reservedBytes -= discardedBytes;
            boolean fitsLater =
                    !memory.fits(bytes) && bytes <= gateway.settings.memory().maxReplyBytes();
            discardedBytes = bytes > 2 * discardedBytes && fitsLater ? bytes : 0;
            return discardedBytes == 0;
        }
    }
}
