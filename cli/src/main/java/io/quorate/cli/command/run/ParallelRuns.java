package io.quorate.cli.command.run;

import io.quorate.platform.failure.CommandFailedException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongFunction;

/** Runs a range of numbered simulations in parallel, one per processor, and returns the results in order. */
final class ParallelRuns<T> implements AutoCloseable {
    /** One search for an injected bug can take as long as all others. */
    private static final int MAX_PENDING = 256;

    private final ExecutorService pool;
    private final Deque<Future<T>> pending = new ArrayDeque<>();
    private final LongFunction<T> runOf;
    private final long lastNumber;
    private long nextNumber;

    /** Both ends of the range are inclusive. */
    ParallelRuns(long firstNumber, long lastNumber, LongFunction<T> runOf) {
        this.nextNumber = firstNumber;
        this.lastNumber = lastNumber;
        this.runOf = runOf;
        this.pool = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    }

    /** Waits for the next result; empty after the last one. */
    Optional<T> next() throws CommandFailedException {
        while (pending.size() < MAX_PENDING && nextNumber <= lastNumber) {
            long number = nextNumber++;
            pending.addLast(pool.submit(() -> runOf.apply(number)));
        }
        Future<T> first = pending.pollFirst();
        if (first == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(first.get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("Interrupted.");
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    @Override
    public void close() {
        pending.forEach(future -> future.cancel(false));
        pool.shutdownNow();
    }
}
