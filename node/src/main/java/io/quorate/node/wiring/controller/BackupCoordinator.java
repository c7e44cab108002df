package io.quorate.node.wiring.controller;

import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.BackupState;
import io.quorate.core.backup.Restore;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.controller.ControllerCore;
import io.quorate.core.controller.backup.BackupScheduler;
import io.quorate.core.controller.backup.RestoreScheduler;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.Message;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.port.BackupService;
import io.quorate.core.port.BackupService.Timeline;
import io.quorate.core.port.ControllerService;
import io.quorate.storage.backup.Archive;
import io.quorate.storage.backup.BackupSecrets;
import io.quorate.storage.backup.RestoredSettings;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops backups and restores, and drives their rounds on the active controller. Confined to its event loop.
 */
final class BackupCoordinator implements BackupService {
    private static final Logger LOG = LoggerFactory.getLogger(BackupCoordinator.class);

    /** The delay between starting a round and writing the catalog, in which most workers reply. */
    private static final long REPLY_WAIT_MILLIS = 200;

    private final Vertx vertx;
    private final ControllerLoop loop;
    private final ControllerService controller;
    private final BackupSecrets secrets;
    private final ClusterState state;
    private final long timer;

    /** The workers that have acknowledged that the backup has stopped. */
    private final Set<String> stopped = new HashSet<>();

    private Optional<RunningBackup> backup = Optional.empty();
    private Optional<RestoreScheduler> restore = Optional.empty();
    private boolean isRestoringConfig;

    /** The restore whose Redis settings this controller has committed, and when. */
    private @Nullable Restore configured;

    private long configuredNanos;
    private long nextToken = new SecureRandom().nextLong();

    BackupCoordinator(Vertx vertx, ControllerLoop loop, ControllerService controller, BackupSecrets secrets) {
        this.vertx = vertx;
        this.loop = loop;
        this.controller = controller;
        this.secrets = secrets;
        this.state = loop.core.state();
        this.timer = vertx.setPeriodic(BackupScheduler.ROUND_MILLIS, _ -> round());
    }

    private void round() {
        boolean isActive = loop.core.active() && !loop.core.awaitsSalvage();
        BackupState committed = isActive ? state.backup() : BackupState.NONE;
        backup = committed
                .plan()
                .flatMap(plan -> backup.filter(running -> running.plan.equals(plan) && !running.isEmptied)
                        .or(() -> startRunning(plan)));
        restore = committed
                .restore()
                .filter(last -> !last.isFinished())
                .map(pending -> restore.filter(running -> running.restore.equals(pending))
                        .orElseGet(() -> new RestoreScheduler(pending, state, loop.now())));
        backup.ifPresent(running -> {
            running.scheduler
                    .nextRound(loop.core.map(), loop.core.round(loop.now()), loop.now())
                    .forEach(this::send);
            vertx.setTimer(REPLY_WAIT_MILLIS, _ -> backup.ifPresent(RunningBackup::write));
        });
        if (committed.plan().isPresent() || committed.equals(BackupState.NONE)) {
            stopped.clear();
        } else {
            state.workers().keySet().stream()
                    .filter(worker -> !stopped.contains(worker))
                    .forEach(worker -> send(worker, new BackupMessage.Stopped()));
        }
        restore.ifPresent(running -> running.nextRound().forEach((member, request) -> send(member.worker(), request)));
        advanceRestore();
    }

    /** Returns empty until the writer's ID is committed. */
    private Optional<RunningBackup> startRunning(BackupPlan plan) {
        if (state.backup().tokens().contains(nextToken)) {
            return Optional.of(new RunningBackup(plan, nextToken++, loop, secrets));
        }
        propose(state.backup().withToken(nextToken), _ -> {});
        return Optional.empty();
    }

    private void send(String worker, BackupMessage message) {
        loop.sendIfConnected(worker, new Message.Backup(message));
    }

    void received(String worker, BackupMessage message) {
        switch (message) {
            case BackupMessage.CommitPositions positions ->
                backup.ifPresent(running -> running.scheduler.received(positions, state.redisConfig(), loop.now()));
            case BackupMessage.Stored stored ->
                backup.ifPresent(running -> running.scheduler.received(worker, stored, loop.now()));
            case BackupMessage.Stopped _ -> stopped.add(worker);
            case BackupMessage.RestoreProgress progress -> {
                restore.ifPresent(running -> running.received(worker, progress, loop.now()));
                advanceRestore();
            }
            case BackupMessage.Round _, BackupMessage.RestoreRequest _ -> {}
        }
    }

    private void advanceRestore() {
        restore.filter(running -> state.backup().restore().equals(Optional.of(running.restore)))
                .filter(running ->
                        running.restore.stage() != Restore.Stage.INSTALLING || hasRedisConfig(running.restore))
                .flatMap(running -> running.next(loop.now()))
                .ifPresent(next -> propose(state.backup().withRestore(next), _ -> {}));
    }

    /**
     * Whether the workers have had the time to receive the restored Redis settings, so that no leader starts with the
     * former limits. Restores them if necessary. After a failure, the next round tries again.
     */
    private boolean hasRedisConfig(Restore installing) {
        if (installing.equals(configured)) {
            return loop.now().hasElapsed(configuredNanos, BackupScheduler.ROUND_MILLIS);
        }
        if (!isRestoringConfig) {
            isRestoringConfig = true;
            Consumer<Optional<String>> ended = problem -> {
                isRestoringConfig = false;
                problem.ifPresent(text -> LOG.warn("The restore of the Redis settings is blocked: {}", text));
                configured = problem.isEmpty() ? installing : null;
                configuredNanos = loop.now().monotonicNanos();
            };
            RedisConfig own = state.redisConfig();
            runOnTarget(
                    installing.target(),
                    archive -> RestoredSettings.of(archive, installing.restorePoint(), own),
                    config -> {
                        if (config.equals(state.redisConfig())) {
                            ended.accept(Optional.empty());
                        } else {
                            loop.submit(new AdminRequest.SetRedis(config), ended);
                        }
                    },
                    ended);
        }
        return false;
    }

