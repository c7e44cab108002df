package io.quorate.acceptance.torture.client;

import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Result;
import java.util.ArrayList;
import java.util.List;

/** Records when writes to each partition succeeded. Thread-safe. */
public final class Availability {
    private final List<List<Operation>> successes = new ArrayList<>();

    public Availability(int partitions) {
        for (int i = 0; i < partitions; i++) {
            successes.add(new ArrayList<>());
        }
    }

    /** Records the operation if it is a successful write. */
    void add(int partition, Operation operation) {
        if (operation.result() instanceof Result.Applied) {
            List<Operation> writes = successes.get(partition);
            synchronized (writes) {
                writes.add(operation);
            }
        }
    }

    /** Whether a write that started after {@code nanos} has succeeded. */
    public boolean writtenSince(int partition, long nanos) {
        List<Operation> writes = successes.get(partition);
        synchronized (writes) {
            // Operations are appended roughly in order of completion, so only the newest need to be examined.
            for (int i = writes.size() - 1; i >= 0 && writes.get(i).endNanos() - nanos > 0; i--) {
                if (writes.get(i).startNanos() - nanos > 0) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * Returns the longest part of the interval without a successful write. Only writes started within the interval
     * count.
     */
    public long longestGapNanos(int partition, long fromNanos, long toNanos) {
        long[] ends;
        List<Operation> writes = successes.get(partition);
        synchronized (writes) {
            ends = writes.stream()
                    .filter(operation -> operation.startNanos() - fromNanos > 0 && toNanos - operation.endNanos() > 0)
                    .mapToLong(Operation::endNanos)
                    .sorted()
                    .toArray();
        }
        long longest = 0;
        long last = fromNanos;
        for (long end : ends) {
            longest = Math.max(longest, end - last);
            last = end;
        }
        return Math.max(longest, toNanos - last);
    }
}
