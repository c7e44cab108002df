package io.quorate.acceptance.torture.client;

import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Result;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;

/** Records when writes to each partition succeeded. Thread-safe. */
public final class Availability {
    private final List<Deque<Operation>> successes;

    Availability(int partitions) {
        successes = Stream.<Deque<Operation>>generate(ConcurrentLinkedDeque::new)
                .limit(partitions)
                .toList();
    }

    /** Records the operation if it is a successful write. */
    void add(int partition, Operation operation) {
        if (operation.result() instanceof Result.Applied) {
            successes.get(partition).addFirst(operation);
        }
    }

    /** Whether a write that started after {@code nanos} has succeeded. */
    public boolean writtenSince(int partition, long nanos) {
        // Operations are added roughly in order of completion, so only the newest need to be examined.
        return successes.get(partition).stream()
                .takeWhile(write -> write.endNanos() - nanos > 0)
                .anyMatch(write -> write.startNanos() - nanos > 0);
    }

    /**
     * Returns the longest part of the interval without a successful write. Only writes started within the interval
     * count.
     */
    public long longestGapNanos(int partition, long fromNanos, long toNanos) {
        long[] ends = successes.get(partition).stream()
                .filter(operation -> operation.startNanos() - fromNanos > 0 && toNanos - operation.endNanos() > 0)
                .mapToLong(Operation::endNanos)
                .sorted()
                .toArray();
        long longest = 0;
        long last = fromNanos;
        for (long end : ends) {
            longest = Math.max(longest, end - last);
            last = end;
        }
        return Math.max(longest, toNanos - last);
    }
}
