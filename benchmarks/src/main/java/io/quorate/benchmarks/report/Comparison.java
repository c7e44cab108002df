package io.quorate.benchmarks.report;

import static io.quorate.benchmarks.stores.Subject.ETCD;
import static io.quorate.benchmarks.stores.Subject.HTTP;
import static io.quorate.benchmarks.stores.Subject.LEADER;
import static io.quorate.benchmarks.stores.Subject.PROCESSES;
import static io.quorate.benchmarks.stores.Subject.QUORATE;
import static io.quorate.benchmarks.stores.Subject.REDIS;
import static io.quorate.benchmarks.stores.Subject.TUNED;

import io.quorate.benchmarks.stores.Subject;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A ratio between two series that the report shows.
 *
 * @param isThroughput whether throughput is compared, rather than p99 latency
 */
public record Comparison(Series ours, Series theirs, boolean isThroughput) {
    private static final String WRITES = "put:64";
    private static final String MANY_WRITES = "put:512";
    private static final String READS = "get:64";

    /** All comparisons, in the order of the report. */
    public static final List<Comparison> ALL = List.of(
            throughput(QUORATE, REDIS, WRITES),
            throughput(QUORATE, REDIS, MANY_WRITES),
            throughput(LEADER, REDIS, WRITES),
            throughput(LEADER, REDIS, MANY_WRITES),
            new Comparison(Series.of(QUORATE, WRITES), Series.of(REDIS, WRITES), false),
            new Comparison(Series.of(QUORATE, MANY_WRITES), Series.of(REDIS, MANY_WRITES), false),
            throughput(QUORATE, REDIS, READS),
            throughput(LEADER, REDIS, READS),
            throughput(QUORATE, Subject.REDIS_ASYNC, "put:64x16"),
            throughput(QUORATE, Subject.REDIS_ASYNC, "get:64x16"),
            throughput(Subject.LARGE, Subject.REDIS_LARGE, "put:16"),
            throughput(PROCESSES, TUNED, WRITES),
            throughput(QUORATE, ETCD, WRITES),
            throughput(QUORATE, ETCD, READS),
            throughput(LEADER, ETCD, READS),
            throughput(HTTP, QUORATE, WRITES),
            throughput(HTTP, QUORATE, READS));

    private static Comparison throughput(Subject ours, Subject theirs, String load) {
        return new Comparison(Series.of(ours, load), Series.of(theirs, load), true);
    }

    /** Returns the series needed for the selected comparisons, grouped by workload. */
    public static List<Series> series(Predicate<Series> selected) {
        List<Series> all = ALL.stream()
                .filter(comparison -> selected.test(comparison.ours) && selected.test(comparison.theirs))
                .flatMap(comparison -> Stream.of(comparison.ours, comparison.theirs))
                .distinct()
                .toList();
        return all.stream()
                .map(Series::load)
                .distinct()
                .flatMap(load -> all.stream().filter(series -> series.load().equals(load)))
                .toList();
    }

    /** Summarizes the per-round ratios, which cancel noise that affects a whole round. Empty unless both sides ran. */
    Optional<Summary> ratio(List<Measurement> measurements) {
        List<Double> ratios = measurements.stream()
                .filter(one -> one.series().equals(ours))
                .flatMap(one -> measurements.stream()
                        .filter(other -> other.series().equals(theirs) && other.round() == one.round())
                        .map(other -> metric(one) / Math.max(1, metric(other))))
                .toList();
        return ratios.isEmpty() ? Optional.empty() : Optional.of(Summary.of(ratios));
    }

    private double metric(Measurement of) {
        return isThroughput ? of.result().perSecond() : of.result().latency().p99();
    }
}
