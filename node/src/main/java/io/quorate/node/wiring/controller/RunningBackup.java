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

    /** How often a write first checks that the target still has the backup. */
    private static final long CHECK_MILLIS = 10_000;

    private static final String EMPTIED =
            " has no backup any more: mount it again, or run 'quorate backup start' to begin a new one";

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
    private long checkedNanos;

    /** Whether the target has lost the backup, so that nothing that is known about it still holds. */
    boolean isEmptied;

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
        if (busy || isEmptied) {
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
            runOnTarget(loop, () -> open(tokens, label), this::opened, this::writeFinished);
            return;
        }
        CatalogPage page = scheduler.unwritten();
        boolean checks = !page.equals(CatalogPage.EMPTY) && loop.now().hasElapsed(checkedNanos, CHECK_MILLIS);
        checkedNanos = checks ? busySinceNanos : checkedNanos;
        runOnTarget(
                loop,
                () -> {
                    if ((checks || open.relabels(label)) && open.isEmptied()) {
                        return false;
                    }
                    open.add(page, label);
                    return true;
                },
                isWritten -> {
                    if (isWritten) {
                        written(page);
                    } else {
                        emptied();
                    }
                },
                this::writeFinished);
    }

    private CatalogWriter open(List<Long> tokens, Archive.Label label) {
        Archive archive = Archive.at(plan.target(), secrets);
        if (archive.isEmpty()) {
            throw new BackupException(plan.target() + EMPTIED);
        }
        return new CatalogWriter(archive.checkLastWriter(tokens), label);
    }

    private void emptied() {
        isEmptied = true;
        writeFinished(Optional.of(plan.target() + EMPTIED));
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
        checkedNanos = loop.now().monotonicNanos();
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
