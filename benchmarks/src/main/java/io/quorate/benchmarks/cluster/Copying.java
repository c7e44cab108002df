package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.Span;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * What it took to copy data while clients wrote.
 *
 * @param mebibytes of keys and values that were copied
 * @param seconds that it took
 * @param calm the clients before
 * @param meanwhile the clients in these seconds
 */
public record Copying(double mebibytes, double seconds, LoadResult calm, LoadResult meanwhile) {
    private static final double MEGA_PER_MEBI = 1.048576;

    /** Does the work, and has the clients write until it is done. */
    static Copying measure(double mebibytes, LoadResult calm, Function<Span, LoadResult> clients, Runnable work) {
        long beginNanos = System.nanoTime();
        CompletableFuture<Double> seconds = CompletableFuture.supplyAsync(() -> {
            work.run();
            return (System.nanoTime() - beginNanos) / 1e9;
        });
        LoadResult meanwhile = clients.apply(new Until(seconds));
        try {
            return new Copying(mebibytes, seconds.join(), calm, meanwhile);
        } catch (CompletionException e) {
            throw new IllegalStateException("Not everything was copied: " + e.getCause(), e);
        }
    }

    /** Ends a load when something is done. */
    private record Until(CompletableFuture<?> done) implements Span {
        @Override
        public void begins() {}

        @Override
        public void ends() {}

        @Override
        public boolean isEnough() {
            return done.isDone();
        }
    }

    /** The speed in MB, which are millions of bytes. */
    public double megabytesPerSecond() {
        return mebibytes * MEGA_PER_MEBI / seconds;
    }

    /** How many times as long the 99th percentile of the writes was as in calm. */
    public double slowdown() {
        return meanwhile.latency().p99() / calm.latency().p99();
    }

    /** The result in one line. */
    public String text() {
        return String.format(
                Locale.ROOT,
                "%.0f MiB copied in %.1f s; 99 %% of writes within %.1f ms, in calm %.1f ms",
                mebibytes,
                seconds,
                meanwhile.latency().p99() / 1_000,
                calm.latency().p99() / 1_000);
    }
}
