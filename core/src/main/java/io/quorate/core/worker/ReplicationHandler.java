package io.quorate.core.worker;

import io.quorate.core.message.Replication;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.lead.Leader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Dispatches replication messages to their replicas.
 *
 * <p>The worker replies to no leader until a controller has registered this incarnation: a stale disk may be missing
 * terms and entries that it acknowledged. The last append per leader and partition is deferred, without its entries,
 * and handled after registration, so that the leader need not wait for its resend timeout.
 */
final class ReplicationHandler {
    private final WorkerContext context;
    private final Replicas replicas;
    private final Map<Sender, Replication.Append> deferred = new LinkedHashMap<>();

    private record Sender(String worker, int partition) {}

    ReplicationHandler(WorkerContext context, Replicas replicas) {
        this.context = context;
        this.replicas = replicas;
    }

    void registered() {
        List<Map.Entry<Sender, Replication.Append>> waiting = List.copyOf(deferred.entrySet());
        deferred.clear();
        waiting.forEach(each -> handle(each.getKey().worker(), each.getValue()));
    }

    private void defer(String from, Replication.Request request) {
        if (request instanceof Replication.Append append
                && replicas.find(append.partition()).isPresent()) {
            deferred.put(
                    new Sender(from, append.partition()),
                    new Replication.Append(
                            append.partition(),
                            append.term(),
                            append.leader(),
                            append.previous(),
                            append.commitIndex(),
                            List.of(),
                            append.logTimeMillis()));
        }
    }

    void request(String from, Replication.Request request) {
        if (request instanceof Replication.Append append) {
            // Sampled on arrival, even before registration, because a deferred sample would be stale.
            replicas.find(append.partition())
                    .ifPresent(held -> held.replica.clock.observe(append.term(), append.logTimeMillis()));
        }
        if (context.isRegistered()) {
            handle(from, request);
        } else {
            defer(from, request);
        }
    }

    private void handle(String from, Replication.Request request) {
        Optional<ReplicaRoles> held = replicas.find(request.partition());
        if (held.isEmpty()) {
            context.emit(new Effect.SendReply(
                    from, new Replication.NoReplica(request.partition(), request.term(), context.self)));
            return;
        }
        ReplicaRoles replica = held.get();
        boolean isToLeader =
                request instanceof Replication.ChecksumRequest || request instanceof Replication.RepairRequest;
        if (!isToLeader && !replica.admits(from, request)) {
            return;
        }
        switch (request) {
            case Replication.Append append -> replica.follower.append(append);
            case Replication.Trace trace -> replica.follower.traces.start(trace);
            case Replication.LeaseRequest lease -> replica.follower.grant(lease);
            case Replication.SnapshotChunk chunk -> replica.receiver.chunk(chunk);
            case Replication.ChecksumRequest wanted ->
                leading(replica, wanted).ifPresent(leader -> {
                    replica.consistencyCheck.requestedBy(from, wanted.comparison());
                    leader.checksum(wanted.comparison());
                });
            case Replication.RepairRequest wanted ->
                leading(replica, wanted).ifPresent(leader -> leader.quorum.repair(from));
        }
    }

    private static Optional<Leader> leading(ReplicaRoles replica, Replication.Request request) {
        return replica.leader().filter(leader -> leader.quorum.term.number == request.term() && leader.isEstablished());
    }

    void reply(Replication.Reply reply) {
        Optional<ReplicaRoles> replica = replicas.find(reply.partition());
        if (reply instanceof Replication.ChecksumReply digest) {
            replica.ifPresent(held -> held.consistencyCheck.leaderReplied(digest));
        } else {
            replica.flatMap(ReplicaRoles::leader).ifPresent(leader -> leader.quorum.handleReply(reply));
        }
    }
}
