package io.quorate.core.activity;

import io.quorate.core.cluster.Now;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The last hour of a cluster's traffic, computed from periodic samples of its workers. Not thread-safe. */
public final class TrafficHistory {
    public static final long INTERVAL_MILLIS = 5_000;
    static final int MAX_POINTS = 720;
    private static final long RETAINED_MILLIS = MAX_POINTS * INTERVAL_MILLIS;

    /**
     * One interval. The component names are JSON members.
     *
     * @param atMillis its end
     * @param requests per second
     * @param errors per second
     * @param unreported the workers whose requests are missing from it
     */
    public record Point(
            long atMillis,
            double requests,
            double errors,
            long p50Micros,
            long p99Micros,
            long maxMicros,
            int unreported) {}

    /** A sample, and when it arrived. */
    public record Received(WorkerSample sample, Now at) {}

    private final Map<String, Received> latest = new TreeMap<>();
    private final Deque<Point> points = new ArrayDeque<>();

    /**
     * Adds the interval that ends now. A worker's first sample serves only as the base of its second.
     *
     * @param samples of those workers that responded
     */
    public void add(Set<String> workers, Map<String, Received> samples, Now now) {
        latest.keySet().retainAll(workers);
        Traffic interval = new Traffic();
        double requests = 0;
        double errors = 0;
        int reported = 0;
        for (Map.Entry<String, Received> each : samples.entrySet()) {
            WorkerSample sample = each.getValue().sample();
            Received before = latest.put(each.getKey(), each.getValue());
            if (before != null) {
                Traffic.Totals base = before.sample().incarnation() == sample.incarnation()
                        ? before.sample().traffic()
                        : Traffic.Totals.NONE;
                double seconds = Math.max(
                                1,
                                each.getValue().at().monotonicNanos()
                                        - before.at().monotonicNanos())
                        / 1e9;
                requests += interval.add(base, sample.traffic()) / seconds;
                errors += (sample.traffic().errors() - base.errors()) / seconds;
                reported++;
            }
        }
        if (reported > 0) {
            points.addLast(new Point(
                    now.wallMillis(),
                    rounded(requests),
                    rounded(errors),
                    interval.quantileMicros(0.5),
                    interval.quantileMicros(0.99),
                    interval.quantileMicros(1),
                    workers.size() - reported));
        }
        // After a backward step of the clock, the newest points would be out of order.
        points.removeIf(
                point -> point.atMillis() > now.wallMillis() || point.atMillis() <= now.wallMillis() - RETAINED_MILLIS);
        if (points.size() > MAX_POINTS) {
            points.removeFirst();
        }
    }

    /** Adds those of another history's points that are older than all of this one. */
    public void prepend(List<Point> others) {
        for (Point point : others.reversed()) {
            if (points.size() < MAX_POINTS
                    && (points.isEmpty() || point.atMillis() < points.getFirst().atMillis() - INTERVAL_MILLIS / 2)) {
                points.addFirst(point);
            }
        }
    }

    private static double rounded(double rate) {
        return Math.round(rate * 100) / 100.0;
    }

    /** Oldest first. */
    public List<Point> points() {
        return List.copyOf(points);
    }

    /** Returns the last sample of each worker, however old. */
    public Map<String, Received> latest() {
        return Collections.unmodifiableMap(latest);
    }
}
