package io.quorate.node.peer;

/** The role of a node. The order is part of the wire format. */
public enum PeerRole {
    WORKER,
    CONTROLLER
}
