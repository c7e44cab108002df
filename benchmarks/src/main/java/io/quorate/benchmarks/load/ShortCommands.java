package io.quorate.benchmarks.load;

import io.quorate.acceptance.harness.Tasks;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.RedisWrite;
import io.quorate.benchmarks.wire.Wait;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Sends {@code SET} and {@code GET} in turn, on a fixed schedule, to measure how long they wait for a large command. */
public final class ShortCommands {
    public static final int KEYS = 100;

    private static final int PER_SECOND = 2_000;

    /** Deep enough that commands are sent when they are due, even during a stall of seconds. */
    private static final Load LOAD = new Load(Action.PUT, 16, Load.MAX_DEPTH);

    private static final Duration WARM_UP = Duration.ofMillis(200);
    private static final Duration MAX_WINDOW = Duration.ofMinutes(10);

    private final LoadGenerator generator;

    /** @param ofStore connects to the servers to use */
    public ShortCommands(LoadGenerator ofStore, Content content, int database) {
        this.generator = ofStore.withOwnKeys(
                _ -> new RedisCodec(content, Wait.NOTHING, RedisWrite.SET_OR_GET, database, KEYS), KEYS);
    }

    /** The result of a task, and the latency of the commands that were due in its window. */
    public record Observed<T>(T result, LoadResult.Latency latency) {}

    /** Runs a task on another thread. The window begins with the task, and lasts until it has ended, or longer. */
    public <T> Observed<T> during(Supplier<T> task, Duration minWindow) {
        CompletableFuture<Long> startNanos = new CompletableFuture<>();
        CompletableFuture<T> result = startNanos.thenApplyAsync(_ -> task.get(), Tasks.THREADS);
        LoadResult load = generator.run(LOAD, new Timing(WARM_UP, MAX_WINDOW, PER_SECOND), new MeasurementListener() {
            @Override
            public void onStart() {
                startNanos.complete(System.nanoTime());
            }

            @Override
            public boolean shouldStop() {
                return result.isDone() && System.nanoTime() - startNanos.join() >= minWindow.toNanos();
            }
        });
        if (!load.refusal().isEmpty()) {
            throw new IllegalStateException("A short command failed: " + load.refusal());
        }
        return new Observed<>(Tasks.join(result), load.latency());
    }

    /** Sends the commands as fast as possible, so that a JVM compiles their code. */
    public void warmUp(Duration duration) {
        generator.run(new Load(Action.PUT, 16, 1), new Timing(Duration.ZERO, duration, 0), MeasurementListener.NONE);
    }
}
