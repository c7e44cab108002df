package io.quorate.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.AccessRules.Token;
import io.quorate.core.access.AccessRules.User;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuthorizerTest {
    private static final AccessRules RULES = AccessRules.NONE
            .withRole("reader", grants("read:app/"))
            .withRole("writer", grants("write:app/", "read:shared/"))
            .withRole("watcher", grants("monitor"))
            .withUser("root", new User("h0", List.of(AccessRules.ADMIN)))
            .withUser("ann", new User("h1", List.of("reader")))
            .withUser("bob", new User("h2", List.of("writer", "watcher")))
            .withToken("t", new Token("ann", "d1", 1_000), 0)
            .with(Security.REQUIRED);

    private final Authorizer access = new Authorizer();

    private static List<Grant> grants(String... texts) {
        return Stream.of(texts).map(text -> Grant.parse(text).orElseThrow()).toList();
    }

    private Permissions of(String user, String credentialHash) {
        return access.permissionsOf(new Caller(user, credentialHash, ""), 500);
    }

    private static Bytes key(String text) {
        return Bytes.utf8(text);
    }

    @Test
    void allCallersHaveAllPermissionsWhileSecurityIsOff() {
        assertThat(access.permissionsOf(Caller.ANONYMOUS, 0)).isSameAs(Permissions.ALL);

        access.update(RULES.with(Security.OPTIONAL));
        assertThat(access.permissionsOf(Caller.ANONYMOUS, 0)).isSameAs(Permissions.ALL);
        assertThat(of("ann", "h1").canWrite(key("app/1"))).isFalse();

        access.update(RULES);
        assertThat(access.permissionsOf(Caller.ANONYMOUS, 0)).isSameAs(Permissions.NONE);
    }

    @Test
    void aRoleAllowsTheKeysWithItsPrefixes() {
        access.update(RULES);

        Permissions bob = of("bob", "h2");
        assertThat(bob.canWrite(key("app/1"))).isTrue();
        assertThat(bob.canRead(key("app/1"))).as("who may write may read").isTrue();
        assertThat(bob.canRead(key("shared/1"))).isTrue();
        assertThat(bob.canWrite(key("shared/1"))).isFalse();
        assertThat(bob.canRead(key("app")))
                .as("a listing that is wider than the grant")
                .isFalse();
        assertThat(bob.monitor()).isTrue();
        assertThat(bob.admin()).isFalse();
        assertThat(of("root", "h0").canRead(Bytes.EMPTY)).isTrue();
    }

    @Test
    void everyCommandOfAWriteMustBeAllowed() {
        access.update(RULES);
        Permissions ann = of("ann", "h1");
        Permissions bob = of("bob", "h2");

        assertThat(bob.canWrite(write(new Command.Delete(key("app/1")), new Command.Delete(key("x")))))
                .isFalse();
        assertThat(ann.canWrite(write(new Command.OpenSession(key("app/1"))))).isFalse();
        assertThat(bob.canWrite(write(new Command.Clear(key("app/1"))))).isFalse();
        assertThat(of("root", "h0").canWrite(write(new Command.Clear(key("app/1")))))
                .isTrue();
    }

    private static WriteRequest write(Command... commands) {
        return new WriteRequest(List.of(commands), Optional.empty());
    }

    @Test
    void authenticationEndsWhenItsPasswordOrTokenIsRevoked() {
        access.update(RULES);
        assertThat(of("ann", "h1").allowsAnything()).isTrue();
        assertThat(of("ann", "d1").allowsAnything()).isTrue();
        assertThat(of("bob", "d1").allowsAnything()).as("another user's token").isFalse();
        assertThat(access.permissionsOf(new Caller("ann", "d1", ""), 1_000).allowsAnything())
                .as("ended")
                .isFalse();
        assertThat(access.permissionsOf(Caller.delegated("ann", "w2"), 0).allowsAnything())
                .isTrue();

        access.update(RULES.withUser("ann", new User("h9", List.of("reader"))).withoutToken("t"));
        assertThat(of("ann", "h1").allowsAnything()).isFalse();
        assertThat(of("ann", "d1").allowsAnything()).isFalse();

        access.update(RULES.withoutUser("ann"));
        assertThat(access.permissionsOf(Caller.delegated("ann", "w2"), 0).allowsAnything())
                .isFalse();
        assertThat(access.rules().tokens()).isEmpty();
    }

    @Test
    void webSessionsPerUserAreLimited() {
        AccessRules rules = RULES;
        for (int page = 0; page <= AccessRules.MAX_WEB_SESSIONS; page++) {
            rules = rules.withWebSession("p" + page, new Token("ann", "s" + page, 1_000 + page), 0);
        }
        assertThat(rules.tokens())
                .hasSize(1 + AccessRules.MAX_WEB_SESSIONS)
                .containsKey("t")
                .doesNotContainKey("page-p0");
        assertThat(rules.withoutWebSession("s3").tokens()).doesNotContainKey("page-p3");
        assertThat(rules.withoutWebSession("d1").tokens()).containsKey("t");
        assertThat(rules.withUser("ann", new User("new", List.of())).tokens()).containsOnlyKeys("t");
    }

    @Test
    void rulesMustFitIntoOneHeartbeatResponse() {
        assertThat(RULES.withRole("long", grants("read:" + "a".repeat(4_097))).problem())
                .hasValueSatisfying(line -> assertThat(line).contains("exceeds 4096 bytes"));
        AccessRules many = RULES;
        for (int role = 0; role <= AccessRules.MAX_CHARS / 4_096; role++) {
            many = many.withRole("r" + role, grants("write:" + "a".repeat(4_096)));
        }
        assertThat(many.problem()).hasValueSatisfying(line -> assertThat(line).contains("fewer or shorter"));
    }

    @Test
    void theLastAdministratorCannotBeRemoved() {
        assertThat(RULES.problem()).isEmpty();
        assertThat(RULES.withoutUser("root").problem())
                .hasValueSatisfying(line -> assertThat(line).contains("no administrator would remain"));
        assertThat(RULES.withRole(AccessRules.ADMIN, grants("write:")).problem())
                .isPresent();
        assertThat(RULES.withUser("root", new User("", List.of(AccessRules.ADMIN)))
                        .problem())
                .isPresent();
        assertThat(RULES.withoutUser("root").with(Security.OPTIONAL).problem()).isEmpty();
        assertThat(RULES.withoutRole("reader").problem())
                .hasValueSatisfying(line -> assertThat(line).contains("reader", "ann"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"read:", "write:a:b", "monitor", "admin", "redis:&a* +@all -config|set"})
    void aGrantRoundTripsThroughItsText(String text) {
        assertThat(Grant.parse(text)).map(Grant::text).hasValue(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "read",
                "monitor:",
                "admin:x",
                "Read:x",
                "delete:x",
                ":",
                "redis:",
                "redis:+@quick",
                "redis:~a*",
                "redis:db=a"
            })
    void anInvalidGrantIsNotParsed(String text) {
        assertThat(Grant.parse(text)).isEmpty();
    }

    @Test
    void aUserWithRedisRulesIsNoAdministrator() {
        AccessRules rules = AccessRules.NONE
                .withRole("app", grants("admin", "redis:+@all"))
                .withUser("ann", new User("h", List.of("app")));

        assertThat(rules.with(Security.REQUIRED).problem()).get().asString().contains("no administrator");
    }

    @Test
    void toStringHidesHashes() {
        assertThat(RULES.toString() + new Caller("ann", "h1", "")).doesNotContain("h0", "h1", "h2", "d1");
    }

    @Test
    void restoredUsersAndRolesDoNotReplaceExistingOnes() {
        AccessRules narrowed = RULES.withRole("writer", grants("read:app/"))
                .withUser("bob", new User("h3", List.of("writer")))
                .withoutUser("ann")
                .withoutRole("reader");

        AccessRules restored = narrowed.withUsersOf(RULES);

        assertThat(restored.roles())
                .containsEntry("writer", grants("read:app/"))
                .containsEntry("reader", grants("read:app/"));
        assertThat(restored.users())
                .containsEntry("bob", new User("h3", List.of("writer")))
                .containsEntry("ann", new User("h1", List.of("reader")));
    }
}
