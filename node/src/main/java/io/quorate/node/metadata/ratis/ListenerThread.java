package io.quorate.node.metadata.ratis;

import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The single thread that runs listener calls and proposal callbacks.
 *
 * <p>Its producers limit the queue: one entry being applied, the pending proposals, and leadership changes.
 */
final class ListenerThread {
    private final ExecutorService executor;
    private final Consumer<Throwable> onFailure;

    ListenerThread(String controllerId, Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
        executor = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("metadata-" + controllerId).factory());
    }

    /** Enqueues the task; returns false after shutdown. */
    boolean post(Runnable task) {
        try {
            executor.execute(() -> run(task));
            return true;
        } catch (RejectedExecutionException ended) {
            return false;
        }
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error failed) {
            onFailure.accept(failed);
            throw failed;
        }
    }

    /** Runs the task and waits for its result. Its exception is wrapped in an IllegalStateException. */
    <T> T call(Callable<T> task) {
        try {
            return executor.submit(task).get();
        } catch (ExecutionException failed) {
            onFailure.accept(failed.getCause());
            throw new IllegalStateException("The metadata log listener failed", failed.getCause());
        } catch (RejectedExecutionException | CancellationException ended) {
            throw new IllegalStateException("The metadata log is closed", ended);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the metadata log listener", interrupted);
        }
    }

    /** Finishes the queued tasks and stops; returns false on timeout. */
    boolean close(long timeoutMillis) throws InterruptedException {
        executor.shutdown();
        return executor.awaitTermination(timeoutMillis, TimeUnit.MILLISECONDS);
    }
}
