package io.quorate.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Declarations;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Security;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.access.NodeAccess;
import io.quorate.node.access.Secrets;
import io.quorate.node.directory.TestDirectories;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeclaredUsersTest {
    private static final DeclaredUser OLD = DeclaredUser.withPassword("old");
    private static final DeclaredUser NEW = DeclaredUser.withPassword("new");
    private static final DeclaredUser OPEN = new DeclaredUser("default", List.of(), true, AccessRules.ALL_GRANTS);

    @TempDir
    Path root;

    private AccessRules cluster = AccessRules.NONE;
    private int refusals;

    private void start(String node, DeclaredUser... users) throws Exception {
        NodeAccess access = new NodeAccess();
        access.observe(cluster);
        new DeclaredUsers(List.of(users), TestDirectories.state(root.resolve(node)), access)
                .apply(() -> Optional.of(new Numbering(5)), declaration -> {
                    if (refusals-- > 0) {
                        return Optional.of("No controller is active.");
                    }
                    assertThat(declaration.version()).isEqualTo(cluster.version() + 1);
                    cluster = Declarations.apply(cluster, declaration).succeeding(cluster);
                    access.observe(cluster);
                    return Optional.empty();
                });
    }

    private void assertPassword(String password) {
        List<String> hashes =
                cluster.users().getOrDefault("default", AccessRules.User.NEW).passwords();
        assertThat(hashes).containsExactly(Secrets.hashOfDigest(Secrets.digest(password), hashes));
        assertThat(cluster.allowsAnonymous()).isFalse();
    }

    @Test
    void aRollingChangeTakesEffectOnceAndARestartWithTheOldPasswordDoesNotUndoIt() throws Exception {
        refusals = 2;
        start("a", OLD);
        start("b", OLD);
        assertThat(cluster.version()).as("the same password changes no hash").isEqualTo(1);

        start("a", NEW);
        start("b", OLD);
        start("c", OLD);
        assertPassword("new");

        start("b", NEW);
        assertThat(cluster.version()).isEqualTo(2);
    }

    @Test
    void aNodeThatJoinedWithoutAPasswordCanChangeIt() throws Exception {
        start("a", OLD);
        start("b");
        start("b", NEW);

        assertPassword("new");
    }

    @Test
    void grantsFollowTheNumberingOfTheClusterWhichIsNoChangeOfTheConfiguration() throws Exception {
        Function<Numbering, List<Grant>> grants =
                numbering -> List.of(Grant.of(Grant.Kind.READ, KeyPrefix.of(numbering.database(0))));
        var ann = new DeclaredUser("ann", List.of(), true, grants.apply(new Numbering(16)), Optional.of(grants));
        start("a", OLD, ann);
        assertThat(cluster.roles().values())
                .contains(grants.apply(new Numbering(5)))
                .doesNotContain(ann.grants());

        start("b", OLD, ann);
        start("a", NEW, ann);
        start("b", OLD, ann);
        assertPassword("new");
    }

    @Test
    void onlyAnExplicitChangeOpensTheCluster() throws Exception {
        start("a", OLD);
        start("a");
        start("b", OPEN);
        assertPassword("old");

        start("a", OPEN);
        assertThat(cluster.allowsAnonymous()).isTrue();
    }

    @Test
    void aNodeWithAPasswordClosesAClusterThatWasOpenedMeanwhile() throws Exception {
        start("a", OLD);
        cluster = cluster.with(Security.OFF).succeeding(cluster);
        start("a", OLD);

        assertPassword("old");
    }

    @Test
    void aNodeRemovesOnlyTheUsersThatItHasDeclared() throws Exception {
        start("a", OLD, new DeclaredUser("ann", List.of(), true, List.of()));
        start("b");
        start("b", NEW);
        assertThat(cluster.users()).containsOnlyKeys("default", "ann");

        start("a", NEW);
        assertThat(cluster.users()).containsOnlyKeys("default");
    }
}
