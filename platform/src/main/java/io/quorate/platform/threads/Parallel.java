package io.quorate.platform.threads;

import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Shares one job among several threads. */
public final class Parallel {
    /** Does a part of the job, and returns false if there was none left. */
    public interface Step {
        boolean run() throws IOException;
    }

    private Parallel() {}

    /** Gives each thread a step to repeat, and waits for all. The first failure stops the others, and is thrown. */
    public static void repeat(String name, int threads, Supplier<Step> steps) throws IOException {
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        try (ExecutorService pool = Executors.newThreadPerTaskExecutor(BackgroundThreads.withFullShare(name))) {
            for (int thread = 0; thread < threads; thread++) {
                pool.execute(() -> {
                    try {
                        Step step = steps.get();
                        for (boolean more = true; more && failure.get() == null; ) {
                            more = step.run();
                        }
                    } catch (IOException | RuntimeException | Error e) {
                        failure.compareAndSet(null, e);
                    }
                });
            }
        }
        switch (failure.get()) {
            case null -> {}
            case IOException checked -> throw checked;
            case Error error -> throw error;
            case Throwable unchecked -> throw (RuntimeException) unchecked;
        }
    }
}
