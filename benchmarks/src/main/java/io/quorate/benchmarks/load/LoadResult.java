package io.quorate.benchmarks.load;

import org.HdrHistogram.Histogram;

/**
 * The result of a workload, excluding the warm-up.
 *
 * @param load the name of the workload
 * @param operations the number of completed operations
 * @param refused the number of rejected requests
 * @param missing the number of reads that found no key
 * @param refusal the first error message, or an empty string
 */
public record LoadResult(
        String load,
        double seconds,
        long operations,
        double perSecond,
        long refused,
        long missing,
        Latency latency,
        String refusal) {
    /** Latencies in microseconds. */
    public record Latency(double p50, double p90, double p99, double p999, double max) {
        public static Latency of(Histogram nanos) {
            return new Latency(
                    nanos.getValueAtPercentile(50) / 1_000.0,
                    nanos.getValueAtPercentile(90) / 1_000.0,
                    nanos.getValueAtPercentile(99) / 1_000.0,
                    nanos.getValueAtPercentile(99.9) / 1_000.0,
                    nanos.getMaxValue() / 1_000.0);
        }
    }

    /** One operation at a time. */
    interface Sampler<E extends Exception> {
        /** Returns the nanoseconds that the operation with this number has taken. */
        long nanos(long number, boolean isWarmUp) throws E;
    }

    static <E extends Exception> LoadResult sample(
            String load, Timing timing, MeasurementListener listener, Sampler<E> sampler) throws E {
        long number = 0;
        for (long end = System.nanoTime() + timing.warmUp().toNanos(); System.nanoTime() - end < 0; ) {
            sampler.nanos(number++, true);
        }
        Histogram nanos = new Histogram(3);
        listener.onStart();
        long start = System.nanoTime();
        do {
            nanos.recordValue(sampler.nanos(number++, false));
        } while (System.nanoTime() - start < timing.measured().toNanos());
        double seconds = (System.nanoTime() - start) / 1e9;
        listener.onEnd();
        return of(load, seconds, nanos);
    }

    /** Returns the result of operations that have all succeeded. */
    public static LoadResult of(String load, double seconds, Histogram nanos) {
        long count = nanos.getTotalCount();
        return new LoadResult(load, seconds, count, count / seconds, 0, 0, Latency.of(nanos), "");
    }

    public String text() {
        String text = "%-12s %,10.0f/s   p50 %.2f ms   p99 %.2f ms   p99.9 %.2f ms   max %.2f ms"
                .formatted(
                        load,
                        perSecond,
                        latency.p50() / 1_000,
                        latency.p99() / 1_000,
                        latency.p999() / 1_000,
                        latency.max() / 1_000);
        return text
                + (missing == 0 ? "" : "   %,d not found".formatted(missing))
                + (refused == 0 ? "" : "   %,d rejected, first error: %s".formatted(refused, refusal));
    }
}
