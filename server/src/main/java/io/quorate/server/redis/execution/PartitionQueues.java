package io.quorate.server.redis.execution;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.core.log.Publication;
import io.quorate.core.port.ClientMemory;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.command.LeaderCommands;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Sends one connection's calls to their leaders. Each partition has a queue with one request in flight, which keeps the
 * calls in order through retries and failovers. Calls that arrive meanwhile are batched in the next request.
 * A call across partitions has a queue of its own, and is ordered with the calls that share a key with it. Confined to the
 * event loop.
 */
public final class PartitionQueues {

    /** A request takes no further call once it has this size. */
    private static final long REQUEST_BYTES = 1 << 20;

    /**
     * @param number the position among all calls of the connection
     * @param queue the partition, or a negative number for a call across partitions
     * @param keys the stored keys, once they have been needed
     */
    private record QueuedCall(long number, long queue, Call call, Consumer<Reply> callback, List<Bytes> keys) {
        List<Bytes> storedKeys() {
            if (keys.isEmpty()) {
                keys.addAll(LeaderCommands.storedKeys(call.atomicCommand().get(), call.database()));
                keys.sort(null);
            }
            return keys;
        }

        /** The keys of a script are not known, and those of a transaction only after the WATCH commands before it. */
        boolean follows(QueuedCall earlier) {
            return earlier.number < number
                    && (earlier.call.kind() == Call.Kind.WATCH
                            || !earlier.call.scripts().isEmpty()
                            || !call.scripts().isEmpty()
                            || earlier.call.atomicCommand().get().isTransaction()
                            || call.atomicCommand().get().isTransaction()
                            || intersect(earlier.storedKeys(), storedKeys()));
        }

        private static boolean intersect(List<Bytes> sorted, List<Bytes> other) {
            return sorted.size() < other.size()
                    ? intersect(other, sorted)
                    : other.stream().anyMatch(key -> Collections.binarySearch(sorted, key) >= 0);
        }
    }

    private static final class PartitionQueue {
        /** The calls without a reply, including those in flight. */
        final Deque<QueuedCall> calls = new ArrayDeque<>();

        boolean isInFlight;

        /** The size of the replies that were discarded for lack of memory, until their calls have run again. */
        long discardedBytes;
    }

    private final Cluster cluster;
    private final AckTracker ackTracker;
    private final ClientMemory.Account memory;
    private final int maxInFlight;
    private final Runnable onReplies;

    /** The queues that have calls. */
    private final Map<Long, PartitionQueue> queues = new LinkedHashMap<>();

    private final Deque<QueuedCall> publishing = new ArrayDeque<>();
    private final List<QueuedCall> spanning = new ArrayList<>();
    private Optional<Publication.Predecessor> lastPublished = Optional.empty();
    private long added;
    private int inFlight;
    private long reservedBytes;

    /** @param onReplies called after the callbacks of a request */
    public PartitionQueues(
            Cluster cluster, AckTracker ackTracker, ClientMemory.Account memory, int maxInFlight, Runnable onReplies) {
        this.memory = memory;
        this.cluster = cluster;
        this.ackTracker = ackTracker;
        this.maxInFlight = maxInFlight;
        this.onReplies = onReplies;
    }

    /** The memory that is set aside for the replies to reads that run again. */
    public long reservedBytes() {
        return reservedBytes;
    }

    public void add(Call call, Consumer<Reply> callback) {
        added++;
        var queued = new QueuedCall(
                added, call.spansPartitions() ? -added : call.partition(), call, callback, new ArrayList<>(0));
        if (call.spansPartitions()) {
            spanning.add(queued);
        }
        queues.computeIfAbsent(queued.queue(), _ -> new PartitionQueue()).calls.addLast(queued);
        if (call.kind() == Call.Kind.PUBLISH) {
            publishing.addLast(queued);
        }
    }

    /**
     * Sends a blocking command while the connection has no other call.
     *
     * @param callback also receives how long the command has waited, in nanoseconds
     */
    public WorkerService.BlockedCommand block(Call call, ObjLongConsumer<Reply> callback) {
        RedisBatch request =
                request(call, call.kind().writes(), List.of(call.atomicCommand().get()), List.of());
        return cluster.block(
                call.caller(),
                request,
                outcome -> callback.accept(
                        replies(request, outcome).getFirst(),
                        outcome instanceof RedisOutcome.Done done ? done.waitedNanos() : 0));
    }

    /** The partition of the latest message that is still waiting. A message that follows it there needs no extra commit. */
    public Optional<Integer> publishingPartition() {
        return Optional.ofNullable(publishing.peekLast())
                .map(last -> last.call().partition());
    }

    /**
     * Sends a request in the idle queue with the oldest call; returns whether there was one.
     *
     * @param onlyOldest whether only the connection's oldest call may be sent, because too many replies wait for it
     */
    public boolean sendNext(boolean onlyOldest) {
        PartitionQueue next = null;
        long oldest = Long.MAX_VALUE;
        if (inFlight < Math.min(maxInFlight, queues.size())) {
            for (PartitionQueue queue : queues.values()) {
                long number = queue.calls.getFirst().number();
                oldest = Math.min(oldest, number);
                if (!queue.isInFlight
                        && (next == null || number < next.calls.getFirst().number())) {
                    next = queue;
                }
                if (!queue.isInFlight && queue.calls.getFirst().call().spansPartitions()) {
                    // The remaining queues were created later, and have only later calls.
                    break;
                }
            }
        }
        if (next == null
                || ((onlyOldest || next.discardedBytes > 0)
                        && next.calls.getFirst().number() != oldest)
                || mustWait(next.calls.getFirst())
                || (next.discardedBytes > 0 && !memory.acquire(next.discardedBytes))) {
            return false;
        }
        reservedBytes += next.discardedBytes;
        send(next);
        return true;
    }

