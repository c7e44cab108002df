package io.quorate.acceptance.harness;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Runs work beside the calling thread. */
public final class Tasks {
    /** Gives each task a thread of its own. */
    public static final Executor THREADS = work -> Thread.ofPlatform().daemon().start(work);

    private Tasks() {}

    public static CompletableFuture<Void> run(Runnable work) {
        return CompletableFuture.runAsync(work, THREADS);
    }

    /** Returns the task's result, or throws what it has thrown. */
    public static <T extends @Nullable Object> T join(CompletableFuture<T> task) {
        try {
            return task.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }
}
