package io.quorate.http.controller;

import static io.quorate.http.controller.JsonBody.onSuccess;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.Token;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Declarations;
import io.quorate.core.access.Grant;
import io.quorate.core.access.GrantSyntax;
import io.quorate.core.access.Passwords;
import io.quorate.core.access.Security;
import io.quorate.core.controller.state.DeclarationV1;
import io.quorate.core.key.Numbering;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.NewToken;
import io.quorate.core.redis.AclUser;
import io.quorate.core.wire.MalformedException;
import io.quorate.http.controller.AdminApi.Access;
import io.quorate.http.controller.AdminApi.CreateToken;
import io.quorate.http.controller.AdminApi.RoleUpdate;
import io.quorate.http.controller.AdminApi.UserUpdate;
import io.quorate.http.exchange.Certificates;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.ProblemException;
import io.quorate.platform.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Handles users, roles and tokens. */
final class AccessHandler {
    private static final int DEFAULT_DAYS = 90;
    private static final String OUTDATED = "This controller is not active, or has other users by now.";
    private static final JsonBody<UserUpdate> USER = new JsonBody<>(
            UserUpdate.class,
            JsonBody.LARGE,
            "{\"password\": \"…\", \"roles\": [\"…\"]}; an omitted member stays unchanged. For a rotation, add \"retainCurrentPassword\": true, and later send \"discardOldPassword\": true");
    private static final JsonBody<RoleUpdate> ROLE = new JsonBody<>(
            RoleUpdate.class,
            JsonBody.LARGE,
            "{\"grants\": [\"write-db:0\", \"read-db:1:app/\", \"read:\", \"read-functions\", \"monitor\", \"admin\"]}, with grants of these forms");
    private static final JsonBody<CreateToken> TOKEN = new JsonBody<>(
            CreateToken.class,
            JsonBody.LARGE,
            "{\"user\": \"…\", \"days\": 90}, with 1 to " + CreateToken.MAX_DAYS + " days");

    private static final JsonBody<Declaration> DECLARATION =
            new JsonBody<>(Declaration.class, 2 << 20, "{\"declaration\": \"…\"}, in Base64");

    /** @param declaration in the format of {@link DeclarationV1} */
    record Declaration(String declaration) {}

    private final ControllerService service;

    AccessHandler(ControllerService service) {
        this.service = service;
    }

    void list(Exchange exchange) {
        AccessRules rules = service.access();
        Access access = new Access(
                AdminJson.name(rules.security()),
                roles(rules),
                mapValues(
                        rules.users(),
                        user -> new Access.User(
                                user.roles(),
                                !user.hashes().isEmpty(),
                                Optional.of(true).filter(_ -> user.hashes().size() > 1),
                                Optional.of(true).filter(_ -> user.disabled()))),
                mapValues(
                        rules.tokens(),
                        token -> new Access.Token(
                                token.user(),
                                Instant.ofEpochMilli(token.endsMillis()).toString())),
                Optional.of(service.redisConfig().numbering().sharded()));
        exchange.respond(access);
    }

    /** The role of a user with Redis's rules shows those, because its other grants count only where they allow a command. */
    private Map<String, List<String>> roles(AccessRules rules) {
        Map<String, List<String>> roles = mapValues(
                rules.roles(),
                grants -> texts(grants.stream()
                        .filter(grant -> grant.kind() != Grant.Kind.ACL)
                        .toList()));
        rules.users().forEach((name, user) -> {
            if (Declarations.isDeclared(rules, name) && rules.permissions(user).isRedisOnly()) {
                AclUser shown = AclUser.of(rules, service.redisConfig().numbering(), name);
                roles.put(Declarations.roleOf(name), List.of("redis:" + String.join(" ", shown.rules())));
            }
        });
        return roles;
    }

    private static <A, B> Map<String, B> mapValues(Map<String, A> map, Function<A, B> function) {
        Map<String, B> mapped = new LinkedHashMap<>();
        map.forEach((name, value) -> mapped.put(name, function.apply(value)));
        return mapped;
    }

