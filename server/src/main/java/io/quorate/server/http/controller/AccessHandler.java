package io.quorate.server.http.controller;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.Token;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Passwords;
import io.quorate.core.access.Security;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.NewToken;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.ResponseJson;
import io.quorate.server.http.exchange.Routes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;

/** {@code /admin/access}, {@code /admin/users}, {@code /admin/roles} and {@code /admin/tokens}: who may do what. */
final class AccessHandler {
    static final String USER_PREFIX = "/admin/users/";
    static final String ROLE_PREFIX = "/admin/roles/";
    static final String TOKEN_PREFIX = "/admin/tokens/";
    private static final int MAX_BYTES = 1 << 16;
    private static final int DEFAULT_DAYS = 90;
    private static final int MAX_DAYS = 3_650;

    private static final String USER_FORM =
            "The body is {\"password\": \"…\", \"roles\": [\"…\"]}; either may be left out and stays as it is.";
    private static final String ROLE_FORM =
            "The body is {\"grants\": [\"read:app/\", \"write:app/\", \"monitor\", \"admin\"]}, with any of these.";
    private static final String TOKEN_FORM =
            "The body is {\"user\": \"…\", \"days\": 90}, with 1 to " + MAX_DAYS + " days.";

    private final ControllerService service;

    AccessHandler(ControllerService service) {
        this.service = service;
    }

    void user(Exchange exchange) {
        String name = name(exchange, USER_PREFIX);
        switch (exchange.route("/admin/users").method()) {
            case "PUT" -> AdminHandler.readJson(exchange, MAX_BYTES, body -> user(exchange, name, body));
            case "DELETE" -> change(exchange, rules -> rules.withoutUser(name));
            default -> Routes.methodNotAllowed(exchange, "PUT, DELETE");
        }
    }

    void role(Exchange exchange) {
        String name = name(exchange, ROLE_PREFIX);
        switch (exchange.route("/admin/roles").method()) {
            case "PUT" -> AdminHandler.readJson(exchange, MAX_BYTES, body -> role(exchange, name, body));
            case "DELETE" -> change(exchange, rules -> rules.withoutRole(name));
            default -> Routes.methodNotAllowed(exchange, "PUT, DELETE");
        }
    }

    void token(Exchange exchange) {
        String id = name(exchange, TOKEN_PREFIX);
        if (exchange.route("/admin/tokens").method().equals("DELETE")) {
            change(exchange, rules -> rules.withoutToken(id));
        } else {
            Routes.methodNotAllowed(exchange, "DELETE");
        }
    }

    private static String name(Exchange exchange, String prefix) {
        String name = exchange.path().substring(prefix.length());
        if (!AccessRules.isName(name)) {
            throw ProblemException.badRequest(
                    "A name has 1 to 64 letters, digits, '.', '_', '-' or '@', and begins with"
                            + " a letter or a digit.");
        }
        return name;
    }

    private void user(Exchange exchange, String name, JsonNode body) {
        List<String> members = body.propertyNames().stream().toList();
        Optional<String> password = text(body.path("password"));
        Optional<List<String>> roles = texts(body.path("roles"));
        boolean fits = List.of("password", "roles").containsAll(members)
                && password.isPresent() == body.has("password")
                && roles.isPresent() == body.has("roles");
        if (!fits) {
            throw ProblemException.badRequest(USER_FORM);
        }
        exchange.auditDetail(
                String.join(", ", members) + roles.map(names -> " " + names).orElse(""));
        if (password.isEmpty()) {
            change(exchange, rules -> with(rules, name, Optional.empty(), roles));
            return;
        }
        Passwords.problem(password.get()).ifPresent(problem -> {
            throw ProblemException.badRequest(problem);
        });
        service.hash(
                password.get(),
                exchange.guarded(hash -> change(exchange, rules -> with(rules, name, Optional.of(hash), roles))));
    }

    private static AccessRules with(
            AccessRules rules, String name, Optional<String> hash, Optional<List<String>> roles) {
        User before = rules.users().getOrDefault(name, new User("", List.of()));
        return rules.withUser(name, new User(hash.orElse(before.password()), roles.orElse(before.roles())));
    }

    private void role(Exchange exchange, String name, JsonNode body) {
        List<Grant> grants = texts(body.path("grants")).orElse(List.of()).stream()
                .flatMap(text -> Grant.parse(text).stream())
                .toList();
        if (body.size() != 1 || grants.size() != body.path("grants").size()) {
            throw ProblemException.badRequest(ROLE_FORM);
        }
        exchange.auditDetail(body);
        change(exchange, rules -> rules.withRole(name, grants));
    }

