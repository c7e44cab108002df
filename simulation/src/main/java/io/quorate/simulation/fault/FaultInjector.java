package io.quorate.simulation.fault;

import io.quorate.core.cluster.Now;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.check.DurabilityCheck;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.FaultKind;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedController;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Event;
import io.quorate.simulation.machine.SimulatedClock;
import io.quorate.simulation.machine.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Injects the planned faults at their scheduled times. */
public final class FaultInjector {
    private static final int MAX_REPLICAS = 5;
    private static final int MAX_CRASH_LOOP = 4;
    private static final long MAX_CLOCK_STEP_MILLIS = 6 * 3_600_000;
    private static final List<Long> CLOCK_ERRORS_MILLIS = List.of(60L, 60L, 5_000L, MAX_CLOCK_STEP_MILLIS);
    private static final long PROPAGATION_MICROS = 20_000;
    private static final long IMMEDIATE_MICROS = 60_000;
    private static final long SHORT_OUTAGE_MICROS = 1_500_000;
    private static final long TIMEOUT_NANOS = 3_000 * Now.NANOS_PER_MILLI;

    private static final double SHRINK_PROBABILITY = 0.25;

    private final SimulatedCluster cluster;
    private final Timeline time;
    private final DurabilityCheck durability;
    private final FaultPlan plan;
    private final LinkFaults links;
    private final Operator operator;
    private final List<Armed> waiting = new ArrayList<>();

    /** Each partition's term when the cluster's write quorum was last 1. */
    private final Map<Integer, Long> singleCopyTerms = new TreeMap<>();

    private boolean stopped;

    private record Armed(FaultPlan.Planned planned, Coverage.Step step, RandomGenerator random) {}

    public FaultInjector(SimulatedCluster cluster, DurabilityCheck durability, FaultPlan plan) {
        this.cluster = cluster;
        this.durability = durability;
        this.time = cluster.time;
        this.plan = plan;
        this.links = new LinkFaults(cluster);
        this.operator = new Operator(cluster);
    }

    public void start() {
        cluster.network.faults(plan.lossProbability(), plan.duplicationProbability(), plan.maxDelayMicros());
        for (FaultPlan.Planned planned : plan.faults()) {
            time.after(planned.atNanos() - time.nanos(), () -> {
                if (!stopped) {
                    inject(planned);
                }
            });
        }
    }

    private void inject(FaultPlan.Planned planned) {
        RandomGenerator random = planned.random();
        planned.trigger()
                .ifPresentOrElse(step -> arm(planned, step, random), () -> inject(planned, anyWorker(random), random));
    }

    /** A cluster-wide fault ignores the worker that triggered it. */
    private void inject(FaultPlan.Planned planned, SimulatedWorker worker, RandomGenerator random) {
        FaultKind kind = planned.kind();
        ClusterState state = cluster.controllers.committedState();
        if (kind.isClusterWide()) {
            cluster.coverage.recordFault(kind, state);
            time.publish(new Event.FaultInjected(planned.number(), kind.cliName(), Optional.empty()));
            injectIntoCluster(kind, random);
        } else {
            cluster.coverage.recordFault(
                    kind, worker.member(), worker.core(), worker.disk().hasUnsynced(), state);
            time.publish(new Event.FaultInjected(planned.number(), kind.cliName(), Optional.of(worker.id)));
            injectIntoWorker(kind, worker, random);
        }
    }

    /** Arms a fault for the first worker that reaches the step. It is dropped after a timeout. */
    private void arm(FaultPlan.Planned planned, Coverage.Step step, RandomGenerator random) {
        Armed armed = new Armed(planned, step, random);
        waiting.add(armed);
        time.after(TIMEOUT_NANOS, () -> waiting.remove(armed));
    }

    /** Fires an armed fault if the worker is in its trigger step. */
    public void afterIteration(SimulatedWorker worker, WorkerCore core) {
        for (Armed armed : waiting) {
            ClusterState state = cluster.controllers.committedState();
            // No fault is planned for that step, because few runs have it.
            if (Coverage.isIn(core, armed.step(), state)
                    || (cluster.has(Feature.RELAXED) && Coverage.isIn(core, Coverage.Step.RELEASED, state))) {
                fire(armed, worker, 1);
                return;
            }
        }
    }

