package io.quorate.server.peer.frame;

import io.quorate.api.Bytes;
import java.util.Optional;

/** One unit of a peer connection. */
public record Frame(Kind kind, Bytes payload) {

    /** What a frame carries; the codes are part of the wire format. */
    public enum Kind {
        /** The dialler's greeting. */
        HELLO(1),
        /** The acceptor's answer when they will talk. */
        WELCOME(2),
        /** The acceptor's answer when they will not. */
        REJECTION(3),
        /** A sign of life, without a payload. */
        PING(4),
        /** A message from the one who dialled. */
        REQUEST(5),
        /** A message from the one who accepted. */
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
