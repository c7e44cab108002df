package io.quorate.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.Token;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Declarations;
import io.quorate.core.access.Security;
import io.quorate.core.port.AccessService.AuthResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

class AuthenticatorTest {
    /** Has bcrypt's lowest cost, which is quick to verify. */
    private static final String HASH = OpenBSDBCrypt.generate("right".toCharArray(), new byte[16], 4);

    private static final AccessRules RULES = AccessRules.NONE
            .withUser("ann", new User(HASH, List.of(AccessRules.ADMIN)))
            .withUser("bob", new User(HASH, List.of()))
            .withUser("robot", new User("", List.of()))
            .withToken("t1", new Token("robot", Secrets.digest("token"), 1_000), 0)
            .with(Security.REQUIRED);

    private final BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
    private final List<Long> pauses = new ArrayList<>();
    private long nowMillis = 500;
    private long nowNanos;
    private final Authenticator authenticator = new Authenticator(
            new PasswordVerifier(
                    PasswordVerifier.Hasher.inBackground(loop::add),
                    (millis, step) -> {
                        pauses.add(millis);
                        nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
                        loop.add(step);
                    },
                    () -> nowNanos),
            new AuditLog(new AuditFile(Path.of("none")), AuditLog.Scope.OFF),
            () -> nowMillis,
            "0.0.0.0");

    private AuthResult signIn(String user, String secret) {
        return signIn(user, secret, "10.0.0.1");
    }

    private AuthResult signIn(String user, String secret, String source) {
        List<AuthResult> results = new ArrayList<>();
        authenticator.authenticate(new Credentials(user, secret), source, results::add);
        while (results.isEmpty()) {
            runNext();
        }
        return results.getFirst();
    }

