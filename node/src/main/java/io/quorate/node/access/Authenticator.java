package io.quorate.node.access;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.Token;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Authorizer;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Denial;
import io.quorate.core.access.Permissions;
import io.quorate.core.access.Security;
import io.quorate.core.port.AccessService;
import io.quorate.core.port.Gate;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates and authorizes the clients of a node's HTTP and Redis servers against the cached access rules.
 *
 * <p>Tokens are checked inline by digest, and passwords asynchronously by the {@link PasswordVerifier}. Attempts and
 * denials go to the {@link AuditLog}. While authentication is required, the cached rules expire unless a controller
 * renews them, and every request is then denied. Confined to the node's event loop.
 */
public final class Authenticator implements AccessService {
    private static final Logger LOG = LoggerFactory.getLogger(Authenticator.class);

    /** Static, so that the nodes of one process warn only once. */
    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private final Authorizer access = new Authorizer();
    private final List<Runnable> listeners = new ArrayList<>();
    private final PasswordVerifier passwords;
    private final AuditLog audit;
    private final LongSupplier millis;
    private final String host;
    private Gate gate = Gate.OPEN;
    private Optional<NodeAccess> node = Optional.empty();
    private boolean adoptsRules;
    private AccessRules received = AccessRules.UNKNOWN;
    private boolean isSettled = true;
    private boolean alwaysAuthenticates;
    private boolean isProtected;
    private boolean awaitsUsers;
    private boolean isDenyingAll;
    private long validUntilMillis = Long.MAX_VALUE;

    /** @param host the node's bind address */
    public static Authenticator on(Vertx vertx, Context loop, AuditLog audit, String host) {
        return new Authenticator(
                new PasswordVerifier(
                        PasswordVerifier.Hasher.inBackground(task -> loop.runOnContext(_ -> task.run())),
                        (delayMillis, task) -> vertx.setTimer(delayMillis, _ -> task.run()),
                        System::nanoTime),
                audit,
                System::currentTimeMillis,
                host);
    }

    /** @param millis the wall clock, in Unix milliseconds */
    Authenticator(PasswordVerifier passwords, AuditLog audit, LongSupplier millis, String host) {
        this.passwords = passwords;
        this.audit = audit;
        this.millis = millis;
        this.host = host;
    }

    @Override
    public AccessRules rules() {
        return access.rules();
    }

    @Override
    public Gate gate() {
        return gate;
    }

    /** Call it before the node listens. */
    public void gate(Gate ofNode) {
        gate = ofNode;
    }

    /** Sets PROTECTED_MODE. Call it before the node listens. */
    public void protectedMode(boolean isOn) {
        isProtected = isOn;
    }

    @Override
    public boolean refusesOtherMachines() {
        return isProtected && isSettled && access.rules().allowsAnonymous();
    }

    public void denyUntilRulesArrive() {
        access.update(AccessRules.UNKNOWN);
    }

    /** Requires authentication from now on, whatever the rules say. */
    public void requireAuthentication() {
        alwaysAuthenticates = true;
        denyUntilRulesArrive();
    }

    /**
     * Lets no client in until the node is settled. Call it before the node listens.
     *
     * @param adopts whether to use newer rules that the node's other part has received
     */
    public void follow(NodeAccess shared, boolean adopts, Executor loop) {
        node = Optional.of(shared);
        adoptsRules = adopts;
        isSettled = false;
        denyUntilRulesArrive();
        Runnable update = () -> loop.execute(() -> apply(received));
        shared.onChange(update);
        // A controller that has lost its vote starts again in a node that is running.
        shared.latest().ifPresent(_ -> update.run());
    }

    @Override
    public boolean isSettled() {
        return isSettled;
    }

    public void updateRules(AccessRules rules) {
        received = rules;
        node.ifPresent(shared -> shared.observe(rules));
        apply(rules);
    }

    private void apply(AccessRules own) {
        AccessRules rules = node.flatMap(NodeAccess::latest)
                .filter(latest -> adoptsRules && (own.equals(AccessRules.UNKNOWN) || latest.version() > own.version()))
                .orElse(own);
        isSettled = isSettled || node.orElseThrow().isSettledIn(rules);
        // A worker gets no users while security is off. No password is reported as wrong meanwhile.
        awaitsUsers = alwaysAuthenticates && !rules.hasAdministrator();
        access.update(alwaysAuthenticates || !isSettled ? rules.with(Security.REQUIRED) : rules);
        listeners.forEach(Runnable::run);
    }

    @Override
    public void onRulesChanged(Runnable listener) {
        listeners.add(listener);
    }

    /** Records that the cached rules are current, which keeps them valid for the given time. */
    public void renewRules(long ttlMillis) {
        validUntilMillis = millis.getAsLong() + ttlMillis;
        warnIfOpen();
    }

    /** Whether a bind address or advertised host is reachable from other machines. */
    public static boolean isExposed(String host) {
        String bare = host.toLowerCase(Locale.ROOT);
        return !(bare.startsWith("127.") || bare.equals("localhost") || bare.equals("::1") || bare.equals("[::1]"));
    }

    /** Whether clients on other machines have full access without authenticating. */
    public boolean isOpen() {
        return isExposed(host) && !isProtected && isSettled && access.rules().allowsAnonymous();
    }

