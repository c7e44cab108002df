package io.quorate.core.worker;

import io.quorate.core.cluster.Now;
import io.quorate.core.replica.state.WorkerContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.function.Consumer;

/** The forwarded writes that cannot be retried, and whose deposed leaders may still report their outcomes. */
final class DeposedWrites {

    private static final long TIMEOUT_NANOS = 150 * Now.NANOS_PER_MILLI;

    /** Obsolete once the request has another {@code abandonAtNanos}. */
    private record Wait(GatewayRequest request, long abandonAtNanos) {}

    private final WorkerContext context;
    private final Deque<Wait> waits = new ArrayDeque<>();

    DeposedWrites(WorkerContext context) {
        this.context = context;
    }

    void add(GatewayRequest request) {
        if (request.abandonAtNanos == Long.MAX_VALUE) {
            request.abandonAtNanos = context.nanos() + TIMEOUT_NANOS;
            waits.add(new Wait(request, request.abandonAtNanos));
            context.wakeBy(request.abandonAtNanos);
        }
    }

    void expire(Set<Long> inFlight, Consumer<GatewayRequest> onTimeout) {
        while (!waits.isEmpty()) {
            Wait first = waits.getFirst();
            boolean isCurrent = first.abandonAtNanos() == first.request().abandonAtNanos
                    && inFlight.contains(first.request().requestId);
            if (isCurrent && first.abandonAtNanos() > context.nanos()) {
                context.wakeBy(first.abandonAtNanos());
                return;
            }
            waits.removeFirst();
            if (isCurrent) {
                onTimeout.accept(first.request());
            }
        }
    }
}
