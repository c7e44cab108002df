package io.quorate.simulation.check;

import io.quorate.core.cluster.Now;
import io.quorate.core.controller.ControllerCore;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedController;
import io.quorate.simulation.cluster.SimulatedNodes;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Checks that a cluster of nodes only becomes more durable, and that it ends with three voters, three replicas and a quorum of two. */
public final class GrowthCheck {
    private static final int NODES = 3;
    private static final long POLL_NANOS = 250 * Now.NANOS_PER_MILLI;
    private static final int MAX_POLLS = 240;

    private final SimulatedCluster cluster;
    private final SimulatedNodes nodes;
    private int replicas;
    private int writeQuorum;

    public GrowthCheck(SimulatedCluster cluster, SimulatedNodes nodes) {
        this.cluster = cluster;
        this.nodes = nodes;
    }

    /** Runs after each metadata commit and each change of the nodes. */
    public void check() {
        state().settings().ifPresent(this::checkSettings);
        for (String id : drained()) {
            if (nodes.votes(cluster.worker(id))) {
                throw new Violation(Invariant.DRAIN_ENDS, id + " is reported as drained, but still has a vote");
            }
        }
    }

    private void checkSettings(ClusterSettings settings) {
        if (settings.replicas() < replicas || settings.effectiveWriteQuorum() < writeQuorum) {
            throw new Violation(
                    Invariant.DURABILITY_NEVER_DECREASES,
                    "%d replicas and a write quorum of %d became %s".formatted(replicas, writeQuorum, settings));
        }
        replicas = settings.replicas();
        writeQuorum = settings.effectiveWriteQuorum();
    }

    /** Returns the nodes that the active controller reports as drained. */
    public List<String> drained() {
        return state().drained().isEmpty()
                ? List.of()
                : active().map(core -> core.maintenance().drained()).orElse(List.of());
    }

    /** Waits until the cluster is healthy, and has exactly the running nodes. */
    public void awaitGrown() {
        await(
                "the cluster has not grown",
                () -> replicas == NODES
                        && writeQuorum == ClusterSettings.DEFAULT_WRITE_QUORUM
                        && cluster.controllers.all().size() == NODES
                        && cluster.controllers.all().stream().allMatch(SimulatedController::isUp)
                        && cluster.workers.stream().allMatch(this::isRegisteredIfUp)
                        && state().growth().orElseThrow().size()
                                == state().workers().size()
                        && active().filter(this::isHealthy).isPresent());
    }

    private boolean isRegisteredIfUp(SimulatedWorker node) {
        return node.isUp() == state().worker(node.id).isPresent()
                && !state().drained().contains(node.id);
    }

    private boolean isHealthy(ControllerCore core) {
        var partitions = core.partitions(cluster.time.now());
        return core.settingsProgress().behind() + partitions.underReplicated() + partitions.leaderless() == 0
                && core.maintenance().warnings().isEmpty();
    }

    public void await(String otherwise, BooleanSupplier condition) {
        if (!cluster.time.await(MAX_POLLS, POLL_NANOS, condition)) {
            throw new Violation(
                    Invariant.GROWTH_ENDS,
                    "%s: %s, voters %s, workers %s, drained %s, %s"
                            .formatted(
                                    otherwise,
                                    state().settings(),
                                    cluster.controllers.releases().keySet(),
                                    state().workers().keySet(),
                                    state().drained(),
                                    state().growth()));
        }
    }

    private Optional<ControllerCore> active() {
        return cluster.controllers.active().flatMap(SimulatedController::core).filter(ControllerCore::active);
    }

    private ClusterState state() {
        return cluster.controllers.committedState();
    }
}
