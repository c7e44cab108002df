package io.quorate.simulation.fault;

import io.quorate.core.cluster.Now;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** Checks that a settings change reaches every partition in a healthy cluster, where no failover propagates it. */
public final class SettingsCheck {
    private static final int MAX_REPLICAS = 5;
    private static final int POLLS = 80;
    private static final long PAUSE_NANOS = 250 * Now.NANOS_PER_MILLI;

    private final SimulatedCluster cluster;
    private final RandomGenerator random;

    /** @param seed seeds a separate generator, so that this check does not affect the preceding run */
    public SettingsCheck(SimulatedCluster cluster, long seed) {
        this.cluster = cluster;
        this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    }

    /** Changes the write quorum, often without changing the number of replicas. */
    public void change() {
        int max = Math.min(MAX_REPLICAS, cluster.processes());
        int replicas = random.nextBoolean() ? settings().replicas() : random.nextInt(1, max + 1);
        change(replicas, random.nextInt(1, replicas + 1));
    }

    /** Changes the settings unless a partition can commit and elect without any one member. */
    public void tolerateOneFault() {
        int quorum = settings().effectiveWriteQuorum();
        if (quorum == 1 || quorum == settings().replicas()) {
            change(3, 2);
        }
    }

    private void change(int replicas, int writeQuorum) {
        cluster.controllers.configure(replicas, writeQuorum);
        cluster.time.runFor(PAUSE_NANOS);
    }

    /** Waits until every partition has the new settings. */
    public void await() {
        if (!cluster.time.await(POLLS - 1, PAUSE_NANOS, () -> behind().isEmpty())) {
            throw new Violation(
                    Invariant.SETTINGS_REACH_ALL,
                    "after the recovery period, %s does not match %s".formatted(behind().orElseThrow(), settings()));
        }
    }

    private Optional<PartitionState> behind() {
        ClusterState committed = cluster.controllers.committedState();
        return committed.partitions().values().stream()
                .filter(each -> !each.established()
                        || !ControllerRules.STANDARD.matchesSettings(each.configuration(), settings()))
                .findFirst();
    }

    private ClusterSettings settings() {
        return cluster.controllers.committedState().settings().orElseThrow();
    }
}
