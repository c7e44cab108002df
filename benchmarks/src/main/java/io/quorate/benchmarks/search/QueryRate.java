package io.quorate.benchmarks.search;

import io.quorate.acceptance.harness.Tasks;
import io.quorate.benchmarks.load.LoadResult;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.HdrHistogram.Recorder;

/** Measures connections that each wait for a reply before they send their next query. */
final class QueryRate {
    private QueryRate() {}

    /** Measures for one round, after another that warms up. */
    static <C extends Closeable> LoadResult measure(
            int connections, Duration round, Supplier<C> connect, BiConsumer<C, SplittableRandom> query) {
        Recorder nanos = new Recorder(3);
        long fromNanos = System.nanoTime() + round.toNanos();
        long untilNanos = fromNanos + round.toNanos();
        SplittableRandom seeds = new SplittableRandom(connections);
        List<CompletableFuture<Void>> clients = new ArrayList<>();
        for (int connection = 0; connection < connections; connection++) {
            SplittableRandom random = seeds.split();
            clients.add(Tasks.run(() -> {
                try (C client = connect.get()) {
                    for (long sentNanos; (sentNanos = System.nanoTime()) - untilNanos < 0; ) {
                        query.accept(client, random);
                        long answeredNanos = System.nanoTime();
                        if (answeredNanos - fromNanos >= 0) {
                            nanos.recordValue(answeredNanos - sentNanos);
                        }
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }));
        }
        clients.forEach(Tasks::join);
        return LoadResult.of("x" + connections, round.toNanos() / 1e9, nanos.getIntervalHistogram());
    }
}
