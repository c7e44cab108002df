package io.quorate.core.replica.lead;

import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.Replica;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Responses that depend on the leader's state but log nothing, such as a failed condition. Each waits until the entries
 * that it depends on are applied and, like a read, until the lease proves that no other leader existed.
 */
final class PendingRejections {
    private record Rejection(Origin origin, Outcome outcome, long afterIndex, long foundNanos, long deadlineNanos) {}

    /** Marks an outcome that needs no lease. */
    private static final long FINAL = Long.MIN_VALUE;

    private final Replica replica;
    private final Lease lease;
    private final WriteResponder responder;
    private final Deque<Rejection> waiting = new ArrayDeque<>();

    PendingRejections(Replica replica, Lease lease, WriteResponder responder) {
        this.replica = replica;
        this.lease = lease;
        this.responder = responder;
    }

    /** Queues an outcome that was evaluated at {@code foundNanos} on the state after {@code afterIndex}. */
    void add(WriteAttempt attempt, Outcome outcome, long afterIndex, long foundNanos) {
        waiting.addLast(new Rejection(attempt.origin, outcome, afterIndex, foundNanos, attempt.deadlineNanos));
    }

    /** Queues a logged outcome, which is final under any leader once {@code afterIndex} is applied. */
    void addFinal(WriteAttempt attempt, Outcome outcome, long afterIndex) {
        add(attempt, outcome, afterIndex, FINAL);
    }

    void respondToCommitted() {
        long applied = replica.table().applied().index();
        while (!waiting.isEmpty() && waiting.getFirst().afterIndex() <= applied) {
            Rejection rejection = waiting.removeFirst();
            if (rejection.foundNanos() == FINAL) {
                responder.respond(rejection.origin(), rejection.outcome());
            } else {
                confirm(rejection);
            }
        }
    }

    private void confirm(Rejection rejection) {
        lease.confirm(new Lease.PendingResponse(
                rejection.origin(),
                rejection.foundNanos(),
                rejection.deadlineNanos(),
                () -> responder.respond(rejection.origin(), rejection.outcome()),
                detail -> responder.respond(rejection.origin(), new Outcome.NotApplied(Problem.NO_QUORUM, detail))));
    }

    void stepDown() {
        waiting.forEach(rejection -> replica.responder().notLeader(rejection.origin(), replica.term()));
        waiting.clear();
    }
}
