package io.quorate.acceptance.torture.fault;

import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.acceptance.harness.Polling;
import io.quorate.acceptance.harness.Unchecked;
import io.quorate.acceptance.torture.cluster.FaultType;
import io.quorate.acceptance.torture.cluster.NodeUnderTest;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.Violations;
import io.quorate.acceptance.torture.machine.Network;
import io.quorate.acceptance.torture.machine.SlowSyncs;
import io.quorate.acceptance.torture.machine.SmallDisk;
import io.quorate.platform.threads.Pause;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Injects faults of each type. */
public final class FaultInjector {
    private static final Duration REPLACEMENT_TIMEOUT = Duration.ofSeconds(40);
    private static final long REMAINING_DISK_BYTES = TorturedCluster.DISK_RESERVE_BYTES / 2;

    private final TorturedCluster cluster;
    private final NetworkPartitions networkPartitions;
    private final Optional<SmallDisk> smallDisk;
    private final Violations violations;

    public FaultInjector(
            TorturedCluster cluster, Network network, Optional<SmallDisk> smallDisk, Violations violations) {

        this.cluster = cluster;

        this.networkPartitions = new NetworkPartitions(network);
        this.smallDisk = smallDisk;
        this.violations = violations;
    }

    /**
     * Injects a fault.
     *
     * @param random determines the target and the duration
     * @param excluded nodes that must not be targeted
     */
    ActiveFault inject(FaultType kind, SplittableRandom random, Set<String> excluded) {
        return switch (kind) {
            case KILL -> kill(random, worker(random, excluded));
            case KILL_ALL -> killAll(random);
            case KILL_CONTROLLER -> killController(random, activeController(random, excluded));
            case PAUSE -> pause(random, worker(random, excluded));
            case PAUSE_CONTROLLER -> pause(random, controller(random, excluded));
            case LOSE_DISK -> loseDisk(random, worker(random, excluded));
            case OLD_DISK -> restoreStaleDisk(random);
            case RESTART -> restart(random, worker(random, excluded));
            case CUT -> networkPartitions.begin(random, worker(random, excluded), activeController(random, excluded));
            case FILL_DISK -> fillDisk(random, smallDisk.orElseThrow());
            case TARGET_AWAY -> makeTargetUnavailable(random);
            case SLOW_DISK ->
                slowDisk(
                        random, random.nextInt(4) == 0 ? activeController(random, excluded) : worker(random, excluded));
            case PACKET_LOSS ->
                networkPartitions.losePackets(random, worker(random, excluded).id());
        };
    }

    private NodeUnderTest worker(SplittableRandom random, Set<String> excluded) {
        return oneOf(RunPlan.WORKERS, random, excluded);
    }

    private NodeUnderTest controller(SplittableRandom random, Set<String> excluded) {
        NodeUnderTest active = activeController(random, excluded);
        NodeUnderTest any = oneOf(RunPlan.CONTROLLERS, random, excluded);
        return random.nextInt(3) > 0 ? active : any;
    }

    private NodeUnderTest activeController(SplittableRandom random, Set<String> excluded) {
        NodeUnderTest any = oneOf(RunPlan.CONTROLLERS, random, excluded);
        return cluster.view()
                .active()
                .filter(id -> !excluded.contains(id))
                .map(cluster::node)
                .orElse(any);
    }

    private NodeUnderTest oneOf(List<String> ids, SplittableRandom random, Set<String> excluded) {
        List<String> candidates =
                ids.stream().filter(id -> !excluded.contains(id)).toList();
        return cluster.node(candidates.get(random.nextInt(candidates.size())));
    }

    private ActiveFault kill(SplittableRandom random, NodeUnderTest worker) {
        boolean untilReplaced = random.nextBoolean();
        long millis = random.nextLong(500, 5_000);
        long from = System.nanoTime();
        worker.kill();
        String what = "kill -9 of " + worker.id();
        Set<String> affected = Set.of(worker.id());
        return untilReplaced
                ? new ActiveFault(
                        what + " until it is replaced", affected, from, () -> awaitReplaced(worker.id()), worker::start)
                : ActiveFault.timed(what, affected, from, millis, worker::start);
    }

    private void awaitReplaced(String worker) {
        Polling.until(REPLACEMENT_TIMEOUT, () -> {
            ClusterStatus status = cluster.view().status();
            return status.isHealthy(0)
                    && IntStream.range(0, RunPlan.PARTITIONS)
                            .noneMatch(partition -> status.replicas(partition).contains(worker));
        });
    }