    private void propose(BackupState next, Consumer<Optional<String>> callback) {
        loop.submit(new AdminRequest.SetBackup(next), problem -> {
            if (problem.isEmpty()) {
                round();
            }
            callback.accept(problem);
        });
    }

    /** Runs blocking work on a target, provided that the cluster has partitions . */
    private <T> void runOnTarget(
            String target, Function<Archive, T> work, Consumer<T> then, Consumer<Optional<String>> onRejected) {
        if (state.partitions().isEmpty()) {
            onRejected.accept(Optional.of("The cluster has no partitions yet. Start its workers."));
        } else {
            RunningBackup.runOnTarget(loop, () -> work.apply(Archive.at(target, secrets)), then, onRejected);
        }
    }

    @Override
    public void start(String target, long everyMillis, long bytesPerSecond, Consumer<Optional<String>> callback) {
        List<Long> tokens = state.backup().tokens();
        Optional<Archive.Label> label =
                state.cluster().map(cluster -> new Archive.Label(cluster, 0, state.access(), state.redisConfig()));
        runOnTarget(
                target,
                archive -> {
                    archive.claim(label.orElseThrow());
                    archive.checkLastWriter(tokens);
                    return new BackupPlan(
                            target, everyMillis, bytesPerSecond, loop.now().wallMillis());
                },
                plan -> propose(state.backup().withPlan(Optional.of(plan)), callback),
                callback);
    }

    @Override
    public void stop(Consumer<Optional<String>> callback) {
        if (state.backup().plan().isEmpty()) {
            callback.accept(Optional.empty());
        } else {
            propose(state.backup().withPlan(Optional.empty()), callback);
        }
    }

    @Override
    public void restore(String target, RestorePoint.Location location, Consumer<Optional<String>> callback) {
        runOnTarget(
                target,
                archive -> archive.restorePoint(location),
                point -> restore(target, location, point, callback),
                callback);
    }

    private void restore(
            String target, RestorePoint.Location location, RestorePoint point, Consumer<Optional<String>> callback) {
        Optional<Restore> before = state.backup().restore();
        int partitions = point.positions().size();
        if (partitions != state.partitions().size()) {
            callback.accept(Optional.of("The backup has " + partitions + " partitions, but this cluster has "
                    + state.partitions().size() + ". Create the new cluster with PARTITIONS=" + partitions + "."));
        } else if (point.partitioner() != loop.core.map().partitioner()) {
            callback.accept(
                    Optional.of("The backup has the partitioner " + point.partitioner() + ", but this cluster has "
                            + loop.core.map().partitioner() + ". Create the new cluster with PARTITIONER="
                            + point.partitioner() + ", or copy the keys with --prefix ''."));
        } else if (before.filter(last -> !last.isFinished() && last.stage() != Restore.Stage.INSTALLING)
                .isPresent()) {
            callback.accept(Optional.of("Another restore is starting. Try again in a few seconds."));
        } else {
            long term = state.partitions().values().stream()
                    .mapToLong(PartitionState::term)
                    .max()
                    .orElseThrow();
            propose(
                    state.backup()
                            .withRestore(Restore.of(
                                    target,
                                    location,
                                    point,
                                    term,
                                    before,
                                    loop.now().wallMillis())),
                    callback);
        }
    }

    @Override
    public void restoreUsers(String target, Consumer<Optional<String>> callback) {
        runOnTarget(
                target,
                Archive::label,
                label -> controller.access(rules -> rules.withUsersOf(label.access()), callback),
                callback);
    }

    @Override
    public void flush(Runnable callback) {
        backup.ifPresentOrElse(running -> running.flush(callback), callback);
    }

    @Override
    public Optional<Timeline> timeline() {
        return backup.flatMap(running -> running.timeline.latest());
    }

    @Override
    public Status status() {
        Now now = loop.now();
        Optional<BackupScheduler> scheduler = backup.map(running -> running.scheduler);
        Optional<RestorePoint> newest = scheduler.flatMap(BackupScheduler::newest);
        long sinceMillis = scheduler
                .flatMap(BackupScheduler::current)
                .map(RestorePoint::startedMillis)
                .or(() -> state.backup().plan().map(BackupPlan::startedMillis))
                .orElse(now.wallMillis());
        return new Status(
                state.backup(),
                newest,
                Math.abs(now.wallMillis() - sinceMillis),
                scheduler.map(running -> running.fullBackupsDue(now)).orElse(0),
                scheduler.map(BackupScheduler::spooledBytes).orElse(0L),
                restore.map(RestoreScheduler::replicasLeft).orElse(0),
                restore.map(running -> running.problems(now))
                        .or(() -> backup.map(RunningBackup::problems))
                        .orElse(
                                loop.core.awaitsSalvage()
                                                && state.backup().plan().isPresent()
                                        ? List.of(ControllerCore.AWAITS_SALVAGE)
                                        : List.of()));
    }

    void close() {
        vertx.cancelTimer(timer);
        backup = Optional.empty();
    }
}
