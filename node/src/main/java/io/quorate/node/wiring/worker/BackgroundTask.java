package io.quorate.node.wiring.worker;

import io.quorate.storage.backup.BackupException;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A backup or restore task that runs on its own thread whenever it is woken. A failure is logged and does not affect
 * the worker; a {@link CancellationException} is not a failure. Thread-safe.
 */
final class BackgroundTask {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundTask.class);
    private static final long IDLE_SECONDS = 30;
    private static final long CLOSE_MILLIS = 500;

    /** Recovery is logged only after this long without a failure, so that a flapping task does not flood the log. */
    private static final long STABLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String worker;
    private final String name;
    private final Runnable work;
    private final ThreadPoolExecutor thread;
    private volatile Optional<String> problem = Optional.empty();
    private Optional<String> logged = Optional.empty();
    private volatile long failedNanos;

    BackgroundTask(String worker, String name, Runnable work) {
        this.worker = worker;
        this.name = name;
        this.work = work;
        this.thread = new ThreadPoolExecutor(
                0,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(1),
                Thread.ofPlatform().daemon().name(worker + "-" + name).factory(),
                new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Schedules one more run. Calls made before that run starts are coalesced. */
    void wake() {
        thread.execute(this::run);
    }

    private void run() {
        try {
            work.run();
            problem = Optional.empty();
        } catch (CancellationException cancelled) {
            problem = Optional.empty();
        } catch (RuntimeException | LinkageError e) {
            problem = Optional.of(BackupException.describe(e));
            failedNanos = System.nanoTime();
        }
        if (!problem.equals(logged) && (problem.isPresent() || lastFailureOlderThan(STABLE_NANOS))) {
            logged = problem;
            LOG.warn(
                    "Worker {}: the {} task {}",
                    worker,
                    name,
                    logged.map(line -> "failed and will be retried: " + line).orElse("has recovered"));
        }
    }

    /** The error of the last run, if it failed. */
    Optional<String> problem() {
        return problem;
    }

    boolean lastFailureOlderThan(long nanos) {
        return System.nanoTime() - failedNanos > nanos;
    }

    /** Waits briefly for the task to finish, then interrupts it. */
    void close() throws InterruptedException {
        thread.shutdown();
        if (!thread.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS)) {
            thread.shutdownNow();
            thread.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }
}