    /** Warns once if {@link #isOpen}. Call it only after the current rules have arrived. */
    public void warnIfOpen() {
        if (isOpen() && WARNED.compareAndSet(false, true)) {
            LOG.warn(
                    "Listening on {} without authentication: anyone who can reach these ports can read"
                            + " and change all data. See docs/security.md.",
                    host);
        }
    }

    @Override
    public boolean authenticates() {
        return access.rules().security() != Security.OFF;
    }

    /** Rules that allow anonymous access never expire, because expiry would protect nothing. */
    private boolean hasValidRules() {
        return access.rules().security() != Security.REQUIRED
                || (access.rules().version() != AccessRules.UNKNOWN.version()
                        && !awaitsUsers
                        && millis.getAsLong() < validUntilMillis);
    }

    /** An unsettled node still serves the users that other nodes have authenticated. */
    private boolean mayDecideOn(Caller caller) {
        return hasValidRules() && (isSettled || !caller.isAnonymous());
    }

    @Override
    public Permissions of(Caller caller) {
        if (access.rules().security() == Security.OFF || gate.isLoader(caller)) {
            return Permissions.ALL;
        }
        return mayDecideOn(caller) ? access.permissionsOf(caller, millis.getAsLong()) : Permissions.NONE;
    }

    @Override
    public boolean needsAuthentication(Caller caller) {
        return mayDecideOn(caller)
                && !of(caller).allowsAnything()
                && !access.isAuthenticated(caller, millis.getAsLong());
    }

    @Override
    public void audit(String event, Caller caller, String what, String outcome) {
        if (AuditLog.isAttempt(event) && !of(caller).allowsAnything()) {
            audit.logUnauthenticated(event, caller, what, outcome);
        } else {
            audit.log(event, caller, what, outcome);
        }
    }

    @Override
    public Denial deny(Caller caller, String what) {
        boolean known = mayDecideOn(caller);
        if (!known && !isDenyingAll && isSettled) {
            LOG.warn(
                    awaitsUsers
                            ? "Rejecting all requests until the cluster requires authentication too (REQUIRE_AUTH). If"
                                    + " this persists, see the log of the active controller."
                            : "Cached access rules are missing or expired (ACCESS_LIFETIME). Rejecting all requests until"
                                    + " a controller is reachable.");
        }
        isDenyingAll = !known && isSettled;
        Denial rejection = known ? caller.denial().of(what) : Denial.NO_RULES;
        audit("refused", caller, what, rejection.problem().type());
        return rejection;
    }

    @Override
    public boolean auditsAllRequests() {
        return audit.logsReadsAndWrites();
    }

    @Override
    public void authenticate(Credentials credentials, String source, Consumer<AuthResult> callback) {
        AccessRules rules = access.rules();
        if (rules.security() == Security.OFF || (isSettled && isAnonymous(credentials, rules))) {
            callback.accept(new AuthResult.Authenticated(Caller.anonymous(source)));
            return;
        }
        if (!hasValidRules() || !isSettled) {
            callback.accept(new AuthResult.NotReady());
            return;
        }
        authenticate(credentials, source, rules, result -> {
            audit(credentials, source, result);
            callback.accept(result);
        });
    }

    /** An unknown user name is not logged, because it may be a password typed into the wrong field. */
    private void audit(Credentials credentials, String source, AuthResult result) {
        if (result instanceof AuthResult.Authenticated(Caller known)) {
            audit("sign-in", known, access.rules().usesOldPassword(known) ? "old password" : "", "right");
            return;
        }
        String user = access.rules().users().containsKey(credentials.user()) ? credentials.user() : "";
        audit.logUnauthenticated(
                "sign-in",
                new Caller(user, "", source),
                "",
                result instanceof AuthResult.InvalidCredentials ? "wrong" : "busy");
    }

    private void authenticate(
            Credentials credentials, String source, AccessRules rules, Consumer<AuthResult> callback) {
        Optional<Caller> byToken = byToken(credentials, rules, source);
        if (byToken.isPresent() || credentials.user().isEmpty()) {
            callback.accept(byToken.<AuthResult>map(AuthResult.Authenticated::new)
                    .orElseGet(AuthResult.InvalidCredentials::new));
            return;
        }
        passwords.check(
                credentials,
                rules.users().getOrDefault(credentials.user(), User.NEW).passwords(),
                source,
                callback);
    }

    /** For compatibility, Redis clients may send any password for {@code default} while authentication is optional. */
    private static boolean isAnonymous(Credentials credentials, AccessRules rules) {
        return credentials.user().equals(AccessRules.DEFAULT_USER)
                && (rules.hasOpenDefaultUser()
                        || (rules.security() == Security.OPTIONAL
                                && !rules.users().containsKey(AccessRules.DEFAULT_USER)));
    }

    @Override
    public boolean isToken(String secret) {
        return byToken(new Credentials("", secret), access.rules(), "").isPresent();
    }

    private Optional<Caller> byToken(Credentials credentials, AccessRules rules, String source) {
        String digest = Secrets.digest(credentials.secret());
        for (Token token : rules.tokens().values()) {
            boolean matchesUser =
                    credentials.user().isEmpty() || credentials.user().equals(token.user());
            if (token.hash().equals(digest) && matchesUser && token.endsMillis() > millis.getAsLong()) {
                return Optional.of(new Caller(token.user(), digest, source));
            }
        }
        return Optional.empty();
    }
}
