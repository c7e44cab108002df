package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.load.LoadResult;

/**
 * The measurement of a data transfer under write load.
 *
 * @param mebibytes the size of the copied keys and values
 * @param baseline the client results before the transfer
 * @param during the client results during the transfer
 */
public record TransferResult(double mebibytes, double seconds, LoadResult baseline, LoadResult during) {
    private static final double MEGA_PER_MEBI = 1.048576;

    /** Returns the throughput in MB/s (decimal megabytes). */
    public double megabytesPerSecond() {
        return mebibytes * MEGA_PER_MEBI / seconds;
    }

    /** Returns the p99 write latency during the transfer, relative to the baseline. */
    public double slowdown() {
        return during.latency().p99() / baseline.latency().p99();
    }

    public String text() {
        return "%.0f MiB copied in %.1f s, at %.0f MB/s; p99 write latency %.1f ms, %.2f times the baseline"
                .formatted(
                        mebibytes,
                        seconds,
                        megabytesPerSecond(),
                        during.latency().p99() / 1_000,
                        slowdown());
    }
}
