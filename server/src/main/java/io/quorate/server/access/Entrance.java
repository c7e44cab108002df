package io.quorate.server.access;

import io.quorate.core.access.Access;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.Token;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Refusal;
import io.quorate.core.access.Rights;
import io.quorate.core.access.Security;
import io.quorate.core.port.AccessService;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells a process's front ends who somebody is and what they may do. Used on the process's event loop. */
public final class Entrance implements AccessService {
    private static final Logger LOG = LoggerFactory.getLogger(Entrance.class);

    /** Whether it was said that this process is open; once is enough for all of its parts. */
    private static final AtomicBoolean SAID = new AtomicBoolean();

    /** The user whom Redis clients mean that send a password alone. */
    private static final String DEFAULT_USER = "default";

    private final Access access = new Access();
    private final PasswordChecks checks;
    private final AuditLog audit;
    private final LongSupplier millis;
    private final String host;
    private boolean isShut;
    private long validUntilMillis = Long.MAX_VALUE;

    /**
     * The entrance of a process with this event loop.
     *
     * @param host the address that it binds
     */
    public static Entrance on(Vertx vertx, Context loop, AuditLog audit, String host) {
        return new Entrance(
                new PasswordChecks(
                        step -> loop.runOnContext(_ -> step.run()),
                        (pauseMillis, step) -> vertx.setTimer(pauseMillis, _ -> step.run()),
                        System::nanoTime),
                audit,
                System::currentTimeMillis,
                host);
    }

    /** @param millis the time since 1970 */
    Entrance(PasswordChecks checks, AuditLog audit, LongSupplier millis, String host) {
        this.checks = checks;
        this.audit = audit;
        this.millis = millis;
        this.host = host;
    }

    public AccessRules rules() {
        return access.rules();
    }

    /** Serves nobody until somebody says what the rules are. */
    public void closeUntilTold() {
        access.become(AccessRules.UNKNOWN);
    }

    /** Takes over other rules, which count from now on. */
    public void become(AccessRules rules) {
        access.become(rules);
    }

    /** Notes that the rules are those of the moment; without that they count only for a while. */
    public void confirm(long forMillis) {
        validUntilMillis = millis.getAsLong() + forMillis;
        sayIfOpen();
    }

    /** Whether other machines reach what is bound to the host, or what is told as its address. */
    public static boolean isReachable(String host) {
        String bare = host.toLowerCase(Locale.ROOT);
        return !(bare.startsWith("127.") || bare.equals("localhost") || bare.equals("::1") || bare.equals("[::1]"));
    }

    /** Whether whoever reaches the process may do everything, from other machines too. */
    public boolean isOpen() {
        return isReachable(host) && access.rules().security() != Security.REQUIRED;
    }

    /** Called when the rules of the moment are known. */
    public void sayIfOpen() {
        if (isOpen() && SAID.compareAndSet(false, true)) {
            LOG.warn(
                    "Bound to {}, and nobody has to sign in: whoever reaches these ports can read and change"
                            + " everything; docs/security.md has what to do",
                    host);
        }
    }

    @Override
    public boolean asks() {
        return access.rules().security() != Security.OFF;
    }

    /**
     * Whether this process knows the rules of the moment. Rules that let anybody in do not run out: that would keep nobody
     * out who could come in before.
     */
    private boolean knowsRules() {
        return access.rules().security() != Security.REQUIRED
                || (access.rules().version() != AccessRules.UNKNOWN.version() && millis.getAsLong() < validUntilMillis);
    }

    @Override
    public Rights of(Caller caller) {
        if (access.rules().security() == Security.OFF) {
            return Rights.ALL;
        }
        return knowsRules() ? access.of(caller, millis.getAsLong()) : Rights.NONE;
    }

    @Override
    public void note(String event, Caller caller, String what, String outcome) {
        if (AuditLog.isAttempt(event) && !of(caller).any()) {
            audit.noteStranger(event, caller, what, outcome);
        } else {
            audit.note(event, caller, what, outcome);
        }
    }

    @Override
    public Refusal refuse(Caller caller, String what) {
        boolean known = knowsRules();
        if (!known && !isShut) {
            LOG.warn("No controller has said for long enough who may do what: nobody is served until one does");
        }
        isShut = !known;
        Refusal refusal = known ? caller.refusal() : Refusal.NO_RULES;
        note("refused", caller, what, refusal.problem().type());
        return refusal;
    }

    @Override
    public boolean notesEverything() {
        return audit.hasReadsAndWrites();
    }

    @Override
    public void signIn(Credentials credentials, String source, Consumer<SignIn> whenKnown) {
        AccessRules rules = access.rules();
        if (rules.security() == Security.OFF || isAnybody(credentials, rules)) {
            whenKnown.accept(new SignIn.Known(Caller.nobody(source)));
            return;
        }
        if (!knowsRules()) {
            whenKnown.accept(new SignIn.NotReady());
            return;
        }
        signIn(credentials, source, rules, result -> {
            note(credentials, source, result);
            whenKnown.accept(result);
        });
    }

    /** A name that nobody has is left out: some people type their password there. */
    private void note(Credentials credentials, String source, SignIn result) {
        if (result instanceof SignIn.Known(Caller known)) {
            note("sign-in", known, "", "right");
            return;
        }
        String user = access.rules().users().containsKey(credentials.user()) ? credentials.user() : "";
        audit.noteStranger(
                "sign-in", new Caller(user, "", source), "", result instanceof SignIn.Wrong ? "wrong" : "busy");
    }

    private void signIn(Credentials credentials, String source, AccessRules rules, Consumer<SignIn> whenKnown) {
        Optional<Caller> byToken = byToken(credentials, rules, source);
        if (byToken.isPresent() || credentials.user().isEmpty()) {
            whenKnown.accept(byToken.<SignIn>map(SignIn.Known::new).orElseGet(SignIn.Wrong::new));
            return;
        }
        String hash = Optional.ofNullable(rules.users().get(credentials.user()))
                .map(User::password)
                .orElse("");
        checks.check(
                credentials,
                hash,
                source,
                result -> whenKnown.accept(
                        switch (result) {
                            case RIGHT -> new SignIn.Known(new Caller(credentials.user(), hash, source));
                            case WRONG -> new SignIn.Wrong();
                            case BUSY -> new SignIn.Busy();
                        }));
    }

    /** Before there was security, Redis clients could send any password for the user that Redis has. */
    private static boolean isAnybody(Credentials credentials, AccessRules rules) {
        return rules.security() == Security.OPTIONAL
                && credentials.user().equals(DEFAULT_USER)
                && !rules.users().containsKey(DEFAULT_USER);
    }

    private Optional<Caller> byToken(Credentials credentials, AccessRules rules, String source) {
        String digest = Secrets.digest(credentials.secret());
        for (Token token : rules.tokens().values()) {
            boolean itsUser = credentials.user().isEmpty() || credentials.user().equals(token.user());
            if (token.hash().equals(digest) && itsUser && token.endsMillis() > millis.getAsLong()) {
                return Optional.of(new Caller(token.user(), digest, source));
            }
        }
        return Optional.empty();
    }
}