    private List<String> texts(List<Grant> grants) {
        return GrantSyntax.texts(grants, service.redisConfig().numbering());
    }

    void whoAmI(Exchange exchange) {
        AccessRules rules = service.access();
        Optional<String> name = Optional.of(exchange.caller().user()).filter(user -> !user.isEmpty());
        Optional<User> user = Optional.ofNullable(rules.users().get(name.orElse(AccessRules.DEFAULT_USER)))
                .filter(_ -> name.isPresent() || rules.hasOpenDefaultUser());
        List<Grant> grants = name.isEmpty() && rules.security() != Security.REQUIRED
                ? AccessRules.ALL_GRANTS
                : user.map(rules::grants).orElse(List.of());
        List<String> roles = user.map(User::roles).orElse(List.of());
        exchange.respond(new AdminApi.Identity(name, roles, texts(grants), AdminJson.name(rules.security())));
    }

    void putUser(Exchange exchange) {
        String name = name(exchange);
        USER.read(exchange, (update, json) -> {
            Optional<List<String>> roles = update.roles();
            USER.require(roles.orElse(List.of()).size() <= AccessRules.MAX_LIST_LENGTH);
            exchange.auditDetail(String.join(", ", json.propertyNames())
                    + roles.map(names -> " " + names).orElse(""));
            update.password().flatMap(Passwords::problem).ifPresent(problem -> {
                throw ProblemException.badRequest(problem);
            });
            if (update.retainCurrentPassword().orElse(false)) {
                USER.require(update.password().isPresent()
                        && !update.discardOldPassword().orElse(false));
            }
            if (update.discardOldPassword().orElse(false)) {
                requireUser(name);
            }
            update.password()
                    .ifPresentOrElse(
                            password -> service.hash(
                                    password,
                                    service.access()
                                            .users()
                                            .getOrDefault(name, User.NEW)
                                            .passwords(),
                                    exchange.guarded(hash -> putUser(exchange, name, Optional.of(hash), update))),
                            () -> putUser(exchange, name, Optional.empty(), update));
        });
    }

    private void putUser(Exchange exchange, String name, Optional<String> hash, UserUpdate update) {
        change(exchange, rules -> {
            User user = rules.users().getOrDefault(name, User.NEW);
            if (hash.isPresent()) {
                user = user.withPassword(
                        hash.get(), update.retainCurrentPassword().orElse(false));
            } else if (update.discardOldPassword().orElse(false)) {
                user = user.withoutOldPassword();
            }
            return rules.withUser(name, user.withRoles(update.roles().orElse(user.roles())));
        });
    }

    /** Applies the users that a node declares, unless the rules have changed since that node saw them. */
    void declare(Exchange exchange, Certificates certificates) {
        if (!certificates.isController(exchange.pipeline())) {
            exchange.auditForbidden();
            throw ProblemException.of(Problem.FORBIDDEN, "Only a node with its certificate may declare users.");
        }
        DECLARATION.read(exchange, (body, _) -> {
            AccessRules declaration = decode(body.declaration());
            if (!service.status().active()) {
                throw ProblemException.of(Problem.NOT_READY, "This controller is not active.");
            }
            service.access(
                    rules -> rules.version() + 1 == declaration.version()
                            ? Declarations.apply(rules, declaration)
                            : rules,
                    onSuccess(exchange, () -> exchange.empty(204)));
        });
    }

