package io.quorate.acceptance.torture.fault;

import io.quorate.acceptance.torture.cluster.ControllerView;
import io.quorate.acceptance.torture.cluster.Standing;
import io.quorate.acceptance.torture.cluster.StrikeKind;
import io.quorate.acceptance.torture.cluster.TortureStage;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.TorturedPart;
import io.quorate.acceptance.torture.cluster.Violations;
import io.quorate.acceptance.torture.machine.Network;
import io.quorate.acceptance.torture.machine.SmallDisk;
import io.quorate.cli.Pause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** Injects faults of each type. */
public final class Strikes {
    private static final Duration REPLACED_LIMIT = Duration.ofSeconds(40);
    private static final long LEFT_ON_DISK_BYTES = TorturedCluster.DISK_RESERVE_BYTES / 2;

    private final TorturedCluster cluster;
    private final ControllerView view;
    private final Cuts cuts;
    private final Optional<SmallDisk> smallDisk;
    private final Violations findings;

    public Strikes(
            TorturedCluster cluster,
            ControllerView view,
            Network network,
            Optional<SmallDisk> smallDisk,
            Violations findings) {
        this.cluster = cluster;
        this.view = view;
        this.cuts = new Cuts(cluster, network);
        this.smallDisk = smallDisk;
        this.findings = findings;
    }

    /**
     * Injects a fault.
     *
     * @param random determines the target and the duration
     * @param spared nodes that must not be targeted
     */
    Strike begin(StrikeKind kind, SplittableRandom random, Set<String> spared) {
        return switch (kind) {
            case KILL -> kill(random, worker(random, spared));
            case KILL_ALL -> killAll(random);
            case KILL_CONTROLLER -> killController(random, activeController(random, spared));
            case PAUSE -> pause(kind, random, worker(random, spared));
            case PAUSE_CONTROLLER -> pause(kind, random, controller(random, spared));
            case LOSE_DISK -> loseDisk(random, worker(random, spared));
            case OLD_DISK -> oldDisk(random);
            case RESTART -> restart(random, worker(random, spared));
            case CUT -> cuts.begin(random, worker(random, spared), activeController(random, spared));
            case FILL_DISK -> fillDisk(random, smallDisk.orElseThrow());
            case TARGET_AWAY -> targetAway(random);
        };
    }

    private TorturedPart worker(SplittableRandom random, Set<String> spared) {
        return oneOf(cluster.workerIds(), random, spared);
    }

    private TorturedPart controller(SplittableRandom random, Set<String> spared) {
        TorturedPart active = activeController(random, spared);
        TorturedPart any = oneOf(cluster.controllerIds(), random, spared);
        return random.nextInt(3) > 0 ? active : any;
    }

    private TorturedPart activeController(SplittableRandom random, Set<String> spared) {
        TorturedPart any = oneOf(cluster.controllerIds(), random, spared);
        return view.active()
                .filter(id -> !spared.contains(id))
                .map(cluster::part)
                .orElse(any);
    }

    private TorturedPart oneOf(List<String> ids, SplittableRandom random, Set<String> spared) {
        List<String> candidates =
                ids.stream().filter(id -> !spared.contains(id)).toList();
        return cluster.part(candidates.get(random.nextInt(candidates.size())));
    }

    private Strike kill(SplittableRandom random, TorturedPart worker) {
        boolean untilReplaced = random.nextBoolean();
        long millis = random.nextLong(500, 5_000);
        long from = System.nanoTime();
        worker.kill();
        Runnable hold = untilReplaced ? () -> awaitReplaced(worker.id()) : lasting(millis);
        String what = "kill -9 of " + worker.id() + (untilReplaced ? " until it is replaced" : lasts(millis));
        return new Strike(StrikeKind.KILL, what, Set.of(worker.id()), from, hold, worker::start);
    }

    private void awaitReplaced(String worker) {
        ControllerView.await(REPLACED_LIMIT, () -> {
            Standing standing = view.standing();
            return standing.isWhole()
                    && standing.replicas().values().stream().noneMatch(replicas -> replicas.contains(worker));
        });
    }

    private Strike killAll(SplittableRandom random) {
        long millis = random.nextLong(100, 2_000);
        cluster.killAll();
        return new Strike(
                StrikeKind.KILL_ALL,
                "kill -9 of all processes" + lasts(millis),
                Set.of(),
                Strike.FROM_HEAL,
                lasting(millis),
                cluster::startAll);
    }

