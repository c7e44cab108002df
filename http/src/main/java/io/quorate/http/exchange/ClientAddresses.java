package io.quorate.http.exchange;

import io.quorate.core.access.Caller;
import io.quorate.core.port.AccessService;
import java.util.function.UnaryOperator;

/**
 * Rewrites node addresses for clients. A node registers an {@code http} address unless {@code ADDRESS} specifies
 * otherwise, but it rejects plaintext once security is required.
 */
public final class ClientAddresses {
    private final AccessService access;

    public ClientAddresses(AccessService access) {
        this.access = access;
    }

    public UnaryOperator<String> of(Exchange exchange) {
        boolean tlsOnly = exchange.isEncrypted() && !access.of(Caller.ANONYMOUS).allowsAnything();
        return address -> tlsOnly ? address.replaceFirst("^http:", "https:") : address;
    }
}
