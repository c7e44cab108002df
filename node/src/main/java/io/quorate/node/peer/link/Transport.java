package io.quorate.node.peer.link;

import io.quorate.core.worker.health.PeerProbes.Segments;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.frame.Frame;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Carries the frames of one connection, in order and without gaps while it is open. Confined to one event loop. */
interface Transport {
    /** Receives transport events on the event loop. */
    interface Receiver {
        /** Called for any incoming data, even a partial frame. */
        void bytesReceived();

        void arrived(Frame frame);

        /** The peer closed the connection, or it failed. */
        void lost(String reason);
    }

    /** Starts receiving. Called once, in the event loop iteration in which the transport opened. */
    void start(Receiver receiver);

    /** Lifts the size limit of the handshake. */
    default void handshakeDone() {}

    /** Writes the frames together; the future completes when the transport can accept more. */
    Future<Void> write(List<Frame> frames);

    /** Closes immediately, dropping unsent data. */
    void close();

    /** Authenticates the identity that the initiator claims; returns the reason for rejection, if any. */
    Optional<String> verifyIdentity(PeerIdentity claimed);

    /** Describes the remote end for log lines. */
    String remote();

    default Segments segments() {
        return Segments.UNKNOWN;
    }

    /** Returns the total bytes that have been delivered, if the network is holding back further ones. */
    default OptionalLong deliveredIfBacklogged() {
        return OptionalLong.empty();
    }
}
