package io.quorate.node.peer.frame;

import io.quorate.api.Bytes;
import java.util.Optional;

/** The unit of transmission on a peer connection. */
public record Frame(Kind kind, Bytes payload) {

    /** The frame type. The codes are part of the wire format. */
    public enum Kind {
        /** Opens the handshake. */
        HELLO(1),
        /** Accepts the handshake. */
        WELCOME(2),
        /** Rejects the handshake. */
        REJECTION(3),
        /** A keepalive without a payload. */
        PING(4),
        /** A message from the initiator. */
        REQUEST(5),
        /** A message from the acceptor. */
        REPLY(6);

        private static final Kind[] ALL = values();

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }

        static Optional<Kind> ofCode(int code) {
            for (Kind kind : ALL) {
                if (kind.code == code) {
                    return Optional.of(kind);
                }
            }
            return Optional.empty();
        }
    }
}
