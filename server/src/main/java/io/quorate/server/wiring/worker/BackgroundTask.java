package io.quorate.server.wiring.worker;

import io.quorate.server.backup.BackupException;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Work for a backup that runs on a thread of its own whenever it is woken. It may fail without harm to the worker, and
 * may be called off by a {@link CancellationException}. Thread-safe.
 */
final class BackgroundTask {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundTask.class);
    private static final long IDLE_SECONDS = 30;
    private static final long CLOSE_MILLIS = 500;

    /** Work that fails again within so long has not gone on, as far as the log is concerned. */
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

    /** Runs the work once more, however often this is called before it begins. */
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
                    "Worker {}: the {} {}",
                    worker,
                    name,
                    logged.map(line -> "waits: " + line).orElse("goes on"));
        }
    }

    /** Why the last run failed. */
    Optional<String> problem() {
        return problem;
    }

    /** Whether its last failure is longer ago than that. */
    boolean lastFailureOlderThan(long nanos) {
        return System.nanoTime() - failedNanos > nanos;
    }

    /** Gives the work a moment to end, then interrupts it. */
    void close() throws InterruptedException {
        thread.shutdown();
        if (!thread.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS)) {
            thread.shutdownNow();
            thread.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }
}