    private void fire(Armed armed, SimulatedWorker worker, long afterNanos) {
        waiting.remove(armed);
        time.after(afterNanos, () -> inject(armed.planned(), worker, armed.random()));
    }

    private void injectIntoCluster(FaultKind kind, RandomGenerator random) {
        switch (kind) {
            case CONTROLLER_CRASH -> crash(anyController(random), random);
            case CONTROLLER_PAUSE -> anyController(random).pause(random.nextLong(50, 8_000) * Now.NANOS_PER_MILLI);
            case TAKEOVER -> cluster.controllers.failOver();
            case SETTINGS -> settings(random);
            case GROUP -> operator.changeGroup(random);
            case RELEASE -> operator.upgrade(random, process -> restart(process, random));
            case LOST_CONTROLLERS -> loseControllers(random);
            case JOIN -> cluster.join();
            case ALL_CLOCKS ->
                time.wallOffset(
                        random.nextInt(3) == 0 ? 0 : random.nextLong(-MAX_CLOCK_STEP_MILLIS, MAX_CLOCK_STEP_MILLIS));
            case SPLIT -> links.split(random);
            default -> cluster.workers.forEach(each -> crash(each, 1_000, SHORT_OUTAGE_MICROS, random));
        }
    }

    private void injectIntoWorker(FaultKind kind, SimulatedWorker worker, RandomGenerator random) {
        switch (kind) {
            case CRASH -> crash(worker, 1_000, random.nextBoolean() ? IMMEDIATE_MICROS : SHORT_OUTAGE_MICROS, random);
            case CRASH_OTHERS -> {
                if (random.nextBoolean()) {
                    links.isolateFromAll(worker, random);
                }
                cluster.workers.stream()
                        .filter(other -> other != worker)
                        .forEach(other -> crash(other, 1_000, IMMEDIATE_MICROS, random));
            }
            case ABSENCE -> crash(worker, 4_000_000, 30_000_000, random);
            case DRAIN -> operator.drain(worker, random, () -> injectIntoWorker(FaultKind.ABSENCE, worker, random));
            case CUT -> links.cut(worker, anyWorker(random), random);
            case ISOLATION -> links.isolate(worker, random);
            case SLOW_LINK -> links.slow(worker, anyWorker(random), random);
            case PAUSE -> worker.pause(random.nextLong(50, 3_000) * Now.NANOS_PER_MILLI);
            case CLOCK -> clock(worker, random);
            case SLOW_DISK -> {
                worker.slowDisk(random.nextLong(20_000, 500_000));
                later(random, 500_000, 5_000_000, () -> worker.slowDisk(0));
            }
            case FULL_DISK -> {
                worker.fullDisk(true);
                later(random, 500_000, 10_000_000, () -> worker.fullDisk(false));
            }
            case LOST_DISK -> loseDisk(worker, random);
            case DAMAGED_LOG -> corruptLog(worker, random);
            case DAMAGED_STORE -> corruptStore(worker, random);
            case OLD_COPY -> staleDisk(worker, random);
            case COMPARISON -> {
                long requestId = random.nextLong(1, Long.MAX_VALUE);
                worker.submit(core -> core.pull(requestId, worker.now()));
            }
            default -> worker.submit(core -> core.checkpoint(worker.now()));
        }
    }

    /** Fires armed faults whose step a metadata commit has started, before the workers learn of it. */
    public void afterMetadataCommit() {
        ClusterState state = cluster.controllers.committedState();
        if (state.settings().filter(each -> each.effectiveWriteQuorum() == 1).isPresent()) {
            state.partitions().forEach((number, partition) -> singleCopyTerms.put(number, partition.term()));
        }
        waiting.stream()
                .filter(armed -> cluster.coverage.stepsOf(state).contains(armed.step()))
                .findFirst()
                .ifPresent(armed ->
                        fire(armed, anyWorker(armed.random()), armed.random().nextLong(1, PROPAGATION_MICROS * 1_000)));
        for (SimulatedWorker worker : cluster.workers) {
            worker.core().ifPresent(core -> afterIteration(worker, core));
        }
    }

