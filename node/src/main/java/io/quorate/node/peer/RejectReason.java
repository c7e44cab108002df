package io.quorate.node.peer;

/** Why a handshake was rejected. The order is part of the wire format. */
public enum RejectReason {
    /** Any other reason, including codes from newer releases; see the detail text. */
    OTHER,
    /** The peers belong to different clusters. */
    OTHER_CLUSTER,
    /** The peers have no protocol version in common. */
    INCOMPATIBLE_VERSION,
    /** A different node listens at the address, or the node failed to authenticate. */
    WRONG_TARGET,
    /** A node with the same ID and a different disk or a newer incarnation is already connected. */
    DUPLICATE
}
