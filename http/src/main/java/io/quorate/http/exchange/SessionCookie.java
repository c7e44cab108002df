package io.quorate.http.exchange;

import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.quorate.core.port.AccessService;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;

/** The cookie with the token of a console's session. Cookies are not scoped by port, so each cluster has a name of its own. */
public final class SessionCookie {
    private static final String PREFIX = "quorate-session";
    private static final int CLUSTER_CHARS = 8;

    private SessionCookie() {}

    /** Returns the cookie whose token this cluster knows, or else any, which a node that has not heard of it refuses. */
    static Optional<Cookie> find(Exchange exchange, AccessService access) {
        String header = exchange.header("Cookie");
        return header == null
                ? Optional.empty()
                : ServerCookieDecoder.LAX.decode(header).stream()
                        .filter(cookie -> cookie.name().startsWith(PREFIX))
                        .max(Comparator.comparing(cookie -> access.isToken(cookie.value())));
    }

    public static void set(Exchange exchange, Optional<UUID> cluster, String token, Duration lifetime) {
        String name = PREFIX
                + cluster.map(id -> "-" + id.toString().substring(0, CLUSTER_CHARS))
                        .orElse("");
        send(exchange, name, token, lifetime);
    }

    public static void clear(Exchange exchange, AccessService access) {
        find(exchange, access)
                .filter(cookie -> access.isToken(cookie.value()))
                .ifPresent(cookie -> send(exchange, cookie.name(), "", Duration.ZERO));
    }

    private static void send(Exchange exchange, String name, String token, Duration lifetime) {
        exchange.with(
                "Set-Cookie",
                "%s=%s; Path=/; HttpOnly; SameSite=Strict; Max-Age=%d%s"
                        .formatted(name, token, lifetime.toSeconds(), exchange.isEncrypted() ? "; Secure" : ""));
    }
}
