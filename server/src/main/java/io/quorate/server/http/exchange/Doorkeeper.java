package io.quorate.server.http.exchange;

import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.port.AccessService;
import io.quorate.core.port.AccessService.SignIn;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds out who sends a request, and lets it through if they may ask for its path. */
final class Doorkeeper {
    private static final Set<String> READS = Set.of("GET", "HEAD");

    private final AccessService access;
    private final Certificates certificates;
    private final Function<Exchange, Need> needs;

    Doorkeeper(AccessService access, Certificates certificates, Function<Exchange, Need> needs) {
        this.access = access;
        this.certificates = certificates;
        this.needs = needs;
    }

    /**
     * Runs the next step at once or later, or refuses the request. Its body waits meanwhile.
     *
     * <p>The cookie of a session that has ended is passed over. It may be that of another cluster on the same host, as
     * browsers take no notice of ports.
     */
    void admit(Exchange exchange, HttpServerRequest request, ClientConnection connection, Runnable next) {
        Need need = needs.apply(exchange);
        Caller sender = access.asks() ? sender(exchange, connection) : connection.nobody();
        Optional<Credentials> shown = need == Need.NOTHING ? Optional.empty() : credentials(request);
        if (shown.isEmpty()) {
            admit(exchange, need, sender, next);
            return;
        }
        Optional<Caller> known =
                connection.known(shown.get()).filter(caller -> access.of(caller).any());
        if (known.isPresent()) {
            admit(exchange, need, known.get().at(sender.source()), next);
            return;
        }
        request.pause();
        boolean isSession = request.getHeader(HttpHeaders.AUTHORIZATION) == null;
        access.signIn(shown.get(), sender.source(), result -> {
            exchange.attempt(() -> {
                if (isSession && result instanceof SignIn.Wrong) {
                    admit(exchange, need, sender, next);
                    return;
                }
                if (!(result instanceof SignIn.Known(Caller caller))) {
                    throw ProblemException.of(result);
                }
                connection.remember(shown.get(), caller);
                admit(exchange, need, caller, next);
            });
            request.resume();
        });
    }

    /** Who sends it by a certificate: their own, or that of a controller which asks for them. */
    private Caller sender(Exchange exchange, ClientConnection connection) {
        String named = exchange.header(Sender.HEADER);
        if (named != null && certificates.showsController(exchange.pipeline())) {
            Optional<Sender> sender = Sender.parse(named);
            if (sender.isPresent()) {
                exchange.passedOnFor(sender.get());
                return sender.get().caller();
            }
        }
        return connection.certified(() -> certificates
                .userAt(exchange.pipeline())
                .map(user -> access.certified(user, connection.nobody().source())));
    }

    private void admit(Exchange exchange, Need need, Caller caller, Runnable next) {
        require(exchange, need, caller);
        if (need == Need.ADMIN && !READS.contains(exchange.method())) {
            // The client decides when the body arrives, and may have lost the right by then.
            exchange.whenBodyArrives(() -> require(exchange, need, caller));
            exchange.whenAnswered(
                    status -> access.note("changed", caller, exchange.inWords(), Integer.toString(status)));
        }
        exchange.sentBy(caller, access);
        next.run();
    }

    private void require(Exchange exchange, Need need, Caller caller) {
        boolean allowed =
                need == Need.PROCESS ? certificates.isProcess(exchange.pipeline()) : need.isMetBy(access.of(caller));
        if (!allowed) {
            throw ProblemException.of(access.refuse(caller, exchange.inWords()));
        }
    }

    private static Optional<Credentials> credentials(HttpServerRequest request) {
        String header = request.getHeader(HttpHeaders.AUTHORIZATION);
        return header == null ? cookie(request) : Optional.of(credentials(header));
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
                // Answered below.
            }
        }
        throw ProblemException.badRequest(
                "The header Authorization is Basic with name and password, or Bearer with a" + " token.");
    }

    /** The cookie holds a token, which the page has got when somebody signed in on it. */
    private static Optional<Credentials> cookie(HttpServerRequest request) {
        String header = request.getHeader(HttpHeaders.COOKIE);
        return header == null
                ? Optional.empty()
                : ServerCookieDecoder.LAX.decode(header).stream()
                        .filter(cookie -> cookie.name().equals(Exchange.SESSION_COOKIE))
                        .map(Cookie::value)
                        .findFirst()
                        .map(token -> new Credentials("", token));
    }
}
