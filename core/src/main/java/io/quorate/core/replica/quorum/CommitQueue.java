package io.quorate.core.replica.quorum;

import io.quorate.core.replica.context.LeaderComponent;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongSupplier;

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

    private final LongSupplier reached;
    private final Queue<Waiting> waiting = new PriorityQueue<>();
    private long lastNumber;

    /** @param reached returns the applied index, or the one that {@link RelaxedReplies} uses in its place */
    public CommitQueue(LongSupplier reached) {
        this.reached = reached;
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
        return index <= reached.getAsLong();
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