    private void crash(SimulatedWorker worker, long shortestMicros, long maxMicros, RandomGenerator random) {
        if (worker.isUp() && worker.mayRestart()) {
            worker.crash();
            later(random, shortestMicros, maxMicros, worker::startIfDown);
        }
    }

    private void crash(SimulatedController controller, RandomGenerator random) {
        if (controller.isUp()) {
            boolean wasActive =
                    cluster.controllers.active().filter(controller::equals).isPresent();
            controller.crash();
            later(random, 300_000, 2_000_000, () -> {
                if (!controller.isUp() && cluster.controllers.all().contains(controller)) {
                    controller.start();
                }
            });
            if (wasActive) {
                cluster.controllers.failOver();
            }
        }
    }

    private void restart(String process, RandomGenerator random) {
        cluster.workers.stream()
                .filter(worker -> worker.id.equals(process))
                .forEach(worker -> crash(worker, 1_000, SHORT_OUTAGE_MICROS, random));
        cluster.controllers.all().stream()
                .filter(controller -> controller.id.equals(process))
                .forEach(controller -> crash(controller, random));
    }

    /** A controller with stale metadata cannot detect a stale disk, and may revert to a write quorum of one. */
    private void loseControllers(RandomGenerator random) {
        if (cluster.releases.older().isEmpty()
                && isNothingCorrupted()
                && cluster.workers.stream().noneMatch(SimulatedWorker::hasStaleDisk)) {
            operator.loseControllers(random);
        }
    }

    private void settings(RandomGenerator random) {
        int replicas = random.nextInt(1, Math.min(MAX_REPLICAS, cluster.processes()) + 1);
        cluster.controllers.configure(replicas, random.nextInt(1, replicas + 1));
    }

    private static void clock(SimulatedWorker worker, RandomGenerator random) {
        long maxMillis = CLOCK_ERRORS_MILLIS.get(random.nextInt(CLOCK_ERRORS_MILLIS.size()));
        worker.clock.wallOffset(random.nextLong(-maxMillis, maxMillis));
        worker.clock.drift(random.nextLong(-SimulatedClock.MAX_DRIFT_PPM, SimulatedClock.MAX_DRIFT_PPM + 1));
    }

    private void loseDisk(SimulatedWorker worker, RandomGenerator random) {
        if (worker.isUp() && mayLose(worker)) {
            worker.crash();
            worker.loseDisk(cluster.newDisk());
            cluster.nodes.ifPresent(nodes -> nodes.loseControllerDisk(worker));
            durability.checkAll();
            later(random, 1_000, 8_000_000, worker::startIfDown);
        }
    }

    /** A worker that detects a corrupt log discards all its data and restarts empty. */
    private void corruptLog(SimulatedWorker worker, RandomGenerator random) {
        if (worker.isUp() && mayLose(worker)) {
            worker.crash();
            if (worker.disk().corrupt(random) && !cluster.hasBug(InjectedBug.HOLE_ANSWERS_FENCE)) {
                cluster.coverage.record(Coverage.RareEvent.CORRUPTION_DETECTED);
                worker.loseDisk(cluster.newDisk());
            }
            durability.checkAll();
            later(random, 1_000, SHORT_OUTAGE_MICROS, worker::startIfDown);
        }
    }

    /**
     * Corrupts a store, unless its replicas may already have been verified for a write quorum of 1, after which one fault
     * can lose data. Sometimes an operator then asks for that quorum, without knowing of the corruption.
     */
    private void corruptStore(SimulatedWorker worker, RandomGenerator random) {
        boolean replicated = cluster.controllers.committedState().partitions().values().stream()
                .allMatch(each -> each.term() > singleCopyTerms.getOrDefault(each.partition(), -1L));
        if (replicated && mayLose(worker)) {
            worker.disk().corruptStore(random);
            if (cluster.nodes.isEmpty() && random.nextDouble() < SHRINK_PROBABILITY) {
                int replicas = random.nextInt(1, 3);
                cluster.controllers.configure(replicas, 1);
                later(random, 2_000_000, 6_000_000, () -> {
                    if (!stopped) {
                        SimulatedCluster.Topology topology = cluster.topology;
                        cluster.controllers.configure(topology.replicas(), topology.writeQuorum());
                    }
                });
            }
        }
    }

