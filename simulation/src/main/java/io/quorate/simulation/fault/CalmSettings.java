package io.quorate.simulation.fault;

import io.quorate.core.cluster.Now;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.port.ControllerService.SettingChange;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.machine.Promise;
import io.quorate.simulation.machine.Violation;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** Somebody changes the cluster's settings while nothing is wrong, so that nothing else brings them to a partition. */
public final class CalmSettings {
    private static final int MOST_REPLICAS = 5;
    private static final int LOOKS = 80;
    private static final long PAUSE_NANOS = 250 * Now.NANOS_PER_MILLI;

    private final SimulatedCluster world;
    private final RandomGenerator random;

    /** @param seed of values of its own, so that the run before is the same with it and without */
    public CalmSettings(SimulatedCluster world, long seed) {
        this.world = world;
        this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    }

    /** Another write quorum, often with as many replicas as before. */
    public void change() {
        int most = Math.min(MOST_REPLICAS, world.workers().size());
        int replicas = random.nextBoolean() ? settings().replicas() : random.nextInt(1, most + 1);
        SettingChange change = new SettingChange(Optional.of(replicas), Optional.of(random.nextInt(1, replicas + 1)));
        world.controllers().active().ifPresent(active -> active.configure(change));
        world.time.runUntil(world.time.nanos() + PAUSE_NANOS);
    }

    /** Within a while every partition has them. */
    public void await() {
        Optional<PartitionState> behind = behind();
        for (int look = 1; look < LOOKS && behind.isPresent(); look++) {
            world.time.runUntil(world.time.nanos() + PAUSE_NANOS);
            behind = behind();
        }
        behind.ifPresent(partition -> {
            throw new Violation(
                    Promise.SETTINGS_REACH_ALL,
                    "after a calm time %s is not as %s ask".formatted(partition, settings()));
        });
    }

    private Optional<PartitionState> behind() {
        ClusterState decided = world.controllers().decided();
        return decided.partitions().values().stream()
                .filter(each ->
                        !each.established() || !ControllerRules.STANDARD.meets(each.configuration(), settings()))
                .findFirst();
    }

    private ClusterSettings settings() {
        return world.controllers().decided().settings().orElseThrow();
    }
}
