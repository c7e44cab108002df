package io.quorate.core.message;

import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.redis.Reply;
import java.util.List;

/**
 * A message between two nodes. It may be lost, delayed or duplicated. Replies are sent on the connection that the
 * controller or the leader opened.
 */
public sealed interface Message {
    /**
     * Controller → worker: directives for any number of partitions, executed in order.
     *
     * @param round follows all backup rounds that a predecessor of a new leader may have answered
     */
    record Directives(List<Directive> directives, RoundId round) implements Message {

        public Directives {
            directives = List.copyOf(directives);
        }
    }

    /** Worker → controller. */
    record DirectiveReplies(List<DirectiveReply> replies) implements Message {
        public DirectiveReplies {
            replies = List.copyOf(replies);
        }
    }

    /** Controller → worker: a new partition map. A worker uses the map with the highest version. */
    record MapChanged(ClusterMap map) implements Message {}

    /**
     * Controller → worker: the part of a new partition map that differs from any map since a
     * version. A worker with an older map ignores it, and gets the whole map in a heartbeat response.
     *
     * @param changes the new map with only the routes and workers that have changed
     */
    record MapDelta(long sinceVersion, ClusterMap changes) implements Message {}

    /**
     * Worker → controller: a short heartbeat from a worker whose state is unchanged since its last {@link Heartbeat}.
     * The components are as in {@link Heartbeat}, and both share one sequence.
     */
    record IdleHeartbeat(long sequence, long wallMillis, long mapVersion, long quietMillis) implements Message {}

    /**
     * Worker → controller: a short heartbeat from a worker in which only the log has advanced.
     *
     * @param durableSequence the sequence number of its watermark
     */
    record BusyHeartbeat(IdleHeartbeat heartbeat, long durableSequence) implements Message {}

    /**
     * Controller → worker: acknowledges a heartbeat.
     *
     * @param idleAllowed whether the next heartbeat may be a short one; otherwise a full report is due
     */
    record HeartbeatAck(long sequence, boolean idleAllowed) implements Message {}

    /** Controller → worker: the HTTP addresses of all controllers, the sender's first. */
    record Controllers(List<String> addresses) implements Message {}

    /** Leader → follower or learner. */
    record ReplicationRequests(List<Replication.Request> requests) implements Message {}

    /** Follower or learner → leader. */
    record ReplicationReplies(List<Replication.Reply> replies) implements Message {}

    /** Gateway → leader: an anonymous client's request. */
    record Forward(ForwardedRequest request) implements Message {}

    /** Gateway → leader: the request of a user whom the gateway has authenticated. */
    record ForwardAsUser(String user, ForwardedRequest request) implements Message {}

    /** Leader → gateway. */
    record ForwardReply(ForwardedReply reply) implements Message {}

    /** Worker → worker. */
    record Query(long id, PeerQuery query) implements Message {}

    /** The reply to the {@link Query} with that ID. */
    record QueryReply(long id, Reply reply) implements Message {}

    /** Between the active controller and a worker. */
    record Backup(BackupMessage content) implements Message {}
}