    private boolean isNothingCorrupted() {
        return cluster.workers.stream()
                .allMatch(worker -> worker.disk().corrupted().isEmpty());
    }

    /** A corrupt replica counts as lost until it is repaired. */
    private boolean mayLose(SimulatedWorker worker) {
        return cluster.mayLoseDisk(worker)
                && cluster.workers.stream()
                        .allMatch(other ->
                                other == worker || other.disk().corrupted().isEmpty());
    }

    /**
     * Takes a snapshot of the disk, sometimes during a restart. Then rolls the disk back, either to an earlier snapshot
     * or to this one as soon as it is detectably stale.
     */
    private void staleDisk(SimulatedWorker worker, RandomGenerator random) {
        if (random.nextInt(3) == 0) {
            crash(worker, 1_000, IMMEDIATE_MICROS, random);
        }
        int older = worker.staleImages();
        worker.takeImage();
        if (older > 0 && random.nextBoolean()) {
            rollBack(worker, random.nextInt(older), random);
        } else if (random.nextBoolean()) {
            rollBackWhenRecorded(worker, time.nanos() + TIMEOUT_NANOS, random);
        }
    }

    private void rollBackWhenRecorded(SimulatedWorker worker, long untilNanos, RandomGenerator random) {
        if (worker.isLastImageStale()) {
            rollBack(worker, 0, random);
        } else if (time.nanos() < untilNanos) {
            later(random, 1_000, PROPAGATION_MICROS, () -> rollBackWhenRecorded(worker, untilNanos, random));
        }
    }

    private void rollBack(SimulatedWorker worker, int image, RandomGenerator random) {
        if (!stopped && image < worker.staleImages() && worker.isUp() && !worker.hasStaleDisk() && mayLose(worker)) {
            worker.crash();
            worker.restoreImage(image);
            durability.checkAll();
            later(random, 1_000, SHORT_OUTAGE_MICROS, () -> crashLoop(worker, random.nextInt(MAX_CRASH_LOOP)));
        }
    }

    /** Starts the worker after some startups that crash before reaching a controller. */
    private static void crashLoop(SimulatedWorker worker, int failedStarts) {
        for (int i = 0; i < failedStarts && !worker.isUp() && worker.mayRestart(); i++) {
            worker.start();
            worker.crash();
        }
        worker.startIfDown();
    }

    private void later(RandomGenerator random, long fromMicros, long toMicros, Runnable action) {
        time.after(random.nextLong(fromMicros, toMicros) * 1_000, action);
    }

    private SimulatedWorker anyWorker(RandomGenerator random) {
        List<SimulatedWorker> workers = cluster.workers;
        return workers.get(random.nextInt(workers.size()));
    }

    private SimulatedController anyController(RandomGenerator random) {
        List<SimulatedController> all = cluster.controllers.all();
        return all.get(random.nextInt(all.size()));
    }

    /** Repairs all faults and stops injecting new ones. */
    public void stop() {
        stopped = true;
        operator.stop();
        waiting.clear();
        cluster.network.healAll();
        cluster.workers.forEach(worker -> {
            worker.slowDisk(0);
            worker.fullDisk(false);
            worker.clock.wallOffset(0);
            worker.clock.drift(0);
            worker.startIfDown();
            worker.disk()
                    .corrupted()
                    .forEach(partition -> worker.submit(core -> core.corrupted(partition, worker.now())));
        });
        links.notifyLinksUp();
        cluster.controllers.all().stream()
                .filter(controller -> !controller.isUp() && cluster.nodes.isEmpty())
                .forEach(SimulatedController::start);
    }
}
