package io.quorate.core.replica.lead.read;

import io.quorate.api.Consistency;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.response.Origin;

/** A read, a scan or a count at a leader, from its arrival until its response. */
final class PendingRead<R extends ClientRequest> {
    final Origin origin;
    final R request;
    final long deadlineNanos;
    private final LeaderContext leader;
    private final long arrivedNanos;
    private final Runnable onEnd;

    /** @param onEnd runs before the request is answered or returned */
    PendingRead(LeaderContext leader, Origin origin, R request, long deadlineNanos, Runnable onEnd) {
        this.leader = leader;
        this.origin = origin;
        this.request = request;
        this.arrivedNanos = leader.worker().nanos();
        this.deadlineNanos = deadlineNanos;
        this.onEnd = onEnd;
    }

    /** Runs the action once the lease shows that no other leader existed when the request arrived. */
    void confirm(Runnable respond) {
        leader.lease().confirm(origin, arrivedNanos, deadlineNanos, respond, this::timedOut);
    }

    /** Describes a response from the state at this position. */
    ReadOutcome.Served served(LogPosition applied) {
        String worker = leader.worker().self.worker();
        return new ReadOutcome.Served(worker, "leader", Consistency.LINEARIZABLE, applied.revision());
    }

    void respond(ClientReply reply) {
        onEnd.run();
        leader.replica().responder.respond(origin, reply);
    }

    void reject(Problem problem, String detail) {
        respond(request.rejected(problem, detail));
    }

    void timedOut(String detail) {
        reject(Problem.NO_QUORUM, detail);
    }

    void notLeader() {
        onEnd.run();
        leader.replica().notLeader(origin);
    }
}
