package io.quorate.http.exchange;

import io.quorate.core.access.Caller;
import java.util.Optional;

/**
 * The original sender of a request that a controller forwards. The header value is {@code tls|plain ADDRESS [USER]}.
 *
 * @param caller has a user only if a certificate identified it; other credentials are forwarded and verified again
 * @param encrypted whether the client connected over TLS
 */
record Sender(Caller caller, boolean encrypted) {
    static final String HEADER = "Quorate-Sender";
    private static final String TLS = "tls";
    private static final int PARTS = 3;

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
