package io.quorate.benchmarks.search;

import io.quorate.acceptance.harness.Tasks;
import io.quorate.benchmarks.load.LoadResult;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** The rate and the latency of connections that each wait for a reply before they send their next query. */
record QueryRate(double perSecond, LoadResult.Latency latency) {
    /** Measures for one round, after another that warms up. */
    static <C extends Closeable> QueryRate measure(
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
        Histogram all = nanos.getIntervalHistogram();
        return new QueryRate(all.getTotalCount() * 1e9 / round.toNanos(), LoadResult.Latency.of(all));
    }

    String text() {
        return String.format(
                Locale.ROOT,
                "%,7.0f/s   p50 %5.2f   p99 %6.2f ms",
                perSecond,
                latency.p50() / 1_000,
                latency.p99() / 1_000);
    }
}
