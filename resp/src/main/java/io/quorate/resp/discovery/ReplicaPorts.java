package io.quorate.resp.discovery;

import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.redis.Reply;
import io.quorate.resp.peers.PeerQueries;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The ports at which the workers appear as replicas. A worker may bind any free port, so the map does not have them, and
 * the workers ask each other. Confined to the event loop.
 */
final class ReplicaPorts {
    private final PeerQueries peers;
    private final ProcessId self;

    /** 0 for a worker without such a port. */
    private final Map<ProcessId, Integer> ports = new HashMap<>();

    /** The workers that have answered since they last connected. */
    private final Set<ProcessId> current = new HashSet<>();

    private boolean isAsking;

    ReplicaPorts(PeerQueries peers) {
        this.peers = peers;
        this.self = LoopId.processOf(peers.self);
        peers.onMissed(worker -> current.remove(LoopId.processOf(worker)));
    }

    /** Sets this worker's port, at its first loop. */
    void bound(int port) {
        ports.put(self, port);
        current.add(self);
        peers.serve(PeerQuery.Kind.REPLICA_PORT, (_, _) -> new Reply.Int(port));
    }

    /** Returns the worker's replica port if it has one, and otherwise the given Redis port. */
    Node asReplica(Node node) {
        int port = ports.getOrDefault(node.process(), 0);
        return port == 0 ? node : new Node(node.process(), node.id(), node.host(), port);
    }

    void tick(Collection<ProcessId> workers) {
        ports.keySet().removeIf(worker -> !worker.equals(self) && !workers.contains(worker));
        current.retainAll(ports.keySet());
        if (isAsking
                || workers.stream().allMatch(worker -> current.contains(worker) || !peers.isConnected(worker.id()))) {
            return;
        }
        isAsking = true;
        peers.queryConnected(new PeerQuery(PeerQuery.Kind.REPLICA_PORT, List.of()), replies -> {
            isAsking = false;
            replies.forEach((worker, reply) -> {
                if (reply instanceof Reply.Int(long port)) {
                    ports.put(LoopId.processOf(worker), (int) port);
                    current.add(LoopId.processOf(worker));
                }
            });
        });
    }
}
