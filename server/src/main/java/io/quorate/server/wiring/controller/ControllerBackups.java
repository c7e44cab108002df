package io.quorate.server.wiring.controller;

import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.BackupState;
import io.quorate.core.backup.Mark;
import io.quorate.core.backup.Restore;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.ControllerCore;
import io.quorate.core.controller.ControllerInput;
import io.quorate.core.controller.backup.BackupRounds;
import io.quorate.core.controller.backup.RestoreRounds;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.Message;
import io.quorate.core.port.BackupService;
import io.quorate.core.port.ControllerService;
import io.quorate.server.backup.Archive;
import io.quorate.server.backup.BackupSecrets;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Starts and stops backups and restores, and runs their rounds while this controller is active. Used on its event loop. */
final class ControllerBackups implements BackupService {
    /** The catalog is written so long after a round was asked, when most workers have answered. */
    private static final long ANSWERS_MILLIS = 200;

    private final Vertx vertx;
    private final ControllerLoop loop;
    private final ControllerService controller;
    private final BackupSecrets secrets;
    private final ClusterState state;
    private final long timer;

    /** The workers that know that there is no backup. */
    private final Set<String> stopped = new HashSet<>();

    private Optional<RunningBackup> backup = Optional.empty();
    private Optional<RestoreRounds> restore = Optional.empty();
    private long nextToken = new SecureRandom().nextLong();

    ControllerBackups(Vertx vertx, ControllerLoop loop, ControllerService controller, BackupSecrets secrets) {
        this.vertx = vertx;
        this.loop = loop;
        this.controller = controller;
        this.secrets = secrets;
        this.state = loop.core().state();
        this.timer = vertx.setPeriodic(BackupRounds.ROUND_MILLIS, _ -> round());
    }

    private void round() {
        boolean decides = loop.core().active() && !loop.core().hearing();
        BackupState decided = decides ? state.backup() : BackupState.NONE;
        backup = decided.plan()
                .flatMap(plan ->
                        backup.filter(running -> running.plan.equals(plan)).or(() -> begin(plan)));
        restore = decided.restore()
                .filter(last -> !last.isOver())
                .map(wanted -> restore.filter(running -> running.restore().equals(wanted))
                        .orElseGet(() -> new RestoreRounds(wanted, state, loop.now())));
        backup.ifPresent(running -> {
            running.rounds.ask(loop.core().map(), loop.now()).forEach(this::send);
            vertx.setTimer(ANSWERS_MILLIS, _ -> backup.ifPresent(RunningBackup::write));
        });
        if (decided.plan().isPresent() || decided.equals(BackupState.NONE)) {
            stopped.clear();
        } else {
            state.workers().keySet().stream()
                    .filter(worker -> !stopped.contains(worker))
                    .forEach(worker -> send(worker, new BackupMessage.Stopped()));
        }
        restore.ifPresent(running -> running.ask().forEach((member, wanted) -> send(member.worker(), wanted)));
        advanceRestore();
    }

    /** Empty until the token is decided. */
    private Optional<RunningBackup> begin(BackupPlan plan) {
        if (state.backup().tokens().contains(nextToken)) {
            return Optional.of(new RunningBackup(plan, nextToken++, loop, secrets));
        }
        decide(state.backup().withToken(nextToken), _ -> {});
        return Optional.empty();
    }

    private void send(String worker, BackupMessage message) {
        loop.sendIfConnected(worker, new Message.Backup(message));
    }

    void heard(String worker, BackupMessage message) {
        switch (message) {
            case BackupMessage.Ends ends -> backup.ifPresent(running -> running.rounds.heard(ends, loop.now()));
            case BackupMessage.Stored stored ->
                backup.ifPresent(running -> running.rounds.heard(worker, stored, loop.now()));
            case BackupMessage.Stopped _ -> stopped.add(worker);
            case BackupMessage.RestoreProgress progress -> {
                restore.ifPresent(running -> running.heard(worker, progress, loop.now()));
                advanceRestore();
            }
            case BackupMessage.Round _, BackupMessage.RestoreWanted _ -> {}
        }
    }

    private void advanceRestore() {
        restore.filter(running -> state.backup().restore().equals(Optional.of(running.restore())))
                .flatMap(running -> running.next(loop.now()))
                .ifPresent(next -> decide(state.backup().withRestore(next), _ -> {}));
    }

