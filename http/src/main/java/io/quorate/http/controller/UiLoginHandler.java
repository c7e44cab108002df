package io.quorate.http.controller;

import io.quorate.core.access.AccessRules.Token;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.port.AccessService;
import io.quorate.core.port.AccessService.AuthResult;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.NewToken;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.SessionCookie;
import io.quorate.http.message.ProblemException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Handles login and logout for the web UI. The session token is stored in an HttpOnly, SameSite cookie. */
final class UiLoginHandler {
    private static final JsonBody<AdminApi.Login> LOGIN =
            new JsonBody<>(AdminApi.Login.class, JsonBody.SMALL, "{\"name\": \"…\", \"password\": \"…\"}");
    private static final Duration SESSION_TTL = Duration.ofHours(12);

    private final AccessService access;
    private final ControllerService service;

    UiLoginHandler(AccessService access, ControllerService service) {
        this.access = access;
        this.service = service;
    }

    void signIn(Exchange exchange) {
        LOGIN.read(exchange, (login, _) -> {
            LOGIN.require(!login.name().isEmpty());
            Credentials credentials =
                    new Credentials(login.name(), login.password().orElse(""));
            access.authenticate(credentials, exchange.caller().source(), exchange.guarded(result -> {
                if (result instanceof AuthResult.Authenticated(Caller caller) && hasPassword(caller)) {
                    startSession(exchange, caller.user());
                } else {
                    throw ProblemException.of(result);
                }
            }));
        });
    }

    /** A token cannot be used to log in, because the session could outlive it. */
    private boolean hasPassword(Caller caller) {
        User user = service.access().users().get(caller.user());
        return user != null && user.hasPassword(caller.credentialHash());
    }

    private void startSession(Exchange exchange, String user) {
        NewToken created = service.newToken();
        long nowMillis = System.currentTimeMillis();
        Token token = new Token(user, created.hash(), nowMillis + SESSION_TTL.toMillis());
        service.access(
                rules -> rules.withWebSession(created.id(), token, nowMillis), JsonBody.onSuccess(exchange, () -> {
                    SessionCookie.set(exchange, service.map().cluster(), created.secret(), SESSION_TTL);
                    exchange.json(200, json -> json.writeStringProperty("user", user));
                }));
    }

    /** The browser drops its cookie even if no controller is active to end the session. */
    void signOut(Exchange exchange, UnaryOperator<Consumer<Exchange>> onActive) {
        SessionCookie.clear(exchange, access);
        onActive.apply(this::endSession).accept(exchange);
    }

    private void endSession(Exchange exchange) {
        service.access(
                rules -> rules.withoutWebSession(exchange.caller().credentialHash()),
                JsonBody.onSuccess(exchange, () -> exchange.json(200, json -> json.writeNullProperty("user"))));
    }
}
