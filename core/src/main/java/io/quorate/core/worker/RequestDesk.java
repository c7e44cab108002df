package io.quorate.core.worker;

import io.quorate.api.Consistency;
import io.quorate.api.ReadRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientAnswer;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.lead.Leader;
import io.quorate.core.replica.state.Answers;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.WorkerContext;
import java.util.Optional;

/** Brings clients' requests to the leaders on this worker, and the answers back to where the requests came from. */
final class RequestDesk implements Answers {
    private final WorkerContext context;
    private final Replicas replicas;
    private final Gateway gateway;
    private final OwnReads ownReads;

    RequestDesk(WorkerContext context, Replicas replicas, Gateway gateway, OwnReads ownReads) {
        this.ownReads = ownReads;
        this.context = context;
        this.replicas = replicas;
        this.gateway = gateway;
    }

    /** Takes a request from another worker, which believes that the leader is here, or asks its neighbour. */
    void forwarded(String from, String user, ForwardedRequest request) {
        context.noteRequest();
        Origin origin = new Origin.Remote(from, request.ticket(), user);
        if (request.request() instanceof ClientRequest.Read(ReadRequest read)
                && read.consistency() == Consistency.LOCAL) {
            ownReads.read(read, outcome -> answer(origin, new ClientAnswer.Read(outcome)), () -> notLeader(origin, 0));
            return;
        }
        Optional<ReplicaRoles> replica = replicas.find(request.partition());
        Optional<Leader> leader = replica.flatMap(ReplicaRoles::leader);
        if (leader.isEmpty()) {
            notLeader(origin, replica.map(held -> held.replica().term()).orElse(0L));
            return;
        }
        long deadline = context.nanos() + request.remainingMillis() * Now.NANOS_PER_MILLI;
        leader.get().take(origin, request.request(), deadline);
    }

    @Override
    public void answer(Origin origin, ClientAnswer answer) {
        switch (origin) {
            case Origin.Local(long ticket, String _) -> gateway.answered(ticket, answer);
            case Origin.Remote(String worker, long ticket, String _) ->
                context.emit(new Effect.SendForwardReply(worker, new ForwardedReply.Answered(ticket, answer)));
        }
    }

    @Override
    public void notLeader(Origin origin, long term) {
        switch (origin) {
            case Origin.Local(long ticket, String _) -> gateway.bounced(ticket);
            case Origin.Remote(String worker, long ticket, String _) ->
                context.emit(new Effect.SendForwardReply(worker, new ForwardedReply.NotLeader(ticket, term)));
        }
    }
}