    /** A message waits for all earlier calls to other partitions, and later calls to other partitions wait for it. */
    private boolean mustWait(QueuedCall queued) {
        if (!spanning.isEmpty() && followsPending(queued)) {
            return true;
        }
        long partition = queued.queue();
        if (queued.call().kind() == Call.Kind.PUBLISH) {
            return queues.entrySet().stream()
                    .anyMatch(queue -> queue.getKey() != partition
                            && queue.getValue().calls.getFirst().number() < queued.number());
        }
        QueuedCall message = publishing.peekFirst();
        return message != null && message.number() < queued.number() && message.queue() != partition;
    }

    private boolean followsPending(QueuedCall queued) {
        return queued.call().spansPartitions()
                ? queues.values().stream()
                        .takeWhile(queue -> queue.calls.getFirst().number() != queued.number())
                        .flatMap(queue -> queue.calls.stream())
                        .anyMatch(queued::follows)
                : spanning.stream().anyMatch(queued::follows);
    }

    private void send(PartitionQueue queue) {
        queue.isInFlight = true;
        inFlight++;
        Call first = queue.calls.getFirst().call();

        RedisBatch request = request(queue, first);
        cluster.run(first.caller(), request, outcome -> {
            List<Reply> replies = replies(request, outcome);
            // A read can wait for memory without holding any, and run again.
            long bytes = request.writes() ? 0 : Reply.memoryBytes(replies);
            reservedBytes -= queue.discardedBytes;
            boolean fitsLater =
                    !memory.fits(bytes) && bytes <= cluster.settings().memory().maxReplyBytes();
            queue.discardedBytes = bytes > 2 * queue.discardedBytes && fitsLater ? bytes : 0;
            complete(queue, queue.discardedBytes > 0 ? List.of() : replies);
        });
    }

    private RedisBatch request(PartitionQueue queue, Call first) {
        List<AtomicCommand> atomicCommands = new ArrayList<>();
        List<RedisBatch.Script> scripts = new ArrayList<>(0);
        boolean writes = false;
        long bytes = 0;
        for (QueuedCall queued : queue.calls) {
            Call call = queued.call();
            if (!atomicCommands.isEmpty()
                    && (call.database() != first.database()
                            || !call.caller().equals(first.caller())
                            || mustWait(queued))) {
                break;
            }
            AtomicCommand atomicCommand = call.atomicCommand().get();
            if (!atomicCommands.isEmpty() && atomicCommand.bytes() > REQUEST_BYTES) {
                // A leader that has no memory for it would refuse the others too.
                break;
            }
            atomicCommands.add(atomicCommand);
            bytes += atomicCommand.bytes();
            writes |= call.kind().writes();
            for (RedisBatch.Script script : call.scripts()) {
                if (!scripts.contains(script)) {
                    scripts.add(script);
                    bytes += script.source().map(Bytes::length).orElse(0);
                }
            }
            if (call.kind() == Call.Kind.WATCH
                    || bytes >= REQUEST_BYTES
                    || atomicCommands.size() == RedisBatch.MAX_COMMANDS) {
                break;
            }
        }
        RedisBatch request = request(first, writes, atomicCommands, scripts);
        return first.spansPartitions() ? request.acrossPartitions() : request;
    }

    private RedisBatch request(
            Call first, boolean writes, List<AtomicCommand> atomicCommands, List<RedisBatch.Script> scripts) {
        return new RedisBatch(
                first.partition(),
                cluster.map().partitions(),
                first.database(),
                cluster.maxValueBytes(),
                writes,
                atomicCommands,
                scripts,
                lastPublished,
                Optional.empty());
    }

    private List<Reply> replies(RedisBatch request, RedisOutcome outcome) {
        int count = request.atomicCommands().size();
        return switch (outcome) {
            case RedisOutcome.Done done -> {
                if (done.acks() > 0) {
                    ackTracker.applied(request, done.acks(), cluster.map());
                }
                if (done.publishedIndex() > 0) {
                    lastPublished =
                            Optional.of(new Publication.Predecessor(request.partition(), done.publishedIndex()));
                }
                yield done.replies();
            }
            case RedisOutcome.NotServed(Problem problem, String detail) ->
                Collections.nCopies(count, Errors.ofRead(problem, detail));
            case RedisOutcome.Unknown _ -> Collections.nCopies(count, Errors.of(new Outcome.Unknown("")));
            case RedisOutcome.ScriptMissing _, RedisOutcome.Blocked _, RedisOutcome.Woken _ ->
                throw new IllegalStateException("the gateway handles " + outcome);
        };
    }

    /** Calls without a reply stay in the queue for the next request. */
    private void complete(PartitionQueue queue, List<Reply> replies) {
        long id = queue.calls.getFirst().queue();
        for (Reply reply : replies) {
            QueuedCall done = queue.calls.removeFirst();
            if (done.call().kind() == Call.Kind.PUBLISH) {
                publishing.removeFirst();
            }
            if (done.call().spansPartitions()) {
                spanning.removeIf(each -> each.number() == done.number());
            }
            done.callback().accept(reply);
        }
        queue.isInFlight = false;
        inFlight--;
        if (queue.calls.isEmpty()) {
            queues.remove(id);
        }
        onReplies.run();
    }
}
