package io.quorate.node.peer.link;

import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.RejectReason;

/** The handshake messages that precede all other traffic on a connection. */
sealed interface Handshake {
    /**
     * Sent by the initiator.
     *
     * @param minVersion the oldest protocol version that it supports
     * @param maxVersion the newest
     * @param targetId the node that it expects to reach
     */
    record Hello(int minVersion, int maxVersion, PeerIdentity self, String targetId) implements Handshake {}

    /**
     * The acceptor's positive reply.
     *
     * @param version the protocol version of all subsequent frames
     */
    record Welcome(int version, PeerIdentity self) implements Handshake {}

    /**
     * The acceptor's negative reply, after which it closes the connection.
     *
     * @param detail one line for the initiator's log
     */
    record Rejection(RejectReason reason, String detail) implements Handshake {}
}
