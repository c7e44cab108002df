package io.quorate.simulation.history;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A backtracking search for a linearization of one key's operations.
 *
 * <p>It repeatedly places an operation that starts before any other pending operation ends, and backtracks if none
 * fits. Writes with an unknown outcome are tried last and only if they change the state. They never have to be placed,
 * because an unplaced one can still take effect later.
 *
 * <p>A read or a failed conditional write is placed immediately if it fits and leaves the state unchanged. Any
 * linearization that has it later stays valid if it is moved here: no pending operation must precede it, and it neither
 * changes the state nor reveals a revision. The search therefore never backtracks over this choice.
 */
final class KeySearch {
    enum End {
        FOUND,
        NONE,
        ABORTED
    }

    /**
     * The set of placed operations and the resulting state, which together determine the rest of the search.
     *
     * @param completedBefore all completed operations below this index are placed
     * @param completed further placed operations, relative to that index
     */
    private record Configuration(int completedBefore, BitSet completed, BitSet optional, KeyState state) {}

    private enum Kind {
        COMPLETED,
        OPTIONAL,
        OBSERVER
    }

    private record Placed(KeyState before, int operation, Kind kind) {}

    private final KeyHistory history;
    private final long maxSteps;
    private final PendingOperations open;
    private final int[] previousEquivalent;
    private final int[] olderOfCompleted;
    private final int[] olderOfOptional;
    private final BitSet placedCompleted = new BitSet();
    private final BitSet placedOptional = new BitSet();
    private final Set<Configuration> seen = new HashSet<>();
    private final Deque<Placed> order = new ArrayDeque<>();
    private KeyState state = KeyState.ABSENT;
    private int cursor;
    private int nextOptional;
    private long steps;
    private int maxCompleted = -1;
    private List<Operation> longestPrefix = List.of();
    private List<Operation> stuck = List.of();
    private KeyState reached = KeyState.ABSENT;

    KeySearch(KeyHistory history, long maxSteps) {
        this.history = history;
        this.maxSteps = maxSteps;
        this.open = new PendingOperations(history.completed);
        this.previousEquivalent = history.previousEquivalent();
        this.olderOfCompleted = history.older(history.completed);
        this.olderOfOptional = history.older(history.optional);
    }

    End run() {
        observe();
        while (!open.isEmpty()) {
            if (steps >= maxSteps) {
                return End.ABORTED;
            }
            if (!placeCompleted() && !placeOptional()) {
                recordLongestPrefix();
                if (!backtrack()) {
                    return End.NONE;
                }
            }
        }
        return End.FOUND;
    }

    /** Returns the number of placements tried. */
    long steps() {
        return steps;
    }

    /** Returns the placed operations. After a successful search, this is the linearization. */
    List<Operation> order() {
        return order.stream()
                .map(placed ->
                        (placed.kind() == Kind.OPTIONAL ? history.optional : history.completed).get(placed.operation()))
                .toList();
    }

    /** Returns the longest valid prefix found. */
    List<Operation> longestPrefix() {
        return longestPrefix;
    }

    /** Returns the state of the key after the longest prefix. */
    KeyState reached() {
        return reached;
    }

    /** Returns the candidates to follow the longest prefix, and the writes that must precede them. */
    List<Operation> stuck() {
        return stuck;
    }

    private boolean placeCompleted() {
        for (; !open.isEnd(cursor); cursor = open.next(cursor)) {
            int operation = open.operation(cursor);
            steps++;
            if (!isPlaced(olderOfCompleted[operation])) {
                continue;
            }
            Optional<KeyState> next = state.after(history.step(history.completed.get(operation)));
            if (next.isPresent() && isNew(placedCompleted, operation, next.get())) {
                open.lift(operation);
                advance(new Placed(state, operation, Kind.COMPLETED), next.get());
                return true;
            }
        }
        return false;
    }

    private boolean placeOptional() {
        long firstEnd = open.nanos(cursor);
        for (; nextOptional < previousEquivalent.length; nextOptional++) {
            Operation write = history.optional.get(nextOptional);
            if (write.startNanos() > firstEnd) {
                return false;
            }
            boolean eligible = isPlaced(olderOfOptional[nextOptional])
                    && (previousEquivalent[nextOptional] < 0 || placedOptional.get(previousEquivalent[nextOptional]));
            if (!eligible || placedOptional.get(nextOptional)) {
                continue;
            }
            steps++;
            Optional<KeyState> next = state.after(history.step(write)).filter(after -> !after.equals(state));
            if (next.isPresent() && isNew(placedOptional, nextOptional, next.get())) {
                advance(new Placed(state, nextOptional, Kind.OPTIONAL), next.get());
                return true;
            }
        }
        return false;
    }

    /** Whether the write with the next lower revision, if any, is placed. It could not be placed later. */
    private boolean isPlaced(int older) {
        return older < 0 || placedCompleted.get(older);
    }

    /** Marks the operation as placed, unless this configuration was already visited. */
    private boolean isNew(BitSet placed, int operation, KeyState next) {
        placed.set(operation);
        int before = placedCompleted.nextClearBit(0);
        BitSet beyond = placedCompleted.get(before, Math.max(before, placedCompleted.length()));
        if (seen.add(new Configuration(before, beyond, (BitSet) placedOptional.clone(), next))) {
            return true;
        }
        placed.clear(operation);
        return false;
    }

    private void advance(Placed placed, KeyState next) {
        order.addLast(placed);
        state = next;
        observe();
        nextOptional = 0;
    }

    /** Places every operation that only observes the current state. */
    private void observe() {
        for (cursor = open.first(); !open.isEmpty() && !open.isEnd(cursor); cursor = open.next(cursor)) {
            int operation = open.operation(cursor);
            Step step = history.step(history.completed.get(operation));
            steps++;
            if (step.isObserver() && state.after(step).filter(state::equals).isPresent()) {
                placedCompleted.set(operation);
                open.lift(operation);
                order.addLast(new Placed(state, operation, Kind.OBSERVER));
            }
        }
        cursor = open.first();
    }

    /** Undoes the last choice and the placements that followed from it. Returns false if there is none. */
    private boolean backtrack() {
        while (!order.isEmpty()) {
            Placed last = order.removeLast();
            state = last.before();
            if (last.kind() == Kind.OPTIONAL) {
                placedOptional.clear(last.operation());
                cursor = open.firstEnd();
                nextOptional = last.operation() + 1;
                return true;
            }
            placedCompleted.clear(last.operation());
            open.unlift(last.operation());
            if (last.kind() == Kind.COMPLETED) {
                cursor = open.next(open.startOf(last.operation()));
                nextOptional = 0;
                return true;
            }
        }
        return false;
    }

    private void recordLongestPrefix() {
        int count = placedCompleted.cardinality();
        if (count <= maxCompleted) {
            return;
        }
        maxCompleted = count;
        reached = state;
        longestPrefix = order();
        Set<Operation> candidates = new LinkedHashSet<>();
        for (int at = open.first(); !open.isEnd(at); at = open.next(at)) {
            int older = olderOfCompleted[open.operation(at)];
            if (!isPlaced(older)) {
                candidates.add(history.completed.get(older));
            }
            candidates.add(history.completed.get(open.operation(at)));
        }
        stuck = List.copyOf(candidates);
    }
}
