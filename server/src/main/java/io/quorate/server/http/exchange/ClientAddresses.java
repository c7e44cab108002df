package io.quorate.server.http.exchange;

import io.quorate.core.access.Caller;
import io.quorate.core.port.AccessService;
import java.util.function.UnaryOperator;

/**
 * The addresses of nodes as a client can use them. A node registers its address with {@code http} unless {@code ADDRESS}
 * says otherwise, but it refuses plaintext once security is required.
 */
public final class ClientAddresses {
    private final AccessService access;

    public ClientAddresses(AccessService access) {
        this.access = access;
    }

    /** Turns a registered address into one for the client of the exchange. */
    public UnaryOperator<String> of(Exchange exchange) {
        boolean tlsOnly = exchange.isEncrypted() && !access.of(Caller.ANONYMOUS).allowsAnything();
        return address -> tlsOnly ? address.replaceFirst("^http:", "https:") : address;
    }
}
