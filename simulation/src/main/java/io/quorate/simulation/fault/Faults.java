package io.quorate.simulation.fault;

import io.quorate.core.cluster.Now;
import io.quorate.core.port.ControllerService.SettingChange;
import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.check.Durability;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.FaultKind;
import io.quorate.simulation.cluster.Plant;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedController;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Event;
import io.quorate.simulation.machine.SimulatedClock;
import io.quorate.simulation.machine.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Makes what is planned go wrong, each at its time. */
public final class Faults {
    private static final int MOST_REPLICAS = 5;
    private static final int MAX_CRASH_LOOP = 4;
    private static final long HOURS_MILLIS = 6 * 3_600_000;
    private static final List<Long> CLOCK_ERRORS_MILLIS = List.of(60L, 60L, 5_000L, HOURS_MILLIS);
    private static final long DECISION_MICROS = 20_000;
    private static final long AT_ONCE_MICROS = 60_000;
    private static final long SHORT_MICROS = 1_500_000;
    private static final long PATIENCE_NANOS = 3_000 * Now.NANOS_PER_MILLI;

    private final SimulatedCluster world;
    private final Timeline time;
    private final Durability durability;
    private final FaultPlan plan;
    private final LinkFaults links;
    private final Operator operator;
    private final List<Aimed> waiting = new ArrayList<>();
    private boolean over;

    private record Aimed(FaultPlan.Planned planned, Coverage.Step step, RandomGenerator random) {}

    public Faults(SimulatedCluster world, Durability durability, FaultPlan plan) {
        this.world = world;
        this.durability = durability;
        this.time = world.time;
        this.plan = plan;
        this.links = new LinkFaults(world);
        this.operator = new Operator(world);
    }

    public void begin() {
        world.network.faults(plan.lossProbability(), plan.repetitionProbability(), plan.longestDelayMicros());
        for (FaultPlan.Planned planned : plan.faults()) {
            time.after(planned.atNanos() - time.nanos(), () -> {
                if (!over) {
                    strike(planned);
                }
            });
        }
    }

    private void strike(FaultPlan.Planned planned) {
        RandomGenerator random = planned.random();
        planned.aim().ifPresentOrElse(step -> aim(planned, step, random), () -> strike(planned, any(random), random));
    }

    /** What concerns the whole cluster strikes that, whatever worker it waited for. */
    private void strike(FaultPlan.Planned planned, SimulatedWorker worker, RandomGenerator random) {
        if (planned.kind().isOfCluster()) {
            strikeCluster(planned, random);
        } else {
            strikeWorker(planned, worker, random);
        }
    }

    private void strikeCluster(FaultPlan.Planned planned, RandomGenerator random) {
        FaultKind kind = planned.kind();
        world.coverage().strikes(kind, world.controllers().decided());
        time.tell(new Event.Struck(planned.number(), kind.written(), Optional.empty()));
        strikeCluster(kind, random);
    }

    private void strikeWorker(FaultPlan.Planned planned, SimulatedWorker worker, RandomGenerator random) {
        world.coverage()
                .strikes(
                        planned.kind(),
                        worker.member(),
                        worker.core(),
                        worker.disk().hasUnsynced(),
                        world.controllers().decided());
        time.tell(new Event.Struck(planned.number(), planned.kind().written(), Optional.of(worker.id)));
        strikeWorker(planned.kind(), worker, random);
    }

    /** Strikes the first worker that is in the middle of a step, or after a while none. */
    private void aim(FaultPlan.Planned planned, Coverage.Step step, RandomGenerator random) {
        Aimed aimed = new Aimed(planned, step, random);
        waiting.add(aimed);
        time.after(PATIENCE_NANOS, () -> waiting.remove(aimed));
    }

    /** Strikes if the worker is in the middle of a step that a fault waits for. */
    public void afterTurn(SimulatedWorker worker, WorkerCore core) {
        for (Aimed aimed : waiting) {
            if (Coverage.isIn(core, aimed.step(), world.controllers().decided())) {
                hit(aimed, worker, 1);
                return;
            }
        }
    }

    private void hit(Aimed aimed, SimulatedWorker worker, long afterNanos) {
        waiting.remove(aimed);
        time.after(afterNanos, () -> strike(aimed.planned(), worker, aimed.random()));
    }

    private void strikeCluster(FaultKind kind, RandomGenerator random) {
        switch (kind) {
            case CONTROLLER_CRASH -> crash(anyController(random), random);
            case CONTROLLER_PAUSE -> anyController(random).pause(random.nextLong(50, 8_000) * Now.NANOS_PER_MILLI);
            case TAKEOVER -> world.controllers().failOver();
            case SETTINGS -> settings(random);
            case GROUP -> operator.changeGroup(random);
            case RELEASE -> operator.upgrade(random, process -> restart(process, random));
            case LOST_CONTROLLERS -> loseControllers(random);
            case JOIN -> world.join();
            case ALL_CLOCKS ->
                time.wallOffset(random.nextInt(3) == 0 ? 0 : random.nextLong(-HOURS_MILLIS, HOURS_MILLIS));
            case SPLIT -> links.split(random);
            default -> world.workers().forEach(each -> crash(each, 1_000, SHORT_MICROS, random));
        }
    }

