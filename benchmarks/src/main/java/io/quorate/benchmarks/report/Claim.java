package io.quorate.benchmarks.report;

import static io.quorate.benchmarks.peers.Subject.ETCD;
import static io.quorate.benchmarks.peers.Subject.HTTP;
import static io.quorate.benchmarks.peers.Subject.LEADER;
import static io.quorate.benchmarks.peers.Subject.PROCESSES;
import static io.quorate.benchmarks.peers.Subject.QUORATE;
import static io.quorate.benchmarks.peers.Subject.REDIS;
import static io.quorate.benchmarks.peers.Subject.TUNED;

import io.quorate.benchmarks.peers.Subject;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How one series is to compare with another.
 *
 * @param isFloor whether operations per second are compared, of which there are to be at least so many times as many; or
 *     else 99th percentiles, at most so many times as long
 */
public record Claim(Series ours, Series theirs, boolean isFloor, double bound) {
    private static final String WRITES = "put:64";
    private static final String MANY_WRITES = "put:512";
    private static final String READS = "get:64";

    /** All claims, in the order of the report. */
    public static final List<Claim> ALL = List.of(
            atLeast(1.0, QUORATE, REDIS, WRITES),
            atLeast(1.0, QUORATE, REDIS, MANY_WRITES),
            atLeast(1.3, LEADER, REDIS, WRITES),
            atLeast(1.3, LEADER, REDIS, MANY_WRITES),
            new Claim(Series.of(QUORATE, WRITES), Series.of(REDIS, WRITES), false, 1.3),
            atLeast(0.9, LEADER, REDIS, READS),
            atLeast(0.9, PROCESSES, TUNED, WRITES),
            atLeast(5, QUORATE, ETCD, WRITES),
            atLeast(4, QUORATE, ETCD, READS),
            atLeast(6, LEADER, ETCD, READS),
            atLeast(0.6, HTTP, QUORATE, WRITES),
            atLeast(0.6, HTTP, QUORATE, READS));

    private static Claim atLeast(double bound, Subject ours, Subject theirs, String load) {
        return new Claim(Series.of(ours, load), Series.of(theirs, load), true, bound);
    }

    /** Returns the series needed for the selected comparisons, grouped by workload. */
    public static List<Series> series(Predicate<Series> wanted) {
        List<Series> all = ALL.stream()
                .filter(claim -> wanted.test(claim.ours) && wanted.test(claim.theirs))
                .flatMap(claim -> Stream.of(claim.ours, claim.theirs))
                .distinct()
                .toList();
        return all.stream()
                .map(Series::load)
                .distinct()
                .flatMap(load -> all.stream().filter(series -> series.load().equals(load)))
                .toList();
    }

    /** The ratios of the single rounds, so that what slows a whole round down does not count; none if one side was not measured. */
    Optional<Goal> goal(List<Measurement> measurements) {
        List<Double> ratios = measurements.stream()
                .filter(one -> one.series().equals(ours))
                .flatMap(one -> measurements.stream()
                        .filter(other -> other.series().equals(theirs) && other.round() == one.round())
                        .map(other -> figure(one) / Math.max(1, figure(other))))
                .toList();
        String what = "`%s`%s: %s, against %s"
                .formatted(
                        ours.load(),
                        isFloor ? "" : ", 99th percentile",
                        ours.subject().title(),
                        theirs.subject().title());
        return ratios.isEmpty()
                ? Optional.empty()
                : Optional.of(new Goal(what, Summary.of(ratios), "%.2f", bound, isFloor));
    }

    private double figure(Measurement of) {
        return isFloor ? of.result().perSecond() : of.result().latency().p99();
    }
}
