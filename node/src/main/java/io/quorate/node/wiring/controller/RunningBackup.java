package io.quorate.node.wiring.controller;

import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.CatalogPage;
import io.quorate.core.controller.backup.BackupScheduler;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.storage.backup.Archive;
import io.quorate.storage.backup.BackupException;
import io.quorate.storage.backup.BackupSecrets;
import io.quorate.storage.backup.CatalogWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a backup's rounds, which run on the event loop, to its catalog, which is written on other threads. */
final class RunningBackup {
    private static final Logger LOG = LoggerFactory.getLogger(RunningBackup.class);

    /** A catalog write that takes longer than this is reported as a problem. */
    private static final long SLOW_MILLIS = 10_000;

    /** The maximum time that a request waits for a flush. */
    private static final long FLUSH_MILLIS = 1_000;

    final BackupPlan plan;
    final BackupScheduler scheduler;
    final TimelineCache timeline;
    private final ControllerLoop loop;
    private final BackupSecrets secrets;

    /** The random ID by which this controller identifies itself as the backup's writer. */
    private final long token;

    private @Nullable CatalogWriter writer;

    /** Completed and replaced whenever a write finishes, successfully or not. */
    private CompletableFuture<Boolean> writeEnded = new CompletableFuture<>();

    private boolean busy;
    private long busySinceNanos;
    private Optional<String> problem = Optional.empty();

    RunningBackup(BackupPlan plan, long token, ControllerLoop loop, BackupSecrets secrets) {
        this.token = token;
        this.plan = plan;
        this.loop = loop;
        this.secrets = secrets;
        this.timeline = new TimelineCache(loop, () -> Archive.at(plan.target(), secrets));
        this.scheduler = new BackupScheduler(
                plan, token, loop.core.map().partitions(), loop.core.map().partitioner());
        write();
    }

    /** Appends the workers' latest reports to the catalog, unless a write is in flight. */
    void write() {
        if (busy) {
            if (writer != null && problem.isEmpty() && loop.now().hasElapsed(busySinceNanos, SLOW_MILLIS)) {
                reportProblem(Optional.of(plan.target() + " has not responded for " + SLOW_MILLIS / 1_000 + " s"));
            }
            return;
        }
        busy = true;
        busySinceNanos = loop.now().monotonicNanos();
        ClusterState state = loop.core.state();
        Archive.Label label =
                new Archive.Label(state.cluster().orElseThrow(), token, state.access(), state.redisConfig());
        CatalogWriter open = writer;
        if (open == null) {
            List<Long> tokens = state.backup().tokens();
            runOnTarget(
                    loop,
                    () -> new CatalogWriter(Archive.at(plan.target(), secrets).checkLastWriter(tokens), label),
                    this::opened,
                    this::writeFinished);
            return;
        }
        CatalogPage page = scheduler.unwritten();
        runOnTarget(
                loop,
                () -> {
                    open.add(page, label);
                    return page;
                },
                this::written,
                this::writeFinished);
    }

    /** Writes deferred restore points, and calls back on the event loop. */
    void flush(Runnable callback) {
        if (scheduler.flush()) {
            var _ = writeEnded
                    .copy()
                    .completeOnTimeout(true, FLUSH_MILLIS, TimeUnit.MILLISECONDS)
                    .thenRun(() -> loop.run(callback));
            write();
        } else {
            callback.run();
        }
    }

    /** Runs blocking work on its own thread, and delivers the result or the error on the event loop. */
    static <T> void runOnTarget(
            ControllerLoop loop, Supplier<T> work, Consumer<T> callback, Consumer<Optional<String>> onFailure) {
        Thread.ofVirtual().name("backup").start(() -> {
            try {
                T result = work.get();
                loop.run(() -> callback.accept(result));
            } catch (RuntimeException | LinkageError e) {
                loop.run(() -> onFailure.accept(Optional.of(BackupException.describe(e))));
            }
        });
    }

    private void opened(CatalogWriter opened) {
        writer = opened;
        scheduler.opened(opened.coverage, opened.restorable());
        writeFinished(Optional.empty());
    }

    private void written(CatalogPage added) {
        scheduler.written(added, loop.now());
        writeFinished(Optional.empty());
    }

    private void writeFinished(Optional<String> failure) {
        if (failure.isPresent()) {
            scheduler.notWritten();
        }
        reportProblem(failure);
        busy = false;
        writeEnded.complete(true);
        writeEnded = new CompletableFuture<>();
    }

    private void reportProblem(Optional<String> failure) {
        if (!failure.equals(problem)) {
            failure.ifPresentOrElse(
                    line -> LOG.warn("Backup is blocked: {}", line), () -> LOG.info("Backup has resumed"));
        }
        problem = failure;
    }

    /** If the controller cannot write, the workers' problems are a consequence and are omitted. */
    List<String> problems() {
        return problem.map(line -> List.of("the controller: " + line))
                .orElseGet(() -> scheduler.problems(loop.core.map()));
    }
}
