package io.quorate.simulation.cluster;

import io.quorate.core.cluster.NodeController;
import io.quorate.core.controller.ControllerInput;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.Growth;
import io.quorate.simulation.cluster.Coverage.GrowthEvent;
import io.quorate.simulation.cluster.Coverage.GrowthStep;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The nodes of {@code quorate serve}: each worker has a controller that starts and crashes with it. Also executes the
 * active controller's changes of the votes.
 */
public final class SimulatedNodes {
    private static final long MIN_CHANGE_MICROS = 5_000;
    private static final long MAX_CHANGE_MICROS = 600_000;

    private final SimulatedCluster cluster;
    private final SimulatedControllers group;
    private final Map<String, SimulatedController> controllers = new TreeMap<>();
    private final Set<SimulatedController> removed = new HashSet<>();
    private final List<GrowthStep> changes = new ArrayList<>();

    SimulatedNodes(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.group = cluster.controllers;
        controllers.put(cluster.workers.getFirst().id, group.all().getFirst());
    }

    public SimulatedController controllerOf(SimulatedWorker node) {
        return Objects.requireNonNull(controllers.get(node.id));
    }

    public boolean votes(SimulatedWorker node) {
        return group.all().contains(controllerOf(node));
    }

    public boolean isActive(SimulatedWorker node) {
        return group.active().equals(Optional.of(controllerOf(node)));
    }

    NodeController announcement(SimulatedWorker node) {
        String id = controllerOf(node).id;
        return new NodeController(id, "http://" + node.id, node.id + ":3");
    }

    void started(SimulatedWorker node) {
        SimulatedController controller = controllers.computeIfAbsent(node.id, _ -> group.newController());
        if (!controller.isUp()) {
            controller.start();
        }
        if (joining() > 1) {
            cluster.coverage.record(GrowthEvent.JOINS_RACED);
        }
        cluster.observer().onNodesChanged();
    }

    /** Called before the worker stops. */
    void crashing(SimulatedWorker node) {
        boolean wasActive = isActive(node);
        steps().forEach(step -> cluster.coverage.record(new Coverage.Crash(step, wasActive)));
        controllerOf(node).crash();
        if (wasActive) {
            group.failOver();
        }
    }

    /** Whether the group would keep a majority of its disks without the node's. */
    boolean mayLoseDisk(SimulatedWorker node) {
        long others = group.all().stream()
                .filter(voter -> controllers.containsValue(voter) && voter != controllerOf(node))
                .count();
        return 2 * others > group.all().size();
    }

    /** Gives a node that is down a controller with a new ID. */
    public void loseControllerDisk(SimulatedWorker node) {
        if (votes(node)) {
            cluster.coverage.record(GrowthEvent.VOTER_LOST_DISK);
        }
        controllers.put(node.id, group.newController());
    }

    void addVoter(SimulatedController proposer, ControllerEffect.AddVoter effect) {
        change(
                proposer,
                effect.epoch(),
                GrowthStep.ADDING_VOTER,
                () -> controllers.values().stream()
                        .filter(candidate ->
                                candidate.id.equals(effect.controller().id()))
                        .findFirst()
                        .map(this::add)
                        .orElse(Optional.of("Another controller is at its address.")));
    }

    private Optional<String> add(SimulatedController joining) {
        List<SimulatedController> next = new ArrayList<>(group.all());
        next.add(joining);
        Optional<String> problem = group.changeTo(next);
        if (problem.isEmpty() && removed.remove(joining)) {
            cluster.coverage.record(GrowthEvent.VOTE_REGAINED);
        }
        return problem;
    }

    void removeVoter(SimulatedController proposer, ControllerEffect.RemoveVoter effect) {
        change(
                proposer,
                effect.epoch(),
                GrowthStep.REMOVING_VOTER,
                () -> group.all().stream()
                        .filter(voter -> voter.id.equals(effect.controller()))
                        .findFirst()
                        .flatMap(leaving -> leaving == proposer ? stepDown() : remove(leaving)));
    }

