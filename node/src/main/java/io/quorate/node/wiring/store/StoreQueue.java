package io.quorate.node.wiring.store;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;

/**
 * Orders the work of a store's writer (ADR 59). Urgent work overtakes that of other partitions, and takes the earlier
 * work of its own partition along. Other work overtakes nothing. The worker's backpressure limits the length.
 * Thread-safe.
 */
public final class StoreQueue {
    /** The oldest work gets a turn after this many others. A flush takes about as long as so many chunks. */
    static final int MAX_OVERTAKES = 8;

    private static final int WHOLE_STORE = -1;

    /** Compared by identity. */
    private static final class Work {
        private final int partition;
        private final Runnable action;

        Work(int partition, Runnable action) {
            this.partition = partition;
            this.action = action;
        }
    }

    private final SequencedSet<Work> all = new LinkedHashSet<>();
    private final SequencedSet<Work> urgent = new LinkedHashSet<>();
    private final Map<Integer, Deque<Work>> byPartition = new HashMap<>();
    private int overtakes;

    /** Adds work that follows all earlier work, such as a sync. */
    public void add(Runnable action) {
        add(WHOLE_STORE, false, action);
    }

    public synchronized void add(int partition, boolean isUrgent, Runnable action) {
        Work work = new Work(partition, action);
        all.add(work);
        byPartition.computeIfAbsent(partition, _ -> new ArrayDeque<>()).addLast(work);
        if (isUrgent) {
            urgent.add(work);
        }
    }

    /** Removes the work that is due next. The queue must not be empty. */
    public synchronized Runnable take() {
        boolean mayOvertake = !urgent.isEmpty() && overtakes < MAX_OVERTAKES;
        overtakes = mayOvertake ? overtakes + 1 : 0;
        int partition = (mayOvertake ? urgent : all).getFirst().partition;
        Work next = Objects.requireNonNull(byPartition.get(partition)).removeFirst();
        all.remove(next);
        urgent.remove(next);
        return next.action;
    }
}
