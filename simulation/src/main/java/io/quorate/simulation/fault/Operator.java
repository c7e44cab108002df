package io.quorate.simulation.fault;

import io.quorate.core.cluster.Level;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.ControllerCore;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Releases;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedController;
import io.quorate.simulation.cluster.SimulatedControllers;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Promise;
import io.quorate.simulation.machine.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Somebody who drains, upgrades and salvages by the manual, while everything else goes wrong. */
public final class Operator {
    private static final long LOOK_NANOS = 500 * Now.NANOS_PER_MILLI;
    private static final int LOOKS_AT_A_DRAIN = 60;
    private static final double SHARE_TAKEN_BACK = 0.3;

    private final SimulatedCluster world;
    private final SimulatedControllers controllers;
    private boolean over;

    public Operator(SimulatedCluster world) {
        this.world = world;
        this.controllers = world.controllers();
    }

    /** Drains the worker, and stops it if it is empty before patience runs out; otherwise calls the drain off. */
    void drain(SimulatedWorker worker, RandomGenerator random, Runnable stop) {
        controllers.active().ifPresent(active -> active.drain(worker.id, true));
        long untilNanos = world.time.nanos() + random.nextInt(random.nextBoolean() ? 3 : LOOKS_AT_A_DRAIN) * LOOK_NANOS;
        lookUntil(() -> {
            if (over || !controllers.decided().drained().contains(worker.id)) {
                return true;
            }
            if (!controllers.decided().needs(worker.id)) {
                world.coverage().happened(Coverage.Happening.DRAIN_DONE);
                stop.run();
                return true;
            }
            if (world.time.nanos() > untilNanos) {
                world.coverage().happened(Coverage.Happening.DRAIN_CALLED_OFF);
                controllers.active().ifPresent(active -> active.drain(worker.id, false));
            }
            return false;
        });
    }

    /** Without faults, drains a worker if one can be spared: within a while it holds nothing. */
    public void drainInCalm() {
        SimulatedWorker worker = world.workers().getFirst();
        controllers.active().ifPresent(active -> active.drain(worker.id, true));
        for (int look = 0; look < LOOKS_AT_A_DRAIN; look++) {
            world.time.runUntil(world.time.nanos() + LOOK_NANOS);
            if (!controllers.decided().drained().contains(worker.id)
                    || worker.core().orElseThrow().inspect().isEmpty()) {
                return;
            }
        }
        throw new Violation(
                Promise.DRAIN_ENDS,
                worker.id + " still has replicas: " + controllers.decided().partitions());
    }

    void changeGroup(RandomGenerator random) {
        List<SimulatedController> all = controllers.all();
        if (random.nextInt(5) < 2) {
            controllers.change(0, true, List.of(all.get(random.nextInt(all.size()))));
        } else {
            controllers.change(random.nextInt(4) == 0 ? 2 : 1, random.nextInt(4) > 0, List.of());
        }
    }

    /** Replaces one process after the other, each when the active controller has seen the one before. */
    void upgrade(RandomGenerator random, Consumer<String> restart) {
        Releases releases = world.releases();
        List<String> all = releases.older();
        lookUntil(() -> {
            List<String> older = releases.older();
            if (over || older.isEmpty()) {
                return true;
            }
            if (active().filter(this::knowsTheOlder).isPresent()) {
                boolean back = random.nextDouble() < SHARE_TAKEN_BACK;
                List<String> among = back ? all : older;
                String process = among.get(random.nextInt(among.size()));
                if (!releases.upgrade(process)) {
                    releases.takeBack(process);
                    world.coverage().happened(Coverage.Happening.RELEASE_TAKEN_BACK);
                } else if (older.size() == 1) {
                    world.coverage().happened(Coverage.Happening.UPGRADE_DONE);
                }
                restart.accept(process);
            }
            return false;
        });
    }

    private boolean knowsTheOlder(ControllerCore core) {
        Map<String, Software> known = new TreeMap<>(core.controllers());
        core.workers(world.time.now()).forEach(worker -> known.put(worker.worker(), worker.software()));
        return world.releases().older().stream()
                .allMatch(id -> known.containsKey(id) && known.get(id).level() < Level.CURRENT);
    }

    /** Confirms the salvage when its plan says that nothing is lost, or every worker is heard: then all promises hold. */
    void loseControllers(RandomGenerator random) {
        controllers.loseMajority(random);
        lookUntil(() -> {
            active().filter(ControllerCore::hearing)
                    .ifPresent(core -> core.salvagePlan(world.time.now())
                            .filter(plan -> plan.losses().isEmpty()
                                    || core.workersUp() == world.workers().size())
                            .ifPresent(
                                    plan -> controllers.active().orElseThrow().salvage(plan.gone())));
            return !controllers.isStale();
        });
    }

    /** Begins nothing further, and calls every drain off. */
    void end() {
        over = true;
        lookUntil(() -> {
            List<String> drained = List.copyOf(controllers.decided().drained());
            controllers.active().ifPresent(active -> drained.forEach(id -> active.drain(id, false)));
            // A forgotten worker that returns is drained when it registers.
            return drained.isEmpty()
                    && controllers.decided().workers().size() == world.workers().size();
        });
    }

    private Optional<ControllerCore> active() {
        return controllers.active().filter(controller -> !controller.isPaused()).flatMap(SimulatedController::core);
    }

    private void lookUntil(BooleanSupplier done) {
        world.time.after(LOOK_NANOS, () -> {
            if (!done.getAsBoolean()) {
                lookUntil(done);
            }
        });
    }
}
