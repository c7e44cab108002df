package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Security;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Software;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests how changes to the access rules reach the workers. */
class AccessScenarioTest {
    private static final AccessRules FIRST =
            AccessRules.NONE.withUser("root", new User("h", List.of("admin"))).succeeding(AccessRules.NONE);

    private static final Software CERTIFIED = new Software("2", FeatureLevel.CURRENT, true);

    private static TestCluster upgraded() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        cluster.workers.values().forEach(worker -> worker.software = CERTIFIED);
        cluster.input(new ControllerInput.ControllersProbed(new TreeMap<>(Map.of("c1", CERTIFIED))));
        return cluster.run(1_000);
    }

    @Test
    void everyWorkerReceivesAChangeImmediately() {
        TestCluster cluster = upgraded();

        assertThat(cluster.access(FIRST)).isEmpty();

        assertThat(cluster.workers.values()).allMatch(worker -> worker.access.version() == 1);
        cluster.failOver();
        assertThat(cluster.state().access()).isEqualTo(FIRST);
    }

    @Test
    void anUnreachableWorkerReceivesTheChangeWhenItReturns() {
        TestCluster cluster = upgraded();
        cluster.worker("w2").cut = true;
        cluster.access(FIRST);
        assertThat(cluster.worker("w2").access).isEqualTo(AccessRules.NONE);

        cluster.worker("w2").cut = false;

        cluster.until(1_000, all -> all.worker("w2").access.version() == 1);
    }

    @Test
    void onlyOneOfTwoConcurrentChangesIsApplied() {
        TestCluster cluster = upgraded();
        cluster.access(FIRST);

        assertThat(cluster.access(FIRST))
                .hasValueSatisfying(reason -> assertThat(reason).contains("Another change to users or roles"));
        assertThat(cluster.access(FIRST.with(Security.REQUIRED).succeeding(FIRST)))
                .isEmpty();
        assertThat(cluster.access(FIRST.with(Security.REQUIRED)
                        .withoutUser("root")
                        .succeeding(cluster.state().access())))
                .hasValueSatisfying(reason -> assertThat(reason).contains("no administrator would remain"));
    }

    @Test
    void nothingIsCommittedThatAnOlderNodeCannotRead() {
        AccessRules ofLevel8 = FIRST.withRole("r", List.of(new Grant(Grant.Kind.REDIS, "+@fast")));
        TestCluster cluster = TestCluster.withOldData(3, 3, 2);
        assertThat(cluster.access(ofLevel8))
                .hasValueSatisfying(reason -> assertThat(reason).contains("older release"));

        cluster.input(
                new ControllerInput.ControllersProbed(new TreeMap<>(Map.of("c1", CERTIFIED, "c2", Software.UNKNOWN))));
        assertThat(cluster.access(ofLevel8).orElseThrow())
                .contains("controller c2 is not responding", "quorate controller remove c2")
                .doesNotContain("older release");

        assertThat(cluster.upgraded().access(ofLevel8)).isEmpty();
    }

    @Test
    void securityIsNotRequiredWhileAWorkerIsUnreachable() {
        TestCluster cluster = upgraded();
        cluster.access(FIRST);
        cluster.worker("w2").cut = true;
        cluster.run(60_000);

        assertThat(cluster.access(FIRST.with(Security.REQUIRED).succeeding(FIRST)))
                .hasValueSatisfying(reason -> assertThat(reason).contains("worker w2"));
    }

    @Test
    void passwordHashesStayOnTheControllersWhileSecurityIsOff() {
        TestCluster cluster = upgraded();

        cluster.access(FIRST);
        assertThat(cluster.worker("w1").access.version()).isEqualTo(1);
        assertThat(cluster.worker("w1").access.users()).isEmpty();

        AccessRules optional = FIRST.with(Security.OPTIONAL).succeeding(FIRST);
        cluster.access(optional);
        assertThat(cluster.worker("w1").access).isEqualTo(optional);
    }

    @Test
    void securityIsNotRequiredWhileANodeHasNoCertificate() {
        TestCluster cluster = upgraded();
        cluster.access(FIRST);
        cluster.worker("w2").software = new Software("2", FeatureLevel.CURRENT);
        cluster.run(1_000);

        assertThat(cluster.access(FIRST.with(Security.REQUIRED).succeeding(FIRST)))
                .hasValueSatisfying(
                        reason -> assertThat(reason).contains("worker w2").doesNotContain("w1"));
        assertThat(cluster.access(FIRST.with(Security.OPTIONAL).succeeding(FIRST)))
                .isEmpty();
    }
}
