package io.quorate.node.peer;

import java.util.stream.Stream;

/** Why a handshake was rejected. The codes are part of the wire format. */
public enum RejectReason {
    /** Any other reason, including codes from newer releases; see the detail text. */
    OTHER(0),
    /** The peers belong to different clusters. */
    OTHER_CLUSTER(1),
    /** The peers have no protocol version in common. */
    INCOMPATIBLE_VERSION(2),
    /** A different node listens at the address, or the node failed to authenticate. */
    WRONG_TARGET(3),
    /** A node with the same ID and a different disk or a newer incarnation is already connected. */
    DUPLICATE(4);

    private final int code;

    RejectReason(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    public static RejectReason ofCode(int code) {
        return Stream.of(values())
                .filter(reason -> reason.code == code)
                .findFirst()
                .orElse(OTHER);
    }
}
