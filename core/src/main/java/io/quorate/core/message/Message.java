package io.quorate.core.message;

import io.quorate.core.cluster.ClusterMap;
import java.util.List;

/** A message on a link between two processes. It may be lost, delayed or repeated. */
public sealed interface Message {
    /** Controller → worker: orders for many partitions, carried out in this order. */
    record Directives(List<Directive> directives) implements Message {
        public Directives {
            directives = List.copyOf(directives);
        }
    }

    /** Worker → controller, on the link that the controller dialled: the answers to orders. */
    record DirectiveReplies(List<DirectiveReply> replies) implements Message {
        public DirectiveReplies {
            replies = List.copyOf(replies);
        }
    }

    /** Controller → worker: the map changed. A worker keeps the map with the greatest version. */
    record MapChanged(ClusterMap map) implements Message {}

    /**
     * Worker → controller, on the link that the controller dialled: the heartbeat of a worker without news. Everything
     * else is as in its last {@link Heartbeat}.
     *
     * @param sequence continues the count of the other heartbeats
     * @param wallMillis the worker's wall clock
     * @param mapVersion the version of the worker's map
     * @param quietMillis as in {@link Heartbeat}
     */
    record IdleHeartbeat(long sequence, long wallMillis, long mapVersion, long quietMillis) implements Message {}

    /**
     * Controller → worker: a heartbeat was heard.
     *
     * @param sequence of that heartbeat
     * @param idleAllowed whether {@link IdleHeartbeat} will do next time; otherwise the worker has to report everything
     */
    record HeartbeatAck(long sequence, boolean idleAllowed) implements Message {}

    /**
     * Controller → worker: where the controllers are reached.
     *
     * @param addresses their HTTP addresses, the sender's first
     */
    record Controllers(List<String> addresses) implements Message {
        public Controllers {
            addresses = List.copyOf(addresses);
        }
    }

    /** Leader → follower or learner: requests of {@link Replication}. */
    record ReplicationRequests(List<Replication.Request> requests) implements Message {
        public ReplicationRequests {
            requests = List.copyOf(requests);
        }
    }

    /** Follower or learner → leader, on the link that the leader dialled: the replies. */
    record ReplicationReplies(List<Replication.Reply> replies) implements Message {
        public ReplicationReplies {
            replies = List.copyOf(replies);
        }
    }

    /** Worker → leader: a client's request that another worker took. */
    record Forward(ForwardedRequest request) implements Message {}

    /** The same for a user who has signed in at the worker that forwards it. */
    record ForwardAsUser(String user, ForwardedRequest request) implements Message {}

    /** Leader → the worker that forwarded the request: the reply. */
    record ForwardReply(ForwardedReply reply) implements Message {}

    /** Between the active controller and a worker, on the link that the controller dialled. */
    record Backup(BackupMessage content) implements Message {}
}
