package io.quorate.core.replica.quorum;

import io.quorate.api.Problem;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.response.Responder;
import io.quorate.core.replica.state.Replica;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Requests that arrived before the leader's barrier was committed. None of them is in a log. */
public final class BarrierQueue implements LeaderComponent {
    /** Receives the requests once the leader is established. */
    public interface RequestHandler {
        void handle(Origin origin, ClientRequest request, long deadlineNanos);
    }

    private record Waiting(Origin origin, ClientRequest request, long deadlineNanos) {}

    private final Replica replica;
    private final WorkerContext context;
    private Deque<Waiting> waiting = new ArrayDeque<>();

    public BarrierQueue(Replica replica, WorkerContext context) {
        this.replica = replica;
        this.context = context;
    }

    public void add(Origin origin, ClientRequest request, long deadlineNanos) {
        if (waiting.size() >= context.settings.maxWaiting()) {
            String detail = "too many requests are queued in partition " + replica.partition;
            replica.responder().respond(origin, request.rejected(Problem.OVERLOADED, detail));
        } else {
            waiting.addLast(new Waiting(origin, request, deadlineNanos));
            context.wakeBy(deadlineNanos);
        }
    }

    public void release(RequestHandler leader) {
        Deque<Waiting> admitted = waiting;
        waiting = new ArrayDeque<>();
        admitted.forEach(each -> leader.handle(each.origin(), each.request(), each.deadlineNanos()));
    }

    @Override
    public void tick() {
        if (!waiting.isEmpty()) {
            rejectOverdue();
        }
    }

    private void rejectOverdue() {
        List<Waiting> late = new ArrayList<>();
        waiting.removeIf(request -> {
            boolean isLate = request.deadlineNanos() <= context.nanos();
            if (isLate) {
                late.add(request);
            }
            return isLate;
        });
        String detail = "the new leader of partition " + replica.partition + " could not reach its quorum in time"
                + Responder.SEE_STATUS;
        late.forEach(each ->
                replica.responder().respond(each.origin(), each.request().rejected(Problem.NO_QUORUM, detail)));
        waiting.forEach(request -> context.wakeBy(request.deadlineNanos()));
    }

    @Override
    public void stepDown() {
        waiting.forEach(request -> replica.notLeader(request.origin()));
        waiting.clear();
    }
}
