package io.quorate.core.replica.response;

import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Requests that wait at a leader, in arrival order, until a growing value such as the applied index reaches their
 * thresholds. None of them is in a log.
 */
public final class RequestQueue implements LeaderComponent {
    private record Waiting(
            Origin origin,
            long threshold,
            long queuedNanos,
            long deadlineNanos,
            Runnable resume,
            Consumer<String> reject) {}

    private final WorkerContext context;
    private final Responder responder;
    private final long term;
    private final String timeoutDetail;
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    /** @param timeoutDetail the reason with which an overdue request is rejected */
    public RequestQueue(WorkerContext context, Responder responder, long term, String timeoutDetail) {
        this.context = context;
        this.responder = responder;
        this.term = term;
        this.timeoutDetail = timeoutDetail;
    }

    /** The caller must request a tick. */
    public void add(Origin origin, long threshold, long deadlineNanos, Runnable resume, Consumer<String> reject) {
        waiting.addLast(new Waiting(origin, threshold, context.nanos(), deadlineNanos, resume, reject));
    }

    public int size() {
        return waiting.size();
    }

    /** Returns when the oldest request was queued; {@link Long#MAX_VALUE} if there is none. */
    public long waitingSinceNanos() {
        return waiting.isEmpty() ? Long.MAX_VALUE : waiting.getFirst().queuedNanos();
    }

    /** Whether the newest request waits for a higher value. */
    public boolean needsMoreThan(long value) {
        return !waiting.isEmpty() && value < waiting.getLast().threshold();
    }

    public void resumeUpTo(long value) {
        while (!waiting.isEmpty() && waiting.getFirst().threshold() <= value) {
            waiting.removeFirst().resume().run();
        }
    }

    public void rejectOverdue() {
        Predicate<Waiting> isLate = each -> each.deadlineNanos() <= context.nanos();
        List<Waiting> late = waiting.stream().filter(isLate).toList();
        waiting.removeIf(isLate);
        late.forEach(each -> each.reject().accept(timeoutDetail));
    }

    @Override
    public void tick() {
        if (!waiting.isEmpty()) {
            rejectOverdue();
            waiting.forEach(each -> context.wakeBy(each.deadlineNanos()));
        }
    }

    @Override
    public void stepDown() {
        waiting.forEach(each -> responder.notLeader(each.origin(), term));
        waiting.clear();
    }
}