    private void decide(BackupState next, Consumer<Optional<String>> whenDone) {
        // The answer comes in the middle of the core's turn, which has to end before it takes another input.
        long ticket = loop.setting(problem -> loop.act(() -> {
            if (problem.isEmpty()) {
                round();
            }
            whenDone.accept(problem);
        }));
        loop.input(new ControllerInput.BackupRequested(ticket, next));
    }

    /** Does work at a target, if the cluster is far enough for backups. */
    private <T> void atTarget(
            String target, Function<Archive, T> work, Consumer<T> then, Consumer<Optional<String>> whenRefused) {
        if (state.partitions().isEmpty()) {
            whenRefused.accept(Optional.of("the cluster has no partitions yet: start its workers"));
        } else if (state.level() < BackupState.LEVEL) {
            whenRefused.accept(loop.core().lacking(BackupState.LEVEL));
        } else {
            RunningBackup.atTarget(loop, () -> work.apply(Archive.at(target, secrets)), then, whenRefused);
        }
    }

    @Override
    public void start(String target, long everyMillis, long bytesPerSecond, Consumer<Optional<String>> whenDone) {
        List<Long> tokens = state.backup().tokens();
        Optional<Archive.Label> label = state.cluster().map(cluster -> new Archive.Label(cluster, 0, state.access()));
        atTarget(
                target,
                archive -> {
                    archive.claim(label.orElseThrow());
                    archive.continuing(tokens);
                    return new BackupPlan(
                            target, everyMillis, bytesPerSecond, loop.now().wallMillis());
                },
                plan -> decide(state.backup().withPlan(Optional.of(plan)), whenDone),
                whenDone);
    }

    @Override
    public void stop(Consumer<Optional<String>> whenDone) {
        if (state.backup().plan().isEmpty()) {
            whenDone.accept(Optional.empty());
        } else {
            decide(state.backup().withPlan(Optional.empty()), whenDone);
        }
    }

    @Override
    public void restore(String target, Mark.Place place, Consumer<Optional<String>> whenDone) {
        atTarget(target, archive -> archive.mark(place), mark -> restore(target, place, mark, whenDone), whenDone);
    }

    private void restore(String target, Mark.Place place, Mark mark, Consumer<Optional<String>> whenDone) {
        Optional<Restore> before = state.backup().restore();
        int partitions = mark.ends().size();
        if (partitions != state.partitions().size()) {
            whenDone.accept(Optional.of("the backup has " + partitions + " partitions, and this cluster "
                    + state.partitions().size() + ": create the new cluster with PARTITIONS=" + partitions));
        } else if (before.filter(last -> !last.isOver() && last.stage() != Restore.Stage.INSTALLING)
                .isPresent()) {
            whenDone.accept(Optional.of("another restore is just beginning: try again in some seconds"));
        } else {
            long term = state.partitions().values().stream()
                    .mapToLong(PartitionState::term)
                    .max()
                    .orElseThrow();
            decide(
                    state.backup()
                            .withRestore(Restore.of(
                                    target,
                                    place,
                                    mark,
                                    term,
                                    before,
                                    loop.now().wallMillis())),
                    whenDone);
        }
    }

    @Override
    public void restoreUsers(String target, Consumer<Optional<String>> whenDone) {
        atTarget(
                target,
                Archive::label,
                label -> controller.access(rules -> rules.withUsersOf(label.access()), whenDone),
                whenDone);
    }

    @Override
    public void flush(Runnable whenDone) {
        backup.ifPresentOrElse(running -> running.flush(whenDone), whenDone);
    }

    @Override
    public Standing standing() {
        Now now = loop.now();
        Optional<BackupRounds> rounds = backup.map(running -> running.rounds);
        Optional<Mark> newest = rounds.flatMap(BackupRounds::newest);
        long sinceMillis = rounds.flatMap(BackupRounds::current)
                .map(Mark::beganMillis)
                .or(() -> state.backup().plan().map(BackupPlan::startedMillis))
                .orElse(now.wallMillis());
        return new Standing(
                state.backup(),
                newest,
                Math.abs(now.wallMillis() - sinceMillis),
                rounds.map(running -> running.copiesDue(now)).orElse(0),
                rounds.map(BackupRounds::spooledBytes).orElse(0L),
                restore.map(RestoreRounds::replicasLeft).orElse(0),
                restore.map(running -> running.problems(now))
                        .or(() -> backup.map(RunningBackup::problems))
                        .orElse(
                                loop.core().hearing() && state.backup().plan().isPresent()
                                        ? List.of(ControllerCore.HEARING)
                                        : List.of()));
    }

    void close() {
        vertx.cancelTimer(timer);
        backup = Optional.empty();
    }
}
