package io.quorate.core.worker;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue of requests by deadline, with lazy deletion.
 *
 * <p>Most requests complete early and leave an empty slot, which is skipped, or purged once empty slots are the
 * majority. Insertion is cheap because most requests have the same timeout and so arrive in deadline order.
 */
final class Deadlines {
    private static final int MIN_EMPTY_TO_PURGE = 64;

    /** Empty once its request has completed. */
    static final class Slot implements Comparable<Slot> {
        private final long nanos;
        private final long requestId;
        private @Nullable GatewayRequest request;

        private Slot(GatewayRequest request) {
            this.nanos = request.deadlineNanos;
            this.requestId = request.requestId;
            this.request = request;
        }

        @Override
        public int compareTo(Slot other) {
            return nanos == other.nanos ? Long.compare(requestId, other.requestId) : Long.compare(nanos, other.nanos);
        }
    }

    private final PriorityQueue<Slot> slots = new PriorityQueue<>();
    private int empty;

    Slot add(GatewayRequest request) {
        Slot slot = new Slot(request);
        slots.add(slot);
        return slot;
    }

    void remove(@Nullable Slot slot) {
        if (slot == null || slot.request == null) {
            return;
        }
        slot.request = null;
        empty++;
        if (empty > slots.size() / 2 + MIN_EMPTY_TO_PURGE) {
            slots.removeIf(each -> each.request == null);
            empty = 0;
        }
    }

    /** The request with the earliest deadline; null if there is none. */
    @Nullable GatewayRequest first() {
        Slot first = slots.peek();
        while (first != null && first.request == null) {
            slots.remove();
            empty--;
            first = slots.peek();
        }
        return first == null ? null : first.request;
    }
}
