package io.quorate.node.telemetry;

import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Exports {@code quorate_redis_commands_seconds} as a timer of Micrometer would. Such a timer reads the clock twice for
 * each value, which takes a quarter of the time of a pipelined command. Thread-safe.
 */
final class CommandLatencies implements MultiCollector {
    private static final String NAME = "quorate_redis_commands_seconds";
    private static final String HELP = "Redis command latency, from arrival to reply.";
    private static final double NANOS_PER_SECOND = 1e9;

    /** A maximum covers the current period and the previous one. The first scrape after this time ends a period. */
    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final long[] boundsNanos;
    private final List<Series> all = new CopyOnWriteArrayList<>();

    CommandLatencies(Duration... bounds) {
        boundsNanos = Stream.of(bounds).mapToLong(Duration::toNanos).toArray();
    }

    /** Call it once for each set of labels. */
    Series add(Tags tags) {
        Labels labels = Labels.EMPTY;
        for (Tag tag : tags) {
            labels = labels.add(tag.getKey(), tag.getValue());
        }
        Series series = new Series(labels);
        all.add(series);
        return series;
    }

    @Override
    public MetricSnapshots collect() {
        if (all.isEmpty()) {
            return MetricSnapshots.of();
        }
        HistogramSnapshot.Builder histograms =
                HistogramSnapshot.builder().name(NAME).help(HELP);
        GaugeSnapshot.Builder maxima =
                GaugeSnapshot.builder().name(NAME + "_max").help(HELP);
        for (Series series : all) {
            histograms.dataPoint(series.histogram());
            maxima.dataPoint(series.max(System.nanoTime()));
        }
        return MetricSnapshots.of(histograms.build(), maxima.build());
    }

    final class Series {
        private final Labels labels;
        private final long[] counts = new long[boundsNanos.length + 1];
        private double sumNanos;
        private long maxNanos;
        private long previousMaxNanos;
        private long periodStartNanos = System.nanoTime();

        private Series(Labels labels) {
            this.labels = labels;
        }

        synchronized void record(long nanos) {
            int bucket = 0;
            while (bucket < boundsNanos.length && nanos > boundsNanos[bucket]) {
                bucket++;
            }
            counts[bucket]++;
            sumNanos += (double) Math.max(0, nanos);
            maxNanos = Math.max(maxNanos, nanos);
        }

        private synchronized HistogramDataPointSnapshot histogram() {
            double[] bounds = DoubleStream.concat(
                            LongStream.of(boundsNanos).mapToDouble(nanos -> nanos / NANOS_PER_SECOND),
                            DoubleStream.of(Double.POSITIVE_INFINITY))
                    .toArray();
            return HistogramDataPointSnapshot.builder()
                    .labels(labels)
                    .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, counts.clone()))
                    .sum(sumNanos / NANOS_PER_SECOND)
                    .build();
        }

        synchronized GaugeDataPointSnapshot max(long nowNanos) {
            if (nowNanos - periodStartNanos >= PERIOD_NANOS) {
                periodStartNanos = nowNanos;
                previousMaxNanos = maxNanos;
                maxNanos = 0;
            }
            return GaugeDataPointSnapshot.builder()
                    .labels(labels)
                    .value(Math.max(maxNanos, previousMaxNanos) / NANOS_PER_SECOND)
                    .build();
        }
    }
}
