package io.quorate.node.peer;

import java.util.Optional;
import java.util.stream.Stream;

/** The role of a node. The codes are part of the wire format. */
public enum PeerRole {
    WORKER(1),
    CONTROLLER(2);

    private final int code;

    PeerRole(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    public static Optional<PeerRole> ofCode(int code) {
        return Stream.of(values()).filter(role -> role.code == code).findFirst();
    }
}
