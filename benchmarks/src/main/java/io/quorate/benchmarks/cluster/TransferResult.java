package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * The measurement of a data transfer under write load.
 *
 * @param mebibytes the size of the copied keys and values
 * @param baseline the client results before the transfer
 * @param during the client results during the transfer
 */
public record TransferResult(double mebibytes, double seconds, LoadResult baseline, LoadResult during) {
    private static final double MEGA_PER_MEBI = 1.048576;

    /** Runs the transfer and keeps the clients writing until it completes. */
    static TransferResult measure(
            double mebibytes, LoadResult baseline, Function<MeasurementListener, LoadResult> clients, Runnable work) {
        long startNanos = System.nanoTime();
        CompletableFuture<Double> seconds = CompletableFuture.supplyAsync(() -> {
            work.run();
            return (System.nanoTime() - startNanos) / 1e9;
        });
        LoadResult during = clients.apply(new Until(seconds));
        try {
            return new TransferResult(mebibytes, seconds.join(), baseline, during);
        } catch (CompletionException e) {
            throw new IllegalStateException("The data transfer failed: " + e.getCause(), e);
        }
    }

    /** Stops a load when the future completes. */
    private record Until(CompletableFuture<?> done) implements MeasurementListener {
        @Override
        public boolean shouldStop() {
            return done.isDone();
        }
    }

    /** Returns the throughput in MB/s (decimal megabytes). */
    public double megabytesPerSecond() {
        return mebibytes * MEGA_PER_MEBI / seconds;
    }

    /** Returns the p99 write latency during the transfer, relative to the baseline. */
    public double slowdown() {
        return during.latency().p99() / baseline.latency().p99();
    }

    public String text() {
        return String.format(
                Locale.ROOT,
                "%.0f MiB copied in %.1f s; p99 write latency %.1f ms, baseline %.1f ms",
                mebibytes,
                seconds,
                during.latency().p99() / 1_000,
                baseline.latency().p99() / 1_000);
    }
}