    private Strike killController(SplittableRandom random, TorturedPart controller) {
        long millis = random.nextLong(500, 8_000);
        long from = System.nanoTime();
        controller.kill();
        return new Strike(
                StrikeKind.KILL_CONTROLLER,
                "kill -9 of the controller " + controller.id() + lasts(millis),
                Set.of(controller.id()),
                from,
                lasting(millis),
                controller::start);
    }

    private Strike pause(StrikeKind kind, SplittableRandom random, TorturedPart part) {
        long millis = random.nextLong(300, random.nextBoolean() ? 1_500 : 8_000);
        part.pause();
        return new Strike(
                kind,
                "SIGSTOP of " + part.id() + lasts(millis),
                Set.of(part.id()),
                System.nanoTime(),
                lasting(millis),
                part::resume);
    }

    private Strike loseDisk(SplittableRandom random, TorturedPart worker) {
        long millis = random.nextBoolean() ? 0 : random.nextLong(1_000, 9_000);
        long from = System.nanoTime();
        worker.kill();
        worker.loseDisk();
        return new Strike(
                StrikeKind.LOSE_DISK,
                "loss of the disk of " + worker.id() + lasts(millis),
                Set.of(worker.id()),
                from,
                lasting(millis),
                worker::start);
    }

    /**
     * Takes a snapshot of one worker's disk and kills a second worker, so that writes reach only the first and a third.
     * Then kills those two, and starts the first on its snapshot together with the second.
     */
    private Strike oldDisk(SplittableRandom random) {
        TorturedPart restored = worker(random, Set.of());
        TorturedPart behind = worker(random, Set.of(restored.id()));
        TorturedPart current = worker(random, Set.of(restored.id(), behind.id()));
        long writingMillis = random.nextLong(1_500, 2_500);
        long millis = random.nextLong(3_000, 6_000);
        long from = System.nanoTime();
        Runnable hold = () -> {
            restored.snapshotDisk();
            behind.kill();
            Pause.millis(writingMillis);
            current.kill();
            restored.kill();
            restored.restoreDisk();
            restored.start();
            behind.start();
            Pause.millis(millis);
        };
        String what = "%s restored from a disk snapshot, with %s lagging and %s down"
                .formatted(restored.id(), behind.id(), current.id());
        return new Strike(
                StrikeKind.OLD_DISK,
                what + lasts(millis),
                Set.of(restored.id(), behind.id(), current.id()),
                from,
                hold,
                current::start);
    }

    private Strike restart(SplittableRandom random, TorturedPart worker) {
        long millis = random.nextLong(0, 3_000);
        long from = System.nanoTime();
        if (!worker.stop()) {
            findings.violation(worker.id() + " did not shut down gracefully in time");
        }
        return new Strike(
                StrikeKind.RESTART,
                "graceful shutdown of " + worker.id() + lasts(millis),
                Set.of(worker.id()),
                from,
                lasting(millis),
                worker::start);
    }

    private Strike fillDisk(SplittableRandom random, SmallDisk disk) {
        boolean toTheBrim = random.nextBoolean();
        long millis = random.nextLong(2_000, 6_000);
        TorturedPart worker = cluster.part(TortureStage.onSmallDisk(cluster.workerIds()));
        long from = System.nanoTime();
        if (toTheBrim) {
            worker.excuseEnd();
        }
        disk.fill(toTheBrim ? 0 : LEFT_ON_DISK_BYTES);
        String how = toTheBrim ? " completely full" : " filled beyond its reserve";
        return new Strike(
                StrikeKind.FILL_DISK,
                "disk of " + worker.id() + how + lasts(millis),
                Set.of(worker.id()),
                from,
                lasting(millis),
                () -> {
                    disk.free();
                    worker.startAfterExcuse();
                });
    }

    private Strike targetAway(SplittableRandom random) {
        long millis = random.nextLong(2_000, 15_000);
        Path target = cluster.backupTarget();
        Path away = target.resolveSibling("backup-away");
        move(target, away);
        return new Strike(
                StrikeKind.TARGET_AWAY,
                "backup target unavailable" + lasts(millis),
                Set.of(),
                System.nanoTime(),
                lasting(millis),
                () -> move(away, target));
    }

    private static void move(Path from, Path to) {
        try {
            Files.move(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String lasts(long millis) {
        return " for %.1f s".formatted(millis / 1e3);
    }

    static Runnable lasting(long millis) {
        return () -> Pause.millis(millis);
    }
}