    private void strikeWorker(FaultKind kind, SimulatedWorker worker, RandomGenerator random) {
        switch (kind) {
            case CRASH -> crash(worker, 1_000, random.nextBoolean() ? AT_ONCE_MICROS : SHORT_MICROS, random);
            case CRASH_OTHERS -> {
                if (random.nextBoolean()) {
                    links.isolateFromAll(worker, random);
                }
                world.workers().stream()
                        .filter(other -> other != worker)
                        .forEach(other -> crash(other, 1_000, AT_ONCE_MICROS, random));
            }
            case ABSENCE -> crash(worker, 4_000_000, 30_000_000, random);
            case DRAIN -> operator.drain(worker, random, () -> strikeWorker(FaultKind.ABSENCE, worker, random));
            case CUT -> links.cut(worker, any(random), random);
            case ISOLATION -> links.isolate(worker, random);
            case SLOW_LINK -> links.slow(worker, any(random), random);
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
            case DAMAGED_LOG -> damageLog(worker, random);
            case DAMAGED_STORE -> damageStore(worker, random);
            case OLD_COPY -> oldCopy(worker, random);
            case COMPARISON -> {
                long ticket = random.nextLong(1, Long.MAX_VALUE);
                worker.act(core -> core.pull(ticket, worker.now()));
            }
            default -> worker.act(core -> core.checkpoint(worker.now()));
        }
    }

    /** The controllers decided something: whom it meets before it is heard is struck at once. */
    public void afterDecision() {
        if (waiting.isEmpty()) {
            return;
        }
        waiting.stream()
                .filter(aimed ->
                        world.coverage().isIn(aimed.step(), world.controllers().decided()))
                .findFirst()
                .ifPresent(
                        aimed -> hit(aimed, any(aimed.random()), aimed.random().nextLong(1, DECISION_MICROS * 1_000)));
        for (SimulatedWorker worker : world.workers()) {
            worker.core().ifPresent(core -> afterTurn(worker, core));
        }
    }

    private void crash(SimulatedWorker worker, long shortestMicros, long longestMicros, RandomGenerator random) {
        if (worker.isUp() && worker.mayRestart()) {
            worker.crash();
            later(random, shortestMicros, longestMicros, () -> startIfDown(worker));
        }
    }

    private void crash(SimulatedController controller, RandomGenerator random) {
        if (controller.isUp()) {
            boolean wasActive =
                    world.controllers().active().filter(controller::equals).isPresent();
            controller.crash();
            later(random, 300_000, 2_000_000, () -> {
                if (!controller.isUp() && world.controllers().all().contains(controller)) {
                    controller.start();
                }
            });
            if (wasActive) {
                world.controllers().failOver();
            }
        }
    }

    private void restart(String process, RandomGenerator random) {
        world.workers().stream()
                .filter(worker -> worker.id.equals(process))
                .forEach(worker -> crash(worker, 1_000, SHORT_MICROS, random));
        world.controllers().all().stream()
                .filter(controller -> controller.id.equals(process))
                .forEach(controller -> crash(controller, random));
    }

    /** A stale controller cannot tell an old copy of a disk, and may go back to a write quorum of one. */
    private void loseControllers(RandomGenerator random) {
        if (world.releases().older().isEmpty()
                && isNothingDamaged()
                && world.workers().stream().noneMatch(SimulatedWorker::isOnOldCopy)) {
            operator.loseControllers(random);
        }
    }

    private void settings(RandomGenerator random) {
        int replicas = random.nextInt(1, Math.min(MOST_REPLICAS, world.workers().size()) + 1);
        int writeQuorum = random.nextInt(1, replicas + 1);
        if (writeQuorum > 1 || isNothingDamaged()) {
            world.controllers()
                    .active()
                    .ifPresent(active ->
                            active.configure(new SettingChange(Optional.of(replicas), Optional.of(writeQuorum))));
        }
    }

    private static void clock(SimulatedWorker worker, RandomGenerator random) {
        long mostMillis = CLOCK_ERRORS_MILLIS.get(random.nextInt(CLOCK_ERRORS_MILLIS.size()));
        worker.clock.wallOffset(random.nextLong(-mostMillis, mostMillis));
        worker.clock.drift(random.nextLong(-SimulatedClock.MAX_DRIFT_PPM, SimulatedClock.MAX_DRIFT_PPM + 1));
    }