    private Optional<String> stepDown() {
        cluster.coverage.record(GrowthEvent.ACTIVE_STEPPED_DOWN);
        group.failOver();
        return Optional.of("It is transferring its leadership.");
    }

    /** A controller that is running starts again without its vote. */
    private Optional<String> remove(SimulatedController leaving) {
        boolean wasUp = leaving.isUp();
        Optional<String> problem = group.changeTo(
                group.all().stream().filter(voter -> voter != leaving).toList());
        if (problem.isEmpty()) {
            removed.add(leaving);
            if (group.all().size() == 1) {
                cluster.coverage.record(GrowthEvent.SECOND_VOTE_REMOVED);
            }
            if (wasUp) {
                leaving.start();
            }
        }
        return problem;
    }

    /** A change returns its problem, if any. Like a command, it may take effect after its controller has failed, until another is active. */
    private void change(SimulatedController proposer, long epoch, GrowthStep step, Supplier<Optional<String>> change) {
        changes.add(step);
        cluster.time.within(MIN_CHANGE_MICROS, MAX_CHANGE_MICROS, () -> {
            changes.remove(step);
            boolean isCurrent = group.epoch() == epoch;
            boolean isLate = group.epoch() == epoch + 1 && group.active().isEmpty() && cluster.time.chance(0.5);
            Optional<String> problem = (isCurrent || isLate) && group.hasMajority()
                    ? change.get()
                    : Optional.of("The controller is no longer active.");
            if (problem.isPresent() || isLate) {
                cluster.coverage.record(
                        problem.isPresent()
                                ? GrowthEvent.VOTE_CHANGE_FAILED
                                : GrowthEvent.VOTE_CHANGE_SURVIVED_FAILOVER);
            }
            proposer.deliverLater(100, new ControllerInput.VotersObserved(new TreeSet<>(group.ids())));
            proposer.deliverLater(100, new ControllerInput.VoteChanged(epoch, problem));
            cluster.observer().onNodesChanged();
        });
        cluster.observer().onNodesChanged();
    }

    /** Returns the steps of the growth that are in progress. */
    public Set<GrowthStep> steps() {
        ClusterState state = group.committedState();
        int replicas = state.settings().map(ClusterSettings::replicas).orElse(1);
        int writeQuorum =
                state.settings().map(ClusterSettings::effectiveWriteQuorum).orElse(1);
        boolean copies = state.partitions().values().stream()
                .anyMatch(partition ->
                        partition.effectiveConfiguration().members().size() < replicas);
        Set<GrowthStep> steps = EnumSet.noneOf(GrowthStep.class);
        steps.addAll(changes);
        addIf(steps, GrowthStep.CREATING, state.partitions().isEmpty());
        addIf(steps, GrowthStep.JOINING, joining() > 0);
        addIf(steps, GrowthStep.COPYING_TO_SECOND, replicas == 2 && copies);
        addIf(steps, GrowthStep.TWO_NODES, replicas == 2 && !copies);
        addIf(steps, GrowthStep.TWO_VOTERS, group.all().size() == 2);
        addIf(steps, GrowthStep.COPYING_TO_THIRD, replicas == 3 && copies);
        addIf(
                steps,
                GrowthStep.RAISING_QUORUM,
                state.partitions().values().stream()
                        .anyMatch(
                                partition -> partition.effectiveConfiguration().writeQuorum() < writeQuorum));
        return steps;
    }

    /** Counts the running nodes, other than the first, whose controller the metadata does not have. */
    private long joining() {
        Map<String, String> known =
                group.committedState().growth().map(Growth::controllers).orElse(new TreeMap<>());
        return cluster.workers.stream()
                .skip(1)
                .filter(node -> node.isUp() && !controllerOf(node).id.equals(known.get(node.id)))
                .count();
    }

    private static void addIf(Set<GrowthStep> steps, GrowthStep step, boolean holds) {
        if (holds) {
            steps.add(step);
        }
    }
}
