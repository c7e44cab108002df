package io.quorate.node.peer;

import io.quorate.api.Bytes;

/**
 * Receives messages and link state changes. Called on the event loop that opened the links, and never after {@link
 * PeerLinks#close()}.
 */
public interface PeerEvents {
    /**
     * Delivers a payload. Within one connection, payloads arrive in order, without gaps or duplicates.
     *
     * @param from the sender's identity from the handshake
     * @param isReply true on this node's outgoing connection, false on an incoming one
     */
    void received(PeerIdentity from, boolean isReply, Bytes payload);

    /**
     * Reports a state change of the outgoing connection to a peer, and every failed connection attempt. {@code
     * Connected} precedes the first payload of a connection, and {@code Disconnected} follows the last.
     */
    void linkChanged(String peerId, LinkState state);
}
