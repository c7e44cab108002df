package io.quorate.search.aggregate;

import io.quorate.core.redis.CommandException;
import io.quorate.redis.expression.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Runs {@code SORTBY} and {@code LIMIT}. Sorting keeps only the rows up to the end of the limit, in a heap. Unlike
 * {@link List#sort}, a heap tolerates that the order of values is not transitive.
 */
final class Arrangement implements Stage {
    private record Ranked(Row row, long arrival, long memoryBytes) {}

    private final Step.Arrange step;
    private final int[] slots;
    private final Budget budget;
    private final long end;
    private final PriorityQueue<Ranked> lastFirst = new PriorityQueue<>((left, right) -> compare(right, left));
    private long seen;

    /** @param slots the slot of each sort key */
    Arrangement(Step.Arrange step, int[] slots, Budget budget) {
        this.step = step;
        this.slots = slots;
        this.budget = budget;
        this.end = step.offset() + step.count();
    }

    /** Returns the number of input rows. Without sorting, none are requested after the limit, unless that is 0. */
    long seen() {
        return seen;
    }

    @Override
    public boolean accept(Row row, Sink next) throws CommandException {
        seen++;
        if (end == 0) {
            return true;
        }
        if (slots.length == 0) {
            return seen <= step.offset() || (seen <= end && next.accept(row) && seen < end);
        }
        Ranked ranked = new Ranked(row, seen, row.memoryBytes());
        if (lastFirst.size() == end) {
            if (compare(ranked, lastFirst.element()) > 0) {
                return true;
            }
            budget.keep(-lastFirst.remove().memoryBytes());
        }
        budget.keep(ranked.memoryBytes());
        lastFirst.add(ranked);
        return true;
    }

    @Override
    public void finish(Sink next) throws CommandException {
        Deque<Ranked> sorted = new ArrayDeque<>();
        while (lastFirst.size() > step.offset()) {
            budget.checkTime();
            sorted.addFirst(lastFirst.remove());
        }
        boolean isNeeded = true;
        while (isNeeded && !sorted.isEmpty()) {
            Ranked first = sorted.removeFirst();
            budget.keep(-first.memoryBytes());
            isNeeded = next.accept(first.row());
        }
    }

    /** Missing properties come last in either direction, and equal rows keep their order. */
    private int compare(Ranked left, Ranked right) {
        for (int key = 0; key < slots.length; key++) {
            Value first = left.row().find(slots[key]);
            Value second = right.row().find(slots[key]);
            int order;
            if (first == null || second == null) {
                order = Boolean.compare(first == null, second == null);
            } else {
                order = step.keys().get(key).isDescending()
                        ? Value.compare(second, first)
                        : Value.compare(first, second);
            }
            if (order != 0) {
                return order;
            }
        }
        return Long.compare(left.arrival(), right.arrival());
    }
}