    /** {@code POST /admin/tokens}: makes a token and shows it, this once. */
    void newToken(Exchange exchange) {
        AdminHandler.readJson(exchange, MAX_BYTES, body -> {
            String user = text(body.path("user")).orElse("");
            int days = body.path("days").asInt(DEFAULT_DAYS);
            if (user.isEmpty() || days < 1 || days > MAX_DAYS || body.size() != (body.has("days") ? 2 : 1)) {
                throw ProblemException.badRequest(TOKEN_FORM);
            }
            if (!service.access().users().containsKey(user)) {
                throw ProblemException.badRequest("There is no user " + ProblemException.abbreviate(user) + ".");
            }
            exchange.auditDetail(user);
            NewToken made = service.newToken();
            long nowMillis = System.currentTimeMillis();
            Token token = new Token(
                    user, made.hash(), nowMillis + Duration.ofDays(days).toMillis());
            service.access(rules -> rules.withToken(made.id(), token, nowMillis), exchange.guarded(problem -> {
                refuse(problem);
                exchange.json(201, json -> {
                    json.writeStringProperty("id", made.id());
                    json.writeStringProperty("token", made.secret());
                    json.writeStringProperty("user", user);
                });
            }));
        });
    }

    private void change(Exchange exchange, UnaryOperator<AccessRules> change) {
        service.access(change, exchange.guarded(problem -> {
            refuse(problem);
            all(exchange);
        }));
    }

    static void refuse(Optional<String> problem) {
        if (problem.isPresent()) {
            throw ProblemException.badRequest("Nothing was changed: " + problem.get() + ".");
        }
    }

    /** {@code GET /admin/access}: everybody and everything, without hashes. */
    void all(Exchange exchange) {
        AccessRules rules = service.access();
        exchange.json(200, json -> {
            json.writeStringProperty("security", name(rules.security()));
            json.writeObjectPropertyStart("roles");
            rules.roles()
                    .forEach((name, grants) -> ResponseJson.strings(
                            json, name, grants.stream().map(Grant::text).toList()));
            json.writeEndObject();
            json.writeObjectPropertyStart("users");
            rules.users().forEach((name, user) -> write(json, name, user));
            json.writeEndObject();
            json.writeObjectPropertyStart("tokens");
            rules.tokens().forEach((id, token) -> write(json, id, token));
            json.writeEndObject();
        });
    }

    /** The word for it in JSON. */
    static String name(Security security) {
        return security.name().toLowerCase(Locale.ROOT);
    }

    private static void write(JsonGenerator json, String name, User user) {
        json.writeObjectPropertyStart(name);
        ResponseJson.strings(json, "roles", user.roles());
        json.writeBooleanProperty("password", !user.password().isEmpty());
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, String id, Token token) {
        json.writeObjectPropertyStart(id);
        json.writeStringProperty("user", token.user());
        json.writeStringProperty(
                "ends", Instant.ofEpochMilli(token.endsMillis()).toString());
        json.writeEndObject();
    }

    /** Tells somebody who they are and what they may do. */
    void whoAmI(Exchange exchange) {
        AccessRules rules = service.access();
        Optional<String> name = Optional.of(exchange.caller().user()).filter(known -> !known.isEmpty());
        Optional<User> user = name.map(known -> rules.users().get(known));
        List<Grant> grants = name.isEmpty()
                ? AccessRules.ALL_GRANTS
                : user.map(rules::grants).orElse(List.of());
        exchange.json(200, json -> {
            ResponseJson.orNull(json, "user", name);
            ResponseJson.strings(json, "roles", user.map(User::roles).orElse(List.of()));
            ResponseJson.strings(
                    json, "grants", grants.stream().map(Grant::text).toList());
            json.writeStringProperty("security", name(rules.security()));
        });
    }

    private static Optional<String> text(JsonNode node) {
        return node.isString() ? Optional.of(node.stringValue()) : Optional.empty();
    }

    private static Optional<List<String>> texts(JsonNode node) {
        boolean fits = node.isArray()
                && node.size() <= AccessRules.MAX_LIST_LENGTH
                && node.values().stream().allMatch(JsonNode::isString);
        return fits
                ? Optional.of(node.values().stream().map(JsonNode::stringValue).toList())
                : Optional.empty();
    }
}
