package io.quorate.acceptance.torture.fault;

import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.acceptance.harness.Polling;
import io.quorate.acceptance.harness.SystemCommand;
import io.quorate.acceptance.harness.Unchecked;
import io.quorate.acceptance.torture.cluster.FaultType;
import io.quorate.acceptance.torture.cluster.NodeUnderTest;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TortureEnvironment;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.machine.SlowSyncs;
import io.quorate.acceptance.torture.machine.SmallDisk;
import io.quorate.platform.threads.Pause;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Injects faults of each type.
 *
 * @param random determines the target and the duration
 * @param excluded nodes that must not be targeted
 */
record FaultInjector(TortureEnvironment environment, SplittableRandom random, Set<String> excluded) {
    private static final Duration REPLACEMENT_TIMEOUT = Duration.ofSeconds(40);
    private static final long REMAINING_DISK_BYTES = TorturedCluster.DISK_RESERVE_BYTES / 2;

    ActiveFault inject(FaultType kind) {
        NetworkPartitions partitions = new NetworkPartitions(environment.network(), random);
        return switch (kind) {
            case KILL -> kill(worker());
            case KILL_ALL -> killAll();
            case POWER_LOSS -> losePower(worker());
            case POWER_LOSS_ALL -> loseAllPower();
            case KILL_CONTROLLER -> killController(activeController());
            case PAUSE -> pause(worker());
            case PAUSE_CONTROLLER -> pause(controller());
            case LOSE_DISK -> loseDisk(worker());
            case OLD_DISK -> restoreStaleDisk();
            case RESTART -> restart(worker());
            case CUT -> partitions.begin(worker().id(), activeController().id());
            case FILL_DISK -> fillDisk(environment.smallDisk().orElseThrow());
            case TARGET_AWAY -> makeTargetUnavailable();
            case SLOW_DISK -> slowDisk(random.nextInt(4) == 0 ? activeController() : worker());
            case PACKET_LOSS -> partitions.losePackets(worker().id());
        };
    }

    private TorturedCluster cluster() {
        return environment.cluster();
    }

    private NodeUnderTest worker() {
        return oneOf(RunPlan.WORKERS, excluded);
    }

    private NodeUnderTest controller() {
        NodeUnderTest active = activeController();
        NodeUnderTest any = oneOf(RunPlan.CONTROLLERS, excluded);
        return random.nextInt(3) > 0 ? active : any;
    }

    private NodeUnderTest activeController() {
        NodeUnderTest any = oneOf(RunPlan.CONTROLLERS, excluded);
        return cluster()
                .view()
                .active()
                .filter(id -> !excluded.contains(id))
                .map(cluster()::node)
                .orElse(any);
    }

    private NodeUnderTest oneOf(List<String> ids, Set<String> except) {
        List<String> candidates =
                ids.stream().filter(id -> !except.contains(id)).toList();
        return cluster().node(candidates.get(random.nextInt(candidates.size())));
    }

    private ActiveFault kill(NodeUnderTest worker) {
        boolean untilReplaced = random.nextBoolean();
        long millis = random.nextLong(500, 5_000);
        worker.kill();
        String what = "kill -9 of " + worker.id();
        if (!untilReplaced) {
            return ActiveFault.timed(what, millis, worker::start, worker.id());
        }
        return new ActiveFault(what + " until it is replaced", Set.of(worker.id()), () -> {
            Polling.until(
                    REPLACEMENT_TIMEOUT,
                    () -> isReplaced(worker.id(), cluster().view().status()));
            worker.start();
        });
    }

    private static boolean isReplaced(String worker, ClusterStatus status) {
        return status.isHealthy(0)
                && IntStream.range(0, RunPlan.PARTITIONS)
                        .noneMatch(partition -> status.replicas(partition).contains(worker));
    }

    private ActiveFault killAll() {
        killWhileSyncsHang(cluster().nodes());
        if (cluster().plan.plants.contains(RunPlan.Plant.VOLATILE_RECORDS)) {
            cluster().nodes().forEach(NodeUnderTest::losePower);
        }
        return ActiveFault.timed("kill -9 of all processes", random.nextLong(100, 2_000), cluster()::startAll);
    }

    private ActiveFault losePower(NodeUnderTest worker) {
        killWhileSyncsHang(List.of(worker));
        worker.losePower();
        return ActiveFault.timed(
                "power failure of " + worker.id(), random.nextLong(100, 5_000), worker::start, worker.id());
    }

    private ActiveFault loseAllPower() {
        long startNanos = System.nanoTime();
        killWhileSyncsHang(cluster().nodes());
        cluster().powerFailures().add(new TorturedCluster.PowerFailure(startNanos, System.nanoTime()));
        cluster().nodes().forEach(NodeUnderTest::losePower);
        return ActiveFault.timed("power failure of all nodes", random.nextLong(100, 2_000), cluster()::startAll);
    }

