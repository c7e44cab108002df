package io.quorate.benchmarks.mix;

import io.quorate.benchmarks.load.CodecFactory;
import io.quorate.benchmarks.load.LargeOperation;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.RedisWrite;
import io.quorate.benchmarks.wire.Wait;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import redis.clients.jedis.Jedis;

/** Sends {@code SET} and {@code GET} on a fixed schedule, to measure how long they wait for a large command. */
public record ShortCommands(Store store, Content content, int database) {
    private static final Duration WARM_UP = Duration.ofMillis(200);

    /** The result of a task, and the latency of the commands that were due in its window. */
    public record Observed<T>(T result, LoadResult.Latency latency) {}

    /** The window begins with the task, and lasts until it has ended, or longer. */
    public <T> Observed<T> during(Supplier<T> task, Duration minWindow) {
        PacedClients clients = new PacedClients(store, Mix.SESSIONS::gapNanos, this::next);
        T result;
        try (clients) {
            clients.awaitElapsed(WARM_UP.toNanos());
            clients.takeNanos();
            result = task.get();
            clients.awaitElapsed(WARM_UP.plus(minWindow).toNanos());
        }
        clients.requireNoErrors();
        return new Observed<>(result, LoadResult.Latency.of(clients.takeNanos()));
    }

    private Consumer<Jedis> next(SplittableRandom random) {
        String key = Content.key(random.nextInt(LargeOperation.SHORT_KEYS));
        return redis -> {
            if (redis.getDB() != database) {
                redis.select(database);
            }
            var _ = random.nextBoolean() ? redis.get(key) : redis.set(key, content.value(random.nextLong()));
        };
    }

    /** Sends the commands as fast as possible, so that a JVM compiles their code. */
    public void warmUp(Duration duration) {
        CodecFactory codec = _ -> new RedisCodec(content, Wait.NOTHING, RedisWrite.SET, database, 1);
        LoadGenerator generator = store.generator().withOwnKeys(codec, LargeOperation.SHORT_KEYS);
        for (Load load : List.of(Load.WRITES, Load.READS)) {
            generator.run(load, new Timing(Duration.ZERO, duration.dividedBy(2)), MeasurementListener.NONE);
        }
    }
}
