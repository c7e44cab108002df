package io.quorate.server.peer;

import io.quorate.server.peer.frame.Frame;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * What carries the frames of one connection to its other end, in order and without gaps while it is open. Belongs to
 * one event loop.
 */
interface Transport {
    /** The side that uses a transport, told on the event loop. */
    interface Receiver {
        /** Something arrived, if only a part of a frame. */
        void bytesReceived();

        /** A frame arrived. */
        void arrived(Frame frame);

        /** The other end closed, or a fault ended it. */
        void lost(String reason);
    }

    /** Begins to receive; called once, in the turn of the event loop in which the transport opened. */
    void start(Receiver receiver);

    /** The handshake is over: frames are of this protocol version from now on. */
    void versionNegotiated(int version);

    /**
     * Sends frames together.
     *
     * @return completed when there is room for the next ones
     */
    Future<Void> write(List<Frame> frames);

    /** Closes at once; what has not left is lost. */
    void close();

    /** What is wrong with what the other end, which has dialled, says of itself; empty if nothing. */
    Optional<String> verifyIdentity(PeerIdentity claimed);

    /** The other end, for the log. */
    String remote();
}