    private void loseDisk(SimulatedWorker worker, RandomGenerator random) {
        if (worker.isUp() && mayLose(worker)) {
            worker.crash();
            worker.loseDisk(world.newDisk());
            durability.checkAll();
            later(random, 1_000, 8_000_000, () -> startIfDown(worker));
        }
    }

    /** A worker that finds its log damaged gives up everything and starts empty. */
    private void damageLog(SimulatedWorker worker, RandomGenerator random) {
        if (worker.isUp() && mayLose(worker)) {
            worker.crash();
            if (worker.disk().damage(random) && !world.isPlanted(Plant.HOLE_ANSWERS_FENCE)) {
                world.coverage().happened(Coverage.Happening.DAMAGE_FOUND);
                worker.loseDisk(world.newDisk());
            }
            durability.checkAll();
            later(random, 1_000, SHORT_MICROS, () -> startIfDown(worker));
        }
    }

    /** Damages a store, unless the only copy that is left could be this one: nobody knows of the damage yet. */
    private void damageStore(SimulatedWorker worker, RandomGenerator random) {
        boolean copiesAreKept = world.controllers()
                .decided()
                .settings()
                .filter(settings -> settings.effectiveWriteQuorum() > 1)
                .isPresent();
        if (copiesAreKept && mayLose(worker)) {
            worker.disk().damageStore(random);
        }
    }

    private boolean isNothingDamaged() {
        return world.workers().stream()
                .allMatch(worker -> worker.disk().damaged().isEmpty());
    }

    /** A damaged replica counts as lost until it is whole again. */
    private boolean mayLose(SimulatedWorker worker) {
        return world.mayLoseDisk(worker)
                && world.workers().stream()
                        .allMatch(other ->
                                other == worker || other.disk().damaged().isEmpty());
    }

    /**
     * Takes a snapshot of the disk, at times during a restart. Then rolls the disk back: to any earlier snapshot, or to
     * this one at the first moment at which it is outside the window that cannot be detected.
     */
    private void oldCopy(SimulatedWorker worker, RandomGenerator random) {
        if (random.nextInt(3) == 0) {
            crash(worker, 1_000, AT_ONCE_MICROS, random);
        }
        int older = worker.oldImages();
        worker.takeImage();
        if (older > 0 && random.nextBoolean()) {
            rollBack(worker, random.nextInt(older), random);
        } else if (random.nextBoolean()) {
            rollBackWhenRecorded(worker, time.nanos() + PATIENCE_NANOS, random);
        }
    }

    private void rollBackWhenRecorded(SimulatedWorker worker, long untilNanos, RandomGenerator random) {
        if (worker.isLastImageOld()) {
            rollBack(worker, 0, random);
        } else if (time.nanos() < untilNanos) {
            later(random, 1_000, DECISION_MICROS, () -> rollBackWhenRecorded(worker, untilNanos, random));
        }
    }

    private void rollBack(SimulatedWorker worker, int image, RandomGenerator random) {
        if (!over && image < worker.oldImages() && worker.isUp() && !worker.isOnOldCopy() && mayLose(worker)) {
            worker.crash();
            worker.restoreImage(image);
            durability.checkAll();
            later(random, 1_000, SHORT_MICROS, () -> crashLoop(worker, random.nextInt(MAX_CRASH_LOOP)));
        }
    }

    /** Starts the worker, after some starts that end before any controller hears of them. */
    private static void crashLoop(SimulatedWorker worker, int failedStarts) {
        for (int i = 0; i < failedStarts && !worker.isUp() && worker.mayRestart(); i++) {
            worker.start();
            worker.crash();
        }
        startIfDown(worker);
    }

    private void later(RandomGenerator random, long fromMicros, long toMicros, Runnable action) {
        time.after(random.nextLong(fromMicros, toMicros) * 1_000, action);
    }

    private SimulatedWorker any(RandomGenerator random) {
        List<SimulatedWorker> workers = world.workers();
        return workers.get(random.nextInt(workers.size()));
    }

    private SimulatedController anyController(RandomGenerator random) {
        List<SimulatedController> all = world.controllers().all();
        return all.get(random.nextInt(all.size()));
    }

    private static void startIfDown(SimulatedWorker worker) {
        if (!worker.isUp()) {
            worker.start();
        }
    }

    /** Mends everything, and makes no further faults. */
    public void end() {
        over = true;
        operator.end();
        waiting.clear();
        world.network.healAll();
        world.workers().forEach(worker -> {
            worker.slowDisk(0);
            worker.fullDisk(false);
            worker.clock.wallOffset(0);
            worker.clock.drift(0);
            startIfDown(worker);
            worker.disk().damaged().forEach(partition -> worker.act(core -> core.damaged(partition, worker.now())));
        });
        links.announceAll();
        world.controllers().all().stream()
                .filter(controller -> !controller.isUp())
                .forEach(SimulatedController::start);
    }
}
