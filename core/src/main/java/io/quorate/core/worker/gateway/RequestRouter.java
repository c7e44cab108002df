package io.quorate.core.worker.gateway;

import io.quorate.api.Consistency;
import io.quorate.api.ReadRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.lead.Leader;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.response.Responder;
import java.util.Optional;

/** Passes forwarded requests to this worker's leaders, and routes responses back to their origins. */
public final class RequestRouter implements Responder {
    private final WorkerContext context;
    private final Replicas replicas;
    private final Gateway gateway;
    private final LocalReads localReads;
    private long count;

    public RequestRouter(WorkerContext context, Replicas replicas, Gateway gateway, LocalReads localReads) {
        this.localReads = localReads;
        this.context = context;
        this.replicas = replicas;
        this.gateway = gateway;
    }

    /** The number of forwarded requests received. */
    public long count() {
        return count;
    }

    /** Handles a request forwarded to the presumed leader, or a local read from a worker in the same region. */
    public void forwarded(String from, String user, ForwardedRequest request) {
        count++;
        Origin origin = new Origin.Remote(from, request.requestId(), user);
        if (request.request() instanceof ClientRequest.Read(ReadRequest read)
                && read.consistency() == Consistency.LOCAL) {
            localReads.read(
                    read, true, outcome -> respond(origin, new ClientReply.Read(outcome)), () -> notLeader(origin, 0));
            return;
        }
        Optional<ReplicaRoles> replica = replicas.find(request.partition());
        Optional<Leader> leader = replica.flatMap(ReplicaRoles::leader);
        if (leader.isEmpty()) {
            notLeader(origin, replica.map(held -> held.replica.term()).orElse(0L));
            return;
        }
        long deadline = context.nanos() + request.remainingMillis() * Now.NANOS_PER_MILLI;
        leader.get().handleRequest(origin, request.request(), deadline);
    }

    @Override
    public void respond(Origin origin, ClientReply response) {
        switch (origin) {
            case Origin.Local(long requestId, String _) -> gateway.handleReply(requestId, response);
            case Origin.Remote(String worker, long requestId, String _) ->
                context.emit(new Effect.SendForwardReply(worker, new ForwardedReply.Replied(requestId, response)));
        }
    }

    @Override
    public void busy(Origin origin, boolean isRunning) {
        switch (origin) {
            case Origin.Local(long requestId, String _) -> gateway.retries.busy(requestId, isRunning);
            case Origin.Remote(String worker, long requestId, String _) ->
                context.emit(new Effect.SendForwardReply(worker, new ForwardedReply.Busy(requestId, isRunning)));
        }
    }

    @Override
    public void notLeader(Origin origin, long term) {
        switch (origin) {
            case Origin.Local(long requestId, String _) -> gateway.retries.requeue(requestId);
            case Origin.Remote(String worker, long requestId, String _) ->
                context.emit(new Effect.SendForwardReply(worker, new ForwardedReply.NotLeader(requestId, term)));
        }
    }
}
