package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.replica.rules.Rule;
import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.machine.Invariant;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that each injected bug is detected by its recorded seed. If a code change requires another seed, {@code
 * quorate simulate --plants all} finds one.
 */
@Tag("background")
class InjectedBugTest {
    private static final long THREE_MINUTES_MILLIS = 180_000;

    /**
     * Invariants that need not be the first to detect an injected bug. {@link BadStateTest} shows that each can fail.
     */
    private static final Set<Invariant> COVERED_BY_BAD_STATE_TEST = EnumSet.of(
            Invariant.ONE_REPLICA_PER_PROCESS,
            Invariant.REFUSED_IS_NOT_APPLIED,
            Invariant.READ_IS_FRESH,
            Invariant.READ_SEES_ITS_MINIMUM,
            Invariant.LINEARIZABLE,
            Invariant.ANSWERED_IN_TIME,
            Invariant.CALM_SUCCEEDS,
            Invariant.REPLICAS_BECOME_EQUAL);

    private static String[] recorded(InjectedBug bug) {
        return recorded()
                .getProperty(bug.cliName(), "0 nothing is recorded")
                .trim()
                .split(" ");
    }

    private static Properties recorded() {
        Properties recorded = new Properties();
        try (InputStream in = InjectedBugTest.class.getResourceAsStream("injected-bugs.properties")) {
            recorded.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return recorded;
    }

    @ParameterizedTest
    @EnumSource
    void anInjectedBugIsDetectedByItsRecordedSeed(InjectedBug bug) {
        String[] seedAndInvariant = recorded(bug);
        long seed = Long.parseLong(seedAndInvariant[0]);

        SeedRun.Report report = new SeedRun(seed, THREE_MINUTES_MILLIS, Optional.of(bug)).run();

        assertThat(seed)
                .as("SimulationTest shows that these seeds pass without the bug")
                .isBetween(1L, (long) SimulationTest.SEEDS);
        assertThat(report.failure().map(SeedRun.Failure::invariant))
                .as("look for another seed with 'quorate simulate --plants all'")
                .contains(Invariant.valueOf(seedAndInvariant[1]));
    }

    @ParameterizedTest
    @EnumSource
    void everyRuleIsSkippedByAnInjectedBug(Rule rule) {
        assertThat(InjectedBug.values()).anyMatch(bug -> bug.skips(rule));
    }

    @Test
    void everyInvariantDetectsAnInjectedBugOrIsCoveredByBadStateTest() {
        Set<Invariant> shown = EnumSet.copyOf(COVERED_BY_BAD_STATE_TEST);
        EnumSet.allOf(InjectedBug.class).stream()
                .map(bug -> Invariant.valueOf(recorded(bug)[1]))
                .forEach(shown::add);

        assertThat(shown).containsExactlyInAnyOrder(Invariant.values());
    }
}
