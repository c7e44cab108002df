package io.quorate.simulation.fault;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.ControllerCore;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.Releases;
import io.quorate.simulation.cluster.ReplicaInspector;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedController;
import io.quorate.simulation.cluster.SimulatedControllers;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A simulated operator who drains, upgrades and salvages as the manual describes, concurrently with faults. */
public final class Operator {
    static final long POLL_NANOS = 500 * Now.NANOS_PER_MILLI;
    private static final int MAX_DRAIN_POLLS = 60;

    /** A copy without faults is quick. Given more time, an expiry would end one that waits for a write. */
    private static final int MAX_COPY_POLLS = 8;

    private static final double ROLLBACK_PROBABILITY = 0.3;

    private final SimulatedCluster cluster;
    private final SimulatedControllers controllers;
    private boolean stopped;

    public Operator(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.controllers = cluster.controllers;
    }

    /** Drains the worker, and stops it once it is empty. Cancels the drain after a random timeout. */
    void drain(SimulatedWorker worker, RandomGenerator random, Runnable stop) {
        controllers.drain(worker.id, true);
        long untilNanos =
                cluster.time.nanos() + random.nextInt(random.nextBoolean() ? 3 : MAX_DRAIN_POLLS) * POLL_NANOS;
        pollUntil(() -> {
            if (stopped || !controllers.committedState().drained().contains(worker.id)) {
                return true;
            }
            if (!controllers.committedState().needs(worker.id)) {
                cluster.coverage.record(Coverage.RareEvent.DRAIN_DONE);
                stop.run();
                return true;
            }
            if (cluster.time.nanos() > untilNanos) {
                cluster.coverage.record(Coverage.RareEvent.DRAIN_CANCELLED);
                controllers.drain(worker.id, false);
            }
            return false;
        });
    }

    /** Checks that, without faults, a drain that the controller accepts completes in time. */
    public void checkDrainCompletes() {
        ClusterState state = controllers.committedState();
        SimulatedWorker worker = cluster.workers.stream()
                .filter(each -> state.needs(each.id))
                .findFirst()
                .orElseThrow();
        controllers.drain(worker.id, true);
        Map<PartitionState, Integer> copying = new HashMap<>();
        for (int attempt = 0; attempt < MAX_DRAIN_POLLS && !copying.containsValue(MAX_COPY_POLLS); attempt++) {
            cluster.time.runFor(POLL_NANOS);
            controllers.committedState().partitions().values().stream()
                    .filter(PartitionState::inCatchUpPhase)
                    .forEach(partition -> copying.merge(partition, 1, Integer::sum));
            if (!controllers.committedState().drained().contains(worker.id)
                    || ReplicaInspector.all(worker.core().orElseThrow()).isEmpty()) {
                return;
            }
        }
        throw new Violation(
                Invariant.DRAIN_ENDS,
                worker.id + " still has replicas: "
                        + controllers.committedState().partitions());
    }

    /** Adds controllers that were never started. The group must refuse them before it loses its majority. */
    public void checkGroupKeepsItsMajority() {
        for (int left = controllers.all().size(); left > 0; left--) {
            controllers.change(1, false, List.of());
        }
    }

    void changeGroup(RandomGenerator random) {
        List<SimulatedController> all = controllers.all();
        if (random.nextInt(5) < 2) {
            controllers.change(0, true, List.of(all.get(random.nextInt(all.size()))));
        } else {
            controllers.change(random.nextInt(4) == 0 ? 2 : 1, random.nextInt(4) > 0, List.of());
        }
    }

    /** Performs a rolling upgrade. Each step waits until the active controller has seen the previous one. */
    void upgrade(RandomGenerator random, Consumer<String> restart) {
        Releases releases = cluster.releases;
        List<String> all = releases.older();
        pollUntil(() -> {
            List<String> older = releases.older();
            if (stopped || older.isEmpty()) {
                return true;
            }
            if (active().filter(this::seesOlderNodes).isPresent()) {
                boolean rollBack = random.nextDouble() < ROLLBACK_PROBABILITY;
                List<String> candidates = rollBack ? all : older;
                String process = candidates.get(random.nextInt(candidates.size()));
                if (!releases.upgrade(process)) {
                    releases.rollBack(process);
                    cluster.coverage.record(Coverage.RareEvent.UPGRADE_ROLLED_BACK);
                } else if (older.size() == 1) {
                    cluster.coverage.record(Coverage.RareEvent.UPGRADE_DONE);
                    cluster.coverage.used(Feature.UPGRADE);
                }
                restart.accept(process);
            }
            return false;
        });
    }

    private boolean seesOlderNodes(ControllerCore core) {
        Map<String, Software> known = new TreeMap<>(core.controllers());
        core.workers(cluster.time.now()).forEach(worker -> known.put(worker.worker(), worker.software()));
        return cluster.releases.older().stream()
                .allMatch(id -> known.containsKey(id) && known.get(id).level() < FeatureLevel.CURRENT);
    }

    /** Confirms the salvage only if its plan loses nothing or all workers are up, so that all invariants still hold. */
    void loseControllers(RandomGenerator random) {
        controllers.loseMajority(random);
        pollUntil(() -> {
            active().filter(ControllerCore::awaitsSalvage)
                    .ifPresent(core -> core.salvagePlan(cluster.time.now())
                            .filter(plan -> plan.losses().isEmpty()
                                    || core.workers(cluster.time.now()).stream()
                                                    .filter(Operator::isUp)
                                                    .count()
                                            == cluster.workers.size())
                            .ifPresent(plan -> controllers.salvage(plan.gone())));
            return !controllers.isStale();
        });
    }

    /** Starts no further operations and cancels all drains. */
    void stop() {
        stopped = true;
        AtomicInteger quietPolls = new AtomicInteger();
        pollUntil(() -> {
            List<String> drained = List.copyOf(controllers.committedState().drained());
            drained.forEach(id -> controllers.drain(id, false));
            // A removed worker that returns is drained when it registers, and a paused controller may hold a request.
            return drained.isEmpty()
                    && (cluster.nodes.isEmpty() || (active().isPresent() && quietPolls.incrementAndGet() > 1))
                    && controllers.committedState().workers().size() == cluster.workers.size();
        });
    }

    private static boolean isUp(WorkerView worker) {
        return worker.status() == WorkerView.Status.UP || worker.status() == WorkerView.Status.DRAINING;
    }

    private Optional<ControllerCore> active() {
        return controllers.active().filter(controller -> !controller.isPaused()).flatMap(SimulatedController::core);
    }

    private void pollUntil(BooleanSupplier done) {
        cluster.time.after(POLL_NANOS, () -> {
            if (!done.getAsBoolean()) {
                pollUntil(done);
            }
        });
    }
}
