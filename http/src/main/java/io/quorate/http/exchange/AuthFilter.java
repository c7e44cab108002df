package io.quorate.http.exchange;

import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.port.AccessService;
import io.quorate.core.port.AccessService.AuthResult;
import io.quorate.http.message.ProblemException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Authenticates each request and checks the {@link Permission} that its path requires. */
final class AuthFilter {
    private static final Set<String> READS = Set.of("GET", "HEAD");

    private final AccessService access;
    private final Certificates certificates;
    private final Function<Exchange, Permission> permissions;

    AuthFilter(AccessService access, Certificates certificates, Function<Exchange, Permission> permissions) {
        this.access = access;
        this.certificates = certificates;
        this.permissions = permissions;
    }

    /**
     * Runs {@code next}, possibly asynchronously, or rejects the request. The body is paused meanwhile.
     *
     * <p>An invalid session cookie is ignored. It may belong to another cluster on the same host, because cookies are
     * not scoped by port.
     */
    void admit(Exchange exchange, HttpServerRequest request, ClientConnection connection, Runnable next) {
        Permission permission = permissions.apply(exchange);
        Caller sender = access.authenticates() ? sender(exchange, connection) : connection.anonymous();
        Optional<Credentials> credentials = permission == Permission.NONE ? Optional.empty() : credentials(exchange);
        if (credentials.isEmpty()) {
            admit(exchange, permission, sender, next);
            return;
        }
        Optional<Caller> known = connection
                .cachedCaller(credentials.get())
                .filter(caller -> access.of(caller).allowsAnything());
        if (known.isPresent()) {
            admit(exchange, permission, known.get().at(sender.source()), next);
            return;
        }
        request.pause();
        boolean isSession = request.getHeader(HttpHeaders.AUTHORIZATION) == null;
        access.authenticate(credentials.get(), sender.source(), result -> {
            exchange.runGuarded(() -> {
                if (isSession && result instanceof AuthResult.InvalidCredentials) {
                    admit(exchange, permission, sender, next);
                    return;
                }
                if (!(result instanceof AuthResult.Authenticated(Caller caller))) {
                    throw ProblemException.of(result);
                }
                connection.cacheCaller(credentials.get(), caller);
                admit(exchange, permission, caller, next);
            });
            request.resume();
        });
    }

    /** Identifies the sender by certificate: either its own, or that of a controller forwarding on its behalf. */
    private Caller sender(Exchange exchange, ClientConnection connection) {
        String named = exchange.header(Sender.HEADER);
        if (named != null && certificates.isController(exchange.pipeline())) {
            Optional<Sender> sender = Sender.parse(named);
            if (sender.isPresent()) {
                exchange.forwardedFor(sender.get());
                return sender.get().caller();
            }
        }
        return connection.certificateCaller(() -> certificates
                .userAt(exchange.pipeline())
                .map(user -> access.authenticateByCertificate(
                        user, connection.anonymous().source())));
    }

    private void admit(Exchange exchange, Permission permission, Caller caller, Runnable next) {
        require(exchange, permission, caller);
        if (permission == Permission.ADMIN && !READS.contains(exchange.method())) {
            // The client controls when the body arrives and may have lost the permission by then.
            exchange.onBody(() -> require(exchange, permission, caller));
            exchange.onResponse(
                    status -> access.audit("changed", caller, exchange.description(), Integer.toString(status)));
        }
        exchange.sentBy(caller, access);
        next.run();
    }

    private void require(Exchange exchange, Permission permission, Caller caller) {
        boolean allowed = permission == Permission.NODE
                ? certificates.isNode(exchange.pipeline())
                : permission.isGrantedBy(access.of(caller));
        if (!allowed) {
            throw ProblemException.of(access.deny(caller, exchange.description()));
        }
    }

    private Optional<Credentials> credentials(Exchange exchange) {
        String header = exchange.header("Authorization");
        return header == null
                ? SessionCookie.find(exchange, access).map(cookie -> new Credentials("", cookie.value()))
                : Optional.of(credentials(header));
    }

    private static Credentials credentials(String header) {
        int space = header.indexOf(' ');
        String scheme = space < 0 ? header : header.substring(0, space);
        String rest = header.substring(space + 1).strip();
        if (scheme.equalsIgnoreCase("Bearer")) {
            return new Credentials("", rest);
        }
        if (scheme.equalsIgnoreCase("Basic")) {
            try {
                String pair = new String(Base64.getDecoder().decode(rest), StandardCharsets.UTF_8);
                int colon = pair.indexOf(':');
                if (colon > 0) {
                    return new Credentials(pair.substring(0, colon), pair.substring(colon + 1));
                }
            } catch (IllegalArgumentException malformed) {
                // Rejected below.
            }
        }
        throw ProblemException.badRequest(
                "The Authorization header must be Basic with a user name and password, or Bearer with a" + " token.");
    }
}
