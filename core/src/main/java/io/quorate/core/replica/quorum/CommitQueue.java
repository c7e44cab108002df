package io.quorate.core.replica.quorum;

import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.state.Replica;
import java.util.PriorityQueue;
import java.util.Queue;

/** Holds what must wait until an entry is committed and applied, and releases it in the order of the log. */
public final class CommitQueue implements LeaderComponent {
    /** Exactly one of its methods is called. */
    public interface Listener {
        void applied();

        /** The term has ended first. A later leader may still commit the entry. */
        default void deposed() {}
    }

    private record Waiting(long index, long number, Listener listener) implements Comparable<Waiting> {
        @Override
        public int compareTo(Waiting other) {
            return index != other.index ? Long.compare(index, other.index) : Long.compare(number, other.number);
        }
    }

    private final Replica replica;
    private final Queue<Waiting> waiting = new PriorityQueue<>();
    private long lastNumber;

    public CommitQueue(Replica replica) {
        this.replica = replica;
    }

    /** Calls the listener at once if the entry has been applied. */
    public void await(long index, Listener listener) {
        if (isApplied(index)) {
            listener.applied();
        } else {
            waiting.add(new Waiting(index, ++lastNumber, listener));
        }
    }

    private boolean isApplied(long index) {
        return index <= replica.table.applied().index();
    }

    public int size() {
        return waiting.size();
    }

    /** Call it after entries were applied. */
    public void advanced() {
        while (!waiting.isEmpty() && isApplied(waiting.element().index())) {
            waiting.remove().listener().applied();
        }
    }

    @Override
    public void stepDown() {
        while (!waiting.isEmpty()) {
            waiting.remove().listener().deposed();
        }
    }
}