    /** Kills the nodes at once, after a time in which no worker could sync what it acknowledged in the relaxed database. */
    private void killWhileSyncsHang(Collection<NodeUnderTest> victims) {
        long millis = random.nextLong(500, 2_500);
        List<SlowSyncs> hanging = new ArrayList<>();
        try {
            if (SystemCommand.isRoot() && SystemCommand.find("strace").isPresent()) {
                RunPlan.WORKERS.forEach(id -> hanging.add(cluster().node(id).delaySyncs(SlowSyncs.FOREVER)));
                Pause.millis(millis);
            }
            victims.forEach(NodeUnderTest::beginKill);
        } finally {
            hanging.forEach(SlowSyncs::close);
        }
        victims.forEach(NodeUnderTest::kill);
    }

    private ActiveFault killController(NodeUnderTest controller) {
        long millis = random.nextLong(500, 8_000);
        controller.kill();
        return ActiveFault.timed(
                "kill -9 of the controller " + controller.id(), millis, controller::start, controller.id());
    }

    private ActiveFault pause(NodeUnderTest node) {
        long millis = random.nextLong(300, random.nextBoolean() ? 1_500 : 8_000);
        node.pause();
        return ActiveFault.timed("SIGSTOP of " + node.id(), millis, node::resume, node.id());
    }

    private ActiveFault loseDisk(NodeUnderTest worker) {
        long millis = random.nextBoolean() ? 0 : random.nextLong(1_000, 9_000);
        worker.kill();
        worker.loseDisk();
        return ActiveFault.timed("loss of the disk of " + worker.id(), millis, worker::start, worker.id());
    }

    /**
     * Takes a snapshot of one worker's disk and kills a second worker, so that writes reach only the first and a third.
     * Then kills those two, and starts the first on its snapshot together with the second.
     */
    private ActiveFault restoreStaleDisk() {
        NodeUnderTest restored = worker();
        NodeUnderTest lagging = oneOf(RunPlan.WORKERS, Set.of(restored.id()));
        NodeUnderTest current = oneOf(RunPlan.WORKERS, Set.of(restored.id(), lagging.id()));
        long writingMillis = random.nextLong(1_500, 2_500);
        long millis = random.nextLong(3_000, 6_000);
        String what = "%s restored from a disk snapshot, with %s lagging and %s down for %.1f s"
                .formatted(restored.id(), lagging.id(), current.id(), millis / 1e3);
        return new ActiveFault(what, Set.of(restored.id(), lagging.id(), current.id()), () -> {
            restored.snapshotDisk();
            lagging.kill();
            Pause.millis(writingMillis);
            current.kill();
            restored.kill();
            restored.restoreDisk();
            restored.start();
            lagging.start();
            Pause.millis(millis);
            current.start();
        });
    }

    private ActiveFault restart(NodeUnderTest worker) {
        long millis = random.nextLong(0, 3_000);
        cluster().violations.require(worker.stop(), "%s did not shut down gracefully in time", worker.id());
        return ActiveFault.timed("graceful shutdown of " + worker.id(), millis, worker::start, worker.id());
    }

    private ActiveFault fillDisk(SmallDisk disk) {
        boolean completely = random.nextBoolean();
        NodeUnderTest worker = cluster().node(RunPlan.SMALL_DISK_WORKER);
        if (completely) {
            worker.allowExit();
        }
        disk.fill(completely ? 0 : REMAINING_DISK_BYTES);
        Runnable heal = () -> {
            disk.free();
            worker.restartAfterAllowedExit();
        };
        String how = completely ? " completely full" : " filled beyond its reserve";
        return ActiveFault.timed("disk of " + worker.id() + how, random.nextLong(2_000, 6_000), heal, worker.id());
    }

    private ActiveFault slowDisk(NodeUnderTest node) {
        Duration delay = random.nextInt(3) == 0 ? SlowSyncs.FOREVER : Duration.ofMillis(random.nextLong(50, 500));
        SlowSyncs slow = node.delaySyncs(delay);
        String how = delay.equals(SlowSyncs.FOREVER) ? " do not return" : " take " + delay.toMillis() + " ms";
        return ActiveFault.timed("syncs of " + node.id() + how, random.nextLong(5_000, 15_000), slow::close, node.id());
    }

    private ActiveFault makeTargetUnavailable() {
        Path target = cluster().plan.backupTarget();
        Path away = target.resolveSibling("backup-away");
        Unchecked.io(() -> Files.move(target, away));
        Runnable heal = () -> Unchecked.io(() -> Files.move(away, target));
        return ActiveFault.timed("backup target unavailable", random.nextLong(2_000, 15_000), heal);
    }
}