    private ActiveFault killAll(SplittableRandom random) {
        long millis = random.nextLong(100, 2_000);
        cluster.killAll();
        return ActiveFault.timed(
                "kill -9 of all processes", Set.of(), ActiveFault.FROM_HEAL, millis, cluster::startAll);
    }

    private ActiveFault killController(SplittableRandom random, NodeUnderTest controller) {
        long millis = random.nextLong(500, 8_000);
        long from = System.nanoTime();
        controller.kill();
        return ActiveFault.timed(
                "kill -9 of the controller " + controller.id(), controller.id(), from, millis, controller::start);
    }

    private ActiveFault pause(SplittableRandom random, NodeUnderTest node) {
        long millis = random.nextLong(300, random.nextBoolean() ? 1_500 : 8_000);
        node.pause();
        return ActiveFault.timed("SIGSTOP of " + node.id(), node.id(), System.nanoTime(), millis, node::resume);
    }

    private ActiveFault loseDisk(SplittableRandom random, NodeUnderTest worker) {
        long millis = random.nextBoolean() ? 0 : random.nextLong(1_000, 9_000);
        long from = System.nanoTime();
        worker.kill();
        worker.loseDisk();
        return ActiveFault.timed("loss of the disk of " + worker.id(), worker.id(), from, millis, worker::start);
    }

    /**
     * Takes a snapshot of one worker's disk and kills a second worker, so that writes reach only the first and a third.
     * Then kills those two, and starts the first on its snapshot together with the second.
     */
    private ActiveFault restoreStaleDisk(SplittableRandom random) {
        NodeUnderTest restored = worker(random, Set.of());
        NodeUnderTest lagging = worker(random, Set.of(restored.id()));
        NodeUnderTest current = worker(random, Set.of(restored.id(), lagging.id()));
        long writingMillis = random.nextLong(1_500, 2_500);
        long millis = random.nextLong(3_000, 6_000);
        long from = System.nanoTime();
        Runnable hold = () -> {
            restored.snapshotDisk();
            lagging.kill();
            Pause.millis(writingMillis);
            current.kill();
            restored.kill();
            restored.restoreDisk();
            restored.start();
            lagging.start();
            Pause.millis(millis);
        };
        String what = "%s restored from a disk snapshot, with %s lagging and %s down"
                .formatted(restored.id(), lagging.id(), current.id());
        return new ActiveFault(
                what + ActiveFault.forDuration(millis),
                Set.of(restored.id(), lagging.id(), current.id()),
                from,
                hold,
                current::start);
    }

    private ActiveFault restart(SplittableRandom random, NodeUnderTest worker) {
        long millis = random.nextLong(0, 3_000);
        long from = System.nanoTime();
        if (!worker.stop()) {
            violations.violation(worker.id() + " did not shut down gracefully in time");
        }
        return ActiveFault.timed("graceful shutdown of " + worker.id(), worker.id(), from, millis, worker::start);
    }

    private ActiveFault fillDisk(SplittableRandom random, SmallDisk disk) {
        boolean completely = random.nextBoolean();
        long millis = random.nextLong(2_000, 6_000);
        NodeUnderTest worker = cluster.node(RunPlan.SMALL_DISK_WORKER);
        long from = System.nanoTime();
        if (completely) {
            worker.allowExit();
        }
        disk.fill(completely ? 0 : REMAINING_DISK_BYTES);
        String how = completely ? " completely full" : " filled beyond its reserve";
        return ActiveFault.timed("disk of " + worker.id() + how, worker.id(), from, millis, () -> {
            disk.free();
            worker.restartAfterAllowedExit();
        });
    }

    private static ActiveFault slowDisk(SplittableRandom random, NodeUnderTest node) {
        Duration delay = random.nextInt(3) == 0 ? SlowSyncs.FOREVER : Duration.ofMillis(random.nextLong(50, 500));
        SlowSyncs slow = node.delaySyncs(delay);
        String how = delay.equals(SlowSyncs.FOREVER) ? " do not return" : " take " + delay.toMillis() + " ms";
        return ActiveFault.timed(
                "syncs of " + node.id() + how,
                node.id(),
                System.nanoTime(),
                random.nextLong(5_000, 15_000),
                slow::close);
    }

    private ActiveFault makeTargetUnavailable(SplittableRandom random) {
        long millis = random.nextLong(2_000, 15_000);
        Path target = cluster.backupTarget();
        Path away = target.resolveSibling("backup-away");
        Unchecked.io(() -> Files.move(target, away));
        return ActiveFault.timed(
                "backup target unavailable",
                Set.of(),
                System.nanoTime(),
                millis,
                () -> Unchecked.io(() -> Files.move(away, target)));
    }
}
