package io.quorate.cli.command.run;

import io.quorate.cli.CommandFailedException;
import io.quorate.simulation.SeedRun;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongFunction;

/** Runs a range of seeds in parallel, one per processor, and returns the results in seed order. */
final class ParallelSeeds implements AutoCloseable {
    record Result(SeedRun run, SeedRun.Report report) {}

    private final ExecutorService pool;
    private final Deque<Future<Result>> pending = new ArrayDeque<>();
    private final int parallelism = Runtime.getRuntime().availableProcessors();
    private final LongFunction<SeedRun> runOf;
    private final long lastSeed;
    private long nextSeed;

    /** Both ends of the range are inclusive. */
    ParallelSeeds(long firstSeed, long lastSeed, LongFunction<SeedRun> runOf) {
        this.nextSeed = firstSeed;
        this.lastSeed = lastSeed;
        this.runOf = runOf;
        this.pool = Executors.newFixedThreadPool(parallelism);
    }

    /** Waits for the next result; empty after the last one. */
    Optional<Result> next() throws CommandFailedException {
        while (pending.size() < 2 * parallelism && nextSeed <= lastSeed) {
            SeedRun run = runOf.apply(nextSeed++);
            pending.addLast(pool.submit(() -> new Result(run, run.run())));
        }
        Future<Result> first = pending.pollFirst();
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
