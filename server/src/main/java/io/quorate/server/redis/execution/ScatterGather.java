package io.quorate.server.redis.execution;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.WriteRequest;
import io.quorate.server.redis.protocol.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Executes a multi-key command by splitting it by partition and merging the replies. It is not atomic across slices.
 */
public final class ScatterGather {
    private static final int MAX_IN_FLIGHT = 8;

    /** Larger slices are split further, so that each fits into one log entry. */
    private static final long PART_BYTES = 1L << 20;

    private record Slice(int partition, List<Integer> indexes) {}

    private final Cluster cluster;
    private final KeyOperation.Split split;
    private final AckTracker ackTracker;
    private final Consumer<Reply> callback;
    /** The slices of each partition, which run sequentially. */
    private final Deque<Deque<Slice>> remaining;

    private final List<KeyOperation.Part> done = new ArrayList<>();
    private final ReadBudget budget = new ReadBudget();
    private Optional<Reply.Failure> failure = Optional.empty();
    private int inFlight;
    private boolean ended;

    private ScatterGather(
            Cluster cluster,
            KeyOperation.Split split,
            List<Deque<Slice>> slices,
            AckTracker ackTracker,
            Consumer<Reply> callback) {
        this.cluster = cluster;
        this.split = split;
        this.ackTracker = ackTracker;
        this.callback = callback;
        this.remaining = new ArrayDeque<>(slices);
    }

    /** Executes the operation. If it cannot be split, its keys must belong to one partition. */
    public static void run(
            Cluster cluster,
            Partitioning partitioning,
            KeyOperation operation,
            AckTracker ackTracker,
            Consumer<Reply> callback) {
        List<Deque<Slice>> slices = operation
                .split()
                .map(split -> slices(partitioning, operation.keys(), split))
                .orElseGet(List::of);
        if (slices.size() > 1 || (!slices.isEmpty() && slices.getFirst().size() > 1)) {
            new ScatterGather(cluster, operation.split().orElseThrow(), slices, ackTracker, callback).advance();
        } else {
            new Execution(
                            cluster,
                            partitioning.of(operation.keys().getFirst()),
                            Execution.Plan.of(operation, new ReadBudget(), ackTracker),
                            result -> callback.accept(reply(result)))
                    .start();
        }
    }

    private static List<Deque<Slice>> slices(Partitioning partitioning, List<Bytes> keys, KeyOperation.Split split) {
        Map<Integer, List<Integer>> byPartition = new TreeMap<>();
        for (int index = 0; index < keys.size(); index++) {
            byPartition
                    .computeIfAbsent(partitioning.of(keys.get(index)), _ -> new ArrayList<>())
                    .add(index);
        }
        List<Deque<Slice>> slices = new ArrayList<>();
        byPartition.forEach((partition, indexes) -> {
            Deque<Slice> ofPartition = new ArrayDeque<>();
            List<Integer> slice = new ArrayList<>();
            long bytes = 0;
            for (int index : indexes) {
                long more = split.bytes(index);
                if (slice.size() == WriteRequest.MAX_COMMANDS || (bytes + more > PART_BYTES && !slice.isEmpty())) {
                    ofPartition.add(new Slice(partition, slice));
                    slice = new ArrayList<>();
                    bytes = 0;
                }
                slice.add(index);
                bytes += more;
            }
            ofPartition.add(new Slice(partition, slice));
            slices.add(ofPartition);
        });
        return slices;
    }

    private void advance() {
        while (failure.isEmpty() && inFlight < MAX_IN_FLIGHT && !remaining.isEmpty()) {
            inFlight++;
            Deque<Slice> ofPartition = remaining.removeFirst();
            Slice slice = ofPartition.removeFirst();
            new Execution(
                            cluster,
                            slice.partition(),
                            Execution.Plan.of(split.of(slice.indexes()), budget, ackTracker),
                            result -> {
                                inFlight--;
                                if (!ofPartition.isEmpty()) {
                                    remaining.addLast(ofPartition);
                                }
                                gather(slice, reply(result));
                                advance();
                            })
                    .start();
        }
        if (inFlight == 0 && !ended) {
            ended = true;
            callback.accept(failure.<Reply>map(why -> why).orElseGet(() -> split.merge(done)));
        }
    }

    private void gather(Slice slice, Reply reply) {
        if (reply instanceof Reply.Failure why) {
            failure = failure.or(() -> Optional.of(why));
        } else {
            done.add(new KeyOperation.Part(slice.indexes(), reply));
        }
    }

    private static Reply reply(Execution.Result result) {
        return switch (result) {
            case Execution.Result.Done(List<Reply> replies) -> replies.getFirst();
            case Execution.Result.WatchedKeyChanged _ -> throw new IllegalStateException("nothing is watched");
            case Execution.Result.Failed(Reply.Failure why) -> why;
        };
    }
}
