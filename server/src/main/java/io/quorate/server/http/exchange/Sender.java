package io.quorate.server.http.exchange;

import io.quorate.core.access.Caller;
import java.util.Optional;

/**
 * Who sent a request that a controller forwards to another node, as a header says it.
 *
 * @param caller a user only if a certificate showed who it is; other credentials are passed on and looked at again
 * @param encrypted whether it came by TLS
 */
record Sender(Caller caller, boolean encrypted) {
    static final String HEADER = "Quorate-Sender";
    private static final String TLS = "tls";
    private static final int PARTS = 3;

    /** The header's value. */
    String text() {
        String user = caller.credentialHash().isEmpty() ? caller.user() : "";
        return (encrypted ? TLS : "plain") + ' ' + caller.source() + ' ' + user;
    }

    /** Without a user the value ends in a space, which HTTP strips. */
    static Optional<Sender> parse(String text) {
        String[] parts = text.split(" ", PARTS);
        String user = parts.length == PARTS ? parts[2] : "";
        return parts.length >= PARTS - 1
                ? Optional.of(new Sender(Caller.delegated(user, parts[1]), parts[0].equals(TLS)))
                : Optional.empty();
    }
}
