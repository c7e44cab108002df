package io.quorate.node.peer.frame;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.Optional;

/** The unit of transmission on a peer connection. */
public record Frame(Kind kind, Bytes payload) {

    /** The frame type. The order is part of the wire format. */
    public enum Kind {
        /** Opens the handshake. */
        HELLO,
        /** Accepts the handshake. */
        WELCOME,
        /** Rejects the handshake. */
        REJECTION,
        /** A keepalive without a payload. */
        PING,
        /** A message from the initiator. */
        REQUEST,
        /** A message from the acceptor. */
        REPLY;

        private static final List<Kind> ALL = List.of(values());

        public int code() {
            return ALL.indexOf(this) + 1;
        }

        static Optional<Kind> ofCode(int code) {
            return code >= 1 && code <= ALL.size() ? Optional.of(ALL.get(code - 1)) : Optional.empty();
        }
    }
}