    private void runNext() {
        try {
            Runnable next = loop.poll(30, TimeUnit.SECONDS);
            assertThat(next).isNotNull();
            next.run();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static AccessRules declaring(AccessRules rules, DeclaredUser user) {
        return Declarations.apply(rules, DeclaredUser.declaration(List.of(user), rules))
                .succeeding(rules);
    }

    @Test
    void aDenialTellsAKnownUserWhatWasDenied() {
        authenticator.updateRules(RULES);

        assertThat(authenticator
                        .deny(Caller.delegated("bob", ""), "read 'a\n" + "b".repeat(999) + "' in database 16")
                        .detail())
                .matches("The roles of bob do not allow this. Denied: read 'a\\?b{1,200}…b+' in database 16.");
        assertThat(authenticator.deny(Caller.ANONYMOUS, "GET /kv").detail()).doesNotContain("/kv");
    }

    @Test
    void allOfALongDeclaredPasswordCounts() {
        String password = "0123456789abcdef".repeat(8);
        authenticator.updateRules(declaring(AccessRules.NONE, DeclaredUser.withPassword(password)));

        assertThat(signIn("default", password)).isInstanceOf(AuthResult.Authenticated.class);
        assertThat(signIn("default", password.substring(0, 127) + "0"))
                .isInstanceOf(AuthResult.InvalidCredentials.class);
        assertThat(signIn("default", Secrets.digest(password))).isInstanceOf(AuthResult.InvalidCredentials.class);
    }

    @Test
    void aUserWithoutPasswordAcceptsAnyAndADisabledOneNone() {
        AccessRules rules = declaring(RULES, new DeclaredUser("any", List.of(), true, AccessRules.ALL_GRANTS));
        authenticator.updateRules(declaring(rules, new DeclaredUser("off", List.of(), false, AccessRules.ALL_GRANTS)));

        assertThat(signIn("any", "whatever")).isInstanceOf(AuthResult.Authenticated.class);
        assertThat(signIn("off", "nopass")).isInstanceOf(AuthResult.InvalidCredentials.class);
        assertThat(authenticator.of(Caller.delegated("off", "")).allowsAnything())
                .isFalse();
    }

    @Test
    void aNodeLetsNobodyInBeforeItsOwnRulesHaveArrived() {
        NodeAccess node = new NodeAccess();
        authenticator.follow(node, false, Runnable::run);
        AccessRules old = declaring(AccessRules.NONE, DeclaredUser.withPassword("old"));
        AccessRules changed = declaring(old, DeclaredUser.withPassword("new"));

        authenticator.updateRules(AccessRules.NONE);
        assertThat(authenticator.of(Caller.ANONYMOUS).allowsAnything()).isFalse();
        authenticator.updateRules(old);
        node.settle(changed.version());
        assertThat(signIn("default", "old")).isInstanceOf(AuthResult.NotReady.class);

        authenticator.updateRules(changed);
        assertThat(signIn("default", "new")).isInstanceOf(AuthResult.Authenticated.class);
    }

    @Test
    void aControllerUsesTheRulesOfItsWorkerWhileItsOwnAreOlder() {
        NodeAccess node = new NodeAccess();
        authenticator.follow(node, true, Runnable::run);
        node.observe(declaring(AccessRules.NONE, DeclaredUser.withPassword("pw")));
        node.settle(1);

        assertThat(signIn("default", "pw")).isInstanceOf(AuthResult.Authenticated.class);
        authenticator.updateRules(AccessRules.NONE);
        assertThat(authenticator.of(Caller.ANONYMOUS).allowsAnything()).isFalse();
    }

    @Test
    void aControllerThatStartsAgainUsesTheRulesThatItsNodeHasAlready() {
        NodeAccess node = new NodeAccess();
        node.observe(declaring(AccessRules.NONE, DeclaredUser.withPassword("pw")));
        node.settle(1);

        authenticator.follow(node, true, Runnable::run);

        assertThat(signIn("default", "pw")).isInstanceOf(AuthResult.Authenticated.class);
    }

    @Test
    void aPasswordOrATokenAuthenticatesAUser() {
        authenticator.updateRules(RULES);

        assertThat(signIn("ann", "right")).isEqualTo(new AuthResult.Authenticated(new Caller("ann", HASH, "10.0.0.1")));
        assertThat(signIn("", "token"))
                .isInstanceOfSatisfying(
                        AuthResult.Authenticated.class,
                        known -> assertThat(known.caller().user()).isEqualTo("robot"));
        assertThat(signIn("robot", "token")).isInstanceOf(AuthResult.Authenticated.class);
    }

    @Test
    void anExposedNodeIsOpenUntilAuthenticationIsRequired() {
        assertThat(authenticator.isOpen()).isTrue();
        authenticator.updateRules(RULES.with(Security.OPTIONAL));
        assertThat(authenticator.isOpen()).isTrue();
        authenticator.updateRules(RULES);
        assertThat(authenticator.isOpen()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, false", "localhost, false", "::1, false", "0.0.0.0, true", "10.0.0.7, true", "::, true"})
    void onlyLoopbackIsNotExposed(String host, boolean reachable) {
        assertThat(Authenticator.isExposed(host)).isEqualTo(reachable);
    }

    @Test
    void invalidCredentialsAreRejected() {
        authenticator.updateRules(RULES);

        assertThat(List.of(
                        signIn("ann", "wrong"),
                        signIn("ann", ""),
                        signIn("ann", "right".repeat(100)),
                        signIn("robot", ""),
                        signIn("nobody", "right"),
                        signIn("ann", "token"),
                        signIn("", "right")))
                .allMatch(AuthResult.InvalidCredentials.class::isInstance);
    }

    @Test
    void backoffAffectsOnlyTheFailingUserAndAddress() {
        authenticator.updateRules(RULES);
        for (int attempt = 0; attempt < 4; attempt++) {
            signIn("ann", "wrong" + attempt);
        }
        assertThat(pauses).hasSize(3).isSorted();
        assertThat(pauses.getLast()).isGreaterThan(200);

        signIn("ann", "wrong", "10.0.0.2");
        signIn("bob", "right");
        assertThat(pauses).hasSize(3);

        signIn("ann", "another");
        assertThat(pauses).as("another user's correct password does not help").hasSize(4);

        signIn("ann", "right");
        signIn("ann", "wrong");
        assertThat(pauses).as("their own does").hasSize(5);
    }

    @Test
    void pendingAttemptsPerAddressAreLimited() {
        authenticator.updateRules(RULES);
        List<AuthResult> results = new ArrayList<>();
        for (int attempt = 0; attempt < 20 + PasswordVerifier.MAX_WAITING; attempt++) {
            authenticator.authenticate(new Credentials("ann", "wrong"), "10.0.0.1", results::add);
        }
        assertThat(results).hasSize(20).allMatch(AuthResult.Busy.class::isInstance);
    }

    @Test
    void aCorrectPasswordIsVerifiedOnlyOnce() {
        authenticator.updateRules(RULES);
        signIn("ann", "right");
        List<AuthResult> results = new ArrayList<>();

        authenticator.authenticate(new Credentials("ann", "right"), "10.0.0.2", results::add);
        assertThat(results).hasSize(1).allMatch(AuthResult.Authenticated.class::isInstance);

        authenticator.updateRules(RULES.withUser("ann", new User(Secrets.hash("other"), List.of())));
        assertThat(signIn("ann", "right")).isInstanceOf(AuthResult.InvalidCredentials.class);
    }

    @Test
    void bothPasswordsAreValidDuringARotation() {
        User rotating = new User(HASH, List.of()).withPassword(Secrets.hash("new"), true);
        authenticator.updateRules(RULES.withUser("bob", rotating));
        assertThat(List.of(signIn("bob", "right"), signIn("bob", "new")))
                .allMatch(AuthResult.Authenticated.class::isInstance);

        authenticator.updateRules(RULES.withUser("bob", rotating.withoutOldPassword()));
        assertThat(signIn("bob", "right")).isInstanceOf(AuthResult.InvalidCredentials.class);
        assertThat(signIn("bob", "new")).isInstanceOf(AuthResult.Authenticated.class);
    }

    @Test
    void aPasswordThatWasRejectedBeforeItWasSetIsAccepted() {
        authenticator.updateRules(RULES);
        assertThat(signIn("bob", "new")).isInstanceOf(AuthResult.InvalidCredentials.class);

        authenticator.updateRules(RULES.withUser("bob", new User(Secrets.hash("new"), List.of())));
        assertThat(signIn("bob", "new")).isInstanceOf(AuthResult.Authenticated.class);
    }

    @Test
    void aPasswordThatIsSetAgainKeepsItsHash() {
        assertThat(Secrets.hash("right", List.of(HASH))).isEqualTo(HASH);
        assertThat(Secrets.hash("other", List.of(HASH))).isNotEqualTo(HASH);
    }

    /** A pod that takes the password from a secret sends the newline that the controller has removed. */
    @Test
    void surroundingWhiteSpaceIsIgnored() {
        authenticator.updateRules(RULES);

        assertThat(signIn("ann", " right\n")).isInstanceOf(AuthResult.Authenticated.class);
    }

    @Test
    void anyCredentialsAreAcceptedWhileSecurityIsOff() {
        assertThat(signIn("ann", "x")).isEqualTo(new AuthResult.Authenticated(Caller.anonymous("10.0.0.1")));

        authenticator.updateRules(RULES.with(Security.OPTIONAL));
        assertThat(signIn("default", "x")).isEqualTo(new AuthResult.Authenticated(Caller.anonymous("10.0.0.1")));
        assertThat(signIn("ann", "x")).isInstanceOf(AuthResult.InvalidCredentials.class);
    }

    @Test
    void noPasswordIsReportedAsWrongBeforeTheRulesArrive() {
        authenticator.denyUntilRulesArrive();

        assertThat(signIn("ann", "right")).isInstanceOf(AuthResult.NotReady.class);

        authenticator.updateRules(AccessRules.NONE);
        assertThat(authenticator.of(Caller.ANONYMOUS).allowsAnything()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(Security.class)
    void aNodeThatRequiresAuthenticationIgnoresTheStoredMode(Security stored) {
        authenticator.requireAuthentication();
        for (AccessRules withoutUsers : List.of(AccessRules.UNKNOWN, AccessRules.NONE.with(stored))) {
            authenticator.updateRules(withoutUsers);
            assertThat(authenticator.of(Caller.ANONYMOUS).allowsAnything()).isFalse();
            assertThat(signIn("ann", "right")).isInstanceOf(AuthResult.NotReady.class);
        }

        authenticator.updateRules(RULES.with(stored));
        assertThat(authenticator.of(Caller.ANONYMOUS).allowsAnything()).isFalse();
        assertThat(signIn("default", "x")).isInstanceOf(AuthResult.InvalidCredentials.class);
        assertThat(signIn("ann", "right")).isEqualTo(new AuthResult.Authenticated(new Caller("ann", HASH, "10.0.0.1")));
    }

    @Test
    void cachedRulesExpireUnlessRenewed() {
        authenticator.updateRules(RULES);
        authenticator.renewRules(1_000);
        assertThat(authenticator.of(Caller.delegated("ann", "w2")).allowsAnything())
                .isTrue();

        nowMillis += 1_000;
        assertThat(authenticator.of(Caller.delegated("ann", "w2")).allowsAnything())
                .isFalse();
        assertThat(signIn("ann", "right")).isInstanceOf(AuthResult.NotReady.class);

        authenticator.renewRules(1_000);
        assertThat(authenticator.of(Caller.delegated("ann", "w2")).allowsAnything())
                .isTrue();
    }

    @Test
    void aCachedPasswordIsDelayedAfterAWrongOne() {
        authenticator.updateRules(RULES);
        signIn("ann", "right", "10.0.0.2");
        signIn("ann", "wrong");

        assertThat(signIn("ann", "right", "10.0.0.2")).isInstanceOf(AuthResult.Authenticated.class);
        assertThat(pauses).as("from another address").isEmpty();
        assertThat(signIn("ann", "right")).isInstanceOf(AuthResult.Authenticated.class);
        assertThat(pauses).containsExactly(100L);
    }

    @Test
    void aCachedPasswordDoesNotOvertakeEarlierAttemptsOfItsUser() {
        authenticator.updateRules(RULES);
        signIn("ann", "right");
        signIn("bob", "right");
        List<AuthResult> results = new ArrayList<>();

        authenticator.authenticate(new Credentials("ann", "wrong"), "10.0.0.1", results::add);
        authenticator.authenticate(new Credentials("ann", "right"), "10.0.0.1", results::add);
        assertThat(results).isEmpty();

        authenticator.authenticate(new Credentials("bob", "right"), "10.0.0.1", results::add);
        assertThat(results).containsExactly(new AuthResult.Authenticated(new Caller("bob", HASH, "10.0.0.1")));
    }

    @Test
    void aFullQueueRejectsCorrectAndWrongPasswordsAlike() {
        authenticator.updateRules(RULES);
        signIn("ann", "right");
        for (int attempt = 0; attempt < PasswordVerifier.MAX_WAITING; attempt++) {
            authenticator.authenticate(new Credentials("bob", "wrong"), "10.0.0.1", _ -> {});
        }

        assertThat(List.of(signIn("ann", "wrong"), signIn("ann", "right"))).allMatch(AuthResult.Busy.class::isInstance);
    }

    /** Release 0.2.0 hashed the byte-order mark of a password file, and {@code $(cat file)} keeps it. */
    @Test
    void aLeadingByteOrderMarkIsNotPartOfAPassword() {
        authenticator.updateRules(RULES.withUser("bob", new User(Secrets.hash("\uFEFFright"), List.of())));

        for (String user : List.of("ann", "bob")) {
            assertThat(List.of(signIn(user, "right"), signIn(user, "\uFEFFright")))
                    .allMatch(AuthResult.Authenticated.class::isInstance);
            assertThat(signIn(user, "\uFEFF")).isInstanceOf(AuthResult.InvalidCredentials.class);
        }
    }

    /** Release 0.2.0 hashed U+FFFD in place of each byte that was not UTF-8. */
    @Test
    void aPasswordThatWasSetFromALatin1FileStillWorksAndIsReportedOnce() {
        authenticator.updateRules(RULES.withUser("bob", new User(Secrets.hash("p\uFFFDss"), List.of())));
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        Logger log = (Logger) LoggerFactory.getLogger(PasswordVerifier.class);
        logged.start();
        log.addAppender(logged);
        try {
            signIn("ann", "right");
            assertThat(List.of(signIn("bob", "p\uFFFDss"), signIn("bob", "p\uFFFDss")))
                    .allMatch(AuthResult.Authenticated.class::isInstance);
        } finally {
            log.detachAppender(logged);
        }

        assertThat(logged.list)
                .singleElement()
                .extracting(ILoggingEvent::getFormattedMessage)
                .asString()
                .contains("quorate user set bob");
    }
}
