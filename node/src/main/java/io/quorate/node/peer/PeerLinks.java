package io.quorate.node.peer;

import io.quorate.api.Bytes;
import io.quorate.core.worker.health.PeerProbes.Segments;
import io.quorate.platform.net.HostPort;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;

/**
 * A node's connections to its peers.
 *
 * <p>Confined to the event loop that opened it; calls from other threads throw {@link IllegalStateException}. No method
 * blocks. Messages sent in one event loop iteration are written together. Messages may be lost with their connection,
 * but within a connection they are never lost, altered or reordered.
 */
public interface PeerLinks {
    /**
     * Sets the peers to connect to, by node ID: connects to new peers, reconnects to changed addresses and closes links
     * to omitted peers. This node's own ID is ignored.
     */
    void addresses(Map<String, HostPort> addresses);

    /**
     * Sends a payload on the outgoing connection to the peer, or queues it while that is down.
     *
     * @param payload at most {@link PeerLimits#MAX_FRAME_BYTES}; not copied, and may be shared between peers
     * @return false if it was dropped because the peer has no address or its queue is full
     * @throws IllegalArgumentException if the payload is too large
     */
    boolean request(String peerId, Bytes payload);

    /**
     * Sends a payload on the latest incoming connection from the peer.
     *
     * @param payload at most {@link PeerLimits#MAX_FRAME_BYTES}; not copied
     * @return false if it was dropped because there is no such connection or its queue is full
     * @throws IllegalArgumentException if the payload is too large
     */
    boolean reply(String peerId, Bytes payload);

    /** Whether the connection for {@link #request} is up and has a short queue. */
    boolean writable(String peerId);

    /** Whether the connection for {@link #reply} is up and has a short queue. */
    boolean replyWritable(String peerId);

    /** Returns the totals of the connection for {@link #request}, if the system counts them. */
    default Segments segments(String peerId) {
        return Segments.UNKNOWN;
    }

    /** The bound listen address, or empty if this node does not listen. */
    Optional<HostPort> listeningAt();

    /**
     * Stops listening, briefly drains the queues and closes all connections. No events follow. Idempotent.
     *
     * @return a future that completes on the event loop once the port is free; it never fails
     */
    Future<Void> close();
}
