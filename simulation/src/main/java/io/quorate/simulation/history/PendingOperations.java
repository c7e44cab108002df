package io.quorate.simulation.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The start and end events of the operations that are not yet linearized, in a doubly linked list sorted by time. An
 * operation is removed (lifted) and reinserted in constant time.
 *
 * <p>At equal times, starts sort before ends, so such operations count as concurrent.
 */
final class PendingOperations {
    private static final int HEAD = 0;

    private record Event(int operation, boolean isEnd, long nanos) {}

    private final Event[] events;
    private final int[] next;
    private final int[] previous;
    private final int[] startOf;
    private final int[] endOf;

    PendingOperations(List<Operation> operations) {
        List<Event> sorted = new ArrayList<>();
        for (int each = 0; each < operations.size(); each++) {
            sorted.add(new Event(each, false, operations.get(each).startNanos()));
            sorted.add(new Event(each, true, operations.get(each).endNanos()));
        }
        sorted.sort(Comparator.comparingLong(Event::nanos).thenComparing(Event::isEnd));
        int nodes = sorted.size() + 1;
        this.events = new Event[nodes];
        this.next = new int[nodes];
        this.previous = new int[nodes];
        this.startOf = new int[operations.size()];
        this.endOf = new int[operations.size()];
        for (int node = 0; node < nodes; node++) {
            next[node] = (node + 1) % nodes;
            previous[node] = (node + nodes - 1) % nodes;
            if (node != HEAD) {
                events[node] = sorted.get(node - 1);
                (events[node].isEnd() ? endOf : startOf)[events[node].operation()] = node;
            }
        }
    }

    boolean isEmpty() {
        return next[HEAD] == HEAD;
    }

    int first() {
        return next[HEAD];
    }

    int next(int node) {
        return next[node];
    }

    boolean isEnd(int node) {
        return events[node].isEnd();
    }

    int operation(int node) {
        return events[node].operation();
    }

    long nanos(int node) {
        return events[node].nanos();
    }

    int startOf(int operation) {
        return startOf[operation];
    }

    /** Returns the first end event. No operation that starts after it can come next. */
    int firstEnd() {
        int node = first();
        while (!isEnd(node)) {
            node = next[node];
        }
        return node;
    }

    void lift(int operation) {
        unlink(startOf[operation]);
        unlink(endOf[operation]);
    }

    /** Undoes the most recent {@link #lift} that is still in effect. */
    void unlift(int operation) {
        link(endOf[operation]);
        link(startOf[operation]);
    }

    private void unlink(int node) {
        next[previous[node]] = next[node];
        previous[next[node]] = previous[node];
    }

    private void link(int node) {
        next[previous[node]] = node;
        previous[next[node]] = node;
    }
}