    /**
     * Serves the commands of ACL, which the worker has authorized and audited. A change applies only to the version that it was
     * made for, so one that is delayed cannot undo a later one.
     */
    void edit(Exchange exchange, Certificates certificates) {
        if (service.access().security() == Security.REQUIRED && !certificates.isController(exchange.pipeline())) {
            exchange.auditForbidden();
            throw ProblemException.of(
                    Problem.FORBIDDEN, "A separate worker cannot change users. Use 'quorate user' and 'quorate role'.");
        }
        DECLARATION.read(exchange, (body, _) -> {
            AccessRules edit = decode(body.declaration());

            if (!service.status().active() || service.access().version() + 1 != edit.version()) {
                throw ProblemException.of(Problem.NOT_READY, OUTDATED);
            }
            AtomicBoolean isCurrent = new AtomicBoolean();
            service.access(
                    rules -> {
                        isCurrent.set(rules.version() + 1 == edit.version());
                        return isCurrent.get() ? Declarations.merge(rules, edit) : rules;
                    },
                    exchange.guarded(problem -> {
                        if (!isCurrent.get()) {
                            throw ProblemException.of(Problem.NOT_READY, OUTDATED);
                        } else if (problem.isPresent()) {
                            throw ProblemException.of(problemOf(problem.get()), Sentence.terminated(problem.get()));
                        }
                        exchange.empty(204);
                    }));
        });
    }

    private static Problem problemOf(String refusal) {
        if (refusal.equals(AdminRequest.UNKNOWN_OUTCOME)) {
            return Problem.DEADLINE;
        }
        return refusal.endsWith("Try again.") || refusal.equals(AdminRequest.NOT_ACTIVE)
                ? Problem.NOT_READY
                : Problem.BAD_REQUEST;
    }

    private static AccessRules decode(String base64) {
        try {
            return DeclarationV1.decode(Bytes.wrap(Base64.getDecoder().decode(base64)));
        } catch (IllegalArgumentException | MalformedException malformed) {
            throw DECLARATION.invalid();
        }
    }

    private void requireUser(String user) {
        if (!service.access().users().containsKey(user)) {
            throw ProblemException.badRequest("User '" + ProblemException.abbreviate(user)
                    + "' does not exist. Create it with 'quorate user set'.");
        }
    }

    void putRole(Exchange exchange) {
        String name = name(exchange);
        ROLE.read(exchange, (update, json) -> {
            ROLE.require(update.grants().size() <= AccessRules.MAX_LIST_LENGTH);
            List<Grant> grants = update.grants().stream().map(this::grant).toList();
            exchange.auditDetail(json);
            change(exchange, rules -> rules.withRole(name, grants));
        });
    }

    private Grant grant(String text) {
        Numbering numbering = service.redisConfig().numbering();
        return GrantSyntax.parse(text, numbering)
                .orElseThrow(() -> GrantSyntax.misspelling(text, numbering)
                        .map(ProblemException::badRequest)
                        .orElseGet(ROLE::invalid));
    }

    /** The response is the only place where the token's secret ever appears. */
    void createToken(Exchange exchange) {
        TOKEN.read(exchange, (request, _) -> {
            String user = request.user();
            int days = request.days().orElse(DEFAULT_DAYS);
            TOKEN.require(days >= 1 && days <= CreateToken.MAX_DAYS);
            requireUser(user);
            exchange.auditDetail(user);
            NewToken created = service.newToken();
            long nowMillis = System.currentTimeMillis();
            Token token = new Token(
                    user, created.hash(), nowMillis + Duration.ofDays(days).toMillis());
            Bytes response =
                    Bytes.utf8(AdminJson.write(new AdminApi.CreatedToken(created.id(), created.secret(), user)));
            service.access(
                    rules -> rules.withToken(created.id(), token, nowMillis),
                    onSuccess(exchange, () -> exchange.json(201, response)));
        });
    }

    /** Returns a handler that deletes the user, role or token named in the path. */
    Consumer<Exchange> remove(BiFunction<AccessRules, String, AccessRules> without) {
        return exchange -> {
            String name = name(exchange);
            change(exchange, rules -> without.apply(rules, name));
        };
    }

    private void change(Exchange exchange, UnaryOperator<AccessRules> change) {
        service.access(change, onSuccess(exchange, () -> list(exchange)));
    }

    /** Returns the rest of the path after {@code /admin/<collection>/}. */
    private static String name(Exchange exchange) {
        String name = exchange.path().split("/", 4)[3];
        if (!AccessRules.isName(name)) {
            throw ProblemException.badRequest(
                    "A name must have 1 to 128 letters, digits, '.', '_', '-' or '@', and start with a letter or a digit.");
        }
        return name;
    }
}
