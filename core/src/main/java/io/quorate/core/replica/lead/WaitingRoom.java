package io.quorate.core.replica.lead;

import io.quorate.api.Problem;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.replica.state.Answers;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Requests that arrived before the leader's barrier was committed. None of them is in a log. */
final class WaitingRoom {
    /** Takes the requests once the leader serves. */
    interface Taker {
        void take(Origin origin, ClientRequest request, long deadlineNanos);
    }

    private record Waiting(Origin origin, ClientRequest request, long deadlineNanos) {}

    private final Replica replica;
    private final WorkerContext context;
    private Deque<Waiting> waiting = new ArrayDeque<>();

    WaitingRoom(Replica replica, WorkerContext context) {
        this.replica = replica;
        this.context = context;
    }

    void enter(Origin origin, ClientRequest request, long deadlineNanos) {
        if (waiting.size() >= context.settings.maxWaiting()) {
            String detail = "too many requests wait for partition " + replica.partition;
            replica.answers().answer(origin, request.refused(Problem.OVERLOADED, detail));
        } else {
            waiting.addLast(new Waiting(origin, request, deadlineNanos));
            context.wakeBy(deadlineNanos);
        }
    }

    void open(Taker leader) {
        Deque<Waiting> admitted = waiting;
        waiting = new ArrayDeque<>();
        admitted.forEach(each -> leader.take(each.origin(), each.request(), each.deadlineNanos()));
    }

    void tick() {
        if (!waiting.isEmpty()) {
            refuseLate();
        }
    }

    private void refuseLate() {
        List<Waiting> late = new ArrayList<>();
        waiting.removeIf(request -> {
            boolean isLate = request.deadlineNanos() <= context.nanos();
            if (isLate) {
                late.add(request);
            }
            return isLate;
        });
        String detail = "the new leader of partition " + replica.partition + " could not reach its quorum in time"
                + Answers.SEE_STATUS;
        late.forEach(each ->
                replica.answers().answer(each.origin(), each.request().refused(Problem.NO_QUORUM, detail)));
        waiting.forEach(request -> context.wakeBy(request.deadlineNanos()));
    }

    void close() {
        waiting.forEach(request -> replica.answers().notLeader(request.origin(), replica.term()));
        waiting.clear();
    }
}
