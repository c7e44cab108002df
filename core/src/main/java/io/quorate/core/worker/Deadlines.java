package io.quorate.core.worker;

import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Requests in the order of their deadlines.
 *
 * <p>Most are answered long before, and leave an empty place. Such places are skipped, or all removed together once
 * they outnumber the others. So a request costs only a few steps, as most have the same time limit and come in order.
 */
final class Deadlines {
    /** Up to this many empty places are always left where they are. */
    private static final int MIN_EMPTY_TO_PURGE = 1_024;

    /** A place in the order; empty once its request is answered. */
    static final class Slot {
        private final long nanos;
        private final long requestId;
        private @Nullable GatewayRequest request;

        private Slot(GatewayRequest request) {
            this.nanos = request.deadlineNanos;
            this.requestId = request.requestId;
            this.request = request;
        }
    }

    private final PriorityQueue<Slot> slots = new PriorityQueue<>(
            Comparator.<Slot>comparingLong(slot -> slot.nanos).thenComparingLong(slot -> slot.requestId));
    private int empty;

    Slot add(GatewayRequest request) {
        Slot slot = new Slot(request);
        slots.add(slot);
        return slot;
    }

    /** Empties the place of a request that was answered. */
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
    @Nullable
    GatewayRequest first() {
        Slot first = slots.peek();
        while (first != null && first.request == null) {
            slots.remove();
            empty--;
            first = slots.peek();
        }
        return first == null ? null : first.request;
    }
}
