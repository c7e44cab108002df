package io.quorate.core.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.core.cluster.Now;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TrafficHistoryTest {
    private static final long MILLI = Now.NANOS_PER_MILLI;

    private final TrafficHistory history = new TrafficHistory();
    private final Map<String, Traffic> traffic = new TreeMap<>(Map.of("w1", new Traffic(), "w2", new Traffic()));
    private long incarnation = 1;
    private long millis;
    private long wallOffsetMillis;

    private void serve(String worker, int requests, long nanos, boolean isError) {
        IntStream.range(0, requests)
                .forEach(_ -> Objects.requireNonNull(traffic.get(worker)).record(nanos, isError));
    }

    private void poll(String... responding) {
        millis += TrafficHistory.INTERVAL_MILLIS;
        Now now = new Now(millis * MILLI, millis + wallOffsetMillis);
        Map<String, TrafficHistory.Received> samples = new TreeMap<>();
        for (String worker : responding) {
            Traffic.Totals totals = Objects.requireNonNull(traffic.get(worker)).totals();
            var redis = new WorkerSample.Redis(
                    0,
                    0,
                    0,
                    0,
                    0,
                    Optional.of(0L),
                    Optional.of(0L),
                    Optional.of(0L),
                    Optional.of(0L),
                    Optional.empty(),
                    Optional.empty());
            samples.put(
                    worker,
                    new TrafficHistory.Received(
                            new WorkerSample(
                                    incarnation,
                                    totals,
                                    0,
                                    0,
                                    0,
                                    0,
                                    0,
                                    Optional.empty(),
                                    redis,
                                    TransactionCounts.Totals.NONE,
                                    Optional.empty(),
                                    Optional.empty()),
                            now));
        }
        history.add(traffic.keySet(), samples, now);
    }

    @Test
    void aPointHasTheRatesAndQuantilesOfAllWorkersInItsInterval() {
        serve("w1", 1_000, 900 * MILLI, true);
        poll("w1", "w2");
        serve("w1", 980, 2 * MILLI, false);
        serve("w2", 19, 50 * MILLI, false);
        serve("w2", 1, 2_000 * MILLI, true);
        poll("w1", "w2");

        assertThat(history.points()).singleElement().satisfies(point -> {
            assertThat(List.of(point.requests(), point.errors())).containsExactly(200.0, 0.2);
            assertThat(point.p50Micros()).isCloseTo(2_000, withinPercentage(13));
            assertThat(point.p99Micros()).isCloseTo(50_000, withinPercentage(13));
            assertThat(point.maxMicros()).isCloseTo(2_000_000, withinPercentage(13));
        });
    }

    @Test
    void anyLatencyIsReportedWithin13Percent() {
        new Random(1)
                .doubles(2_000, 1, 8)
                .mapToLong(power -> (long) Math.pow(10, power))
                .forEach(micros -> {
                    Traffic one = new Traffic();
                    one.record(micros * 1_000, false);
                    assertThat(one.quantileMicros(0.5)).isCloseTo(micros, withinPercentage(13));
                });
    }

    @Test
    void aSilentWorkerIsReportedAndItsRestartCountsFromZero() {
        serve("w2", 5_000, MILLI, false);
        poll("w1", "w2");
        poll("w1");
        incarnation++;
        traffic.put("w2", new Traffic());
        serve("w2", 100, MILLI, false);
        poll("w1", "w2");

        assertThat(history.points()).map(TrafficHistory.Point::unreported).containsExactly(1, 0);
        assertThat(history.points().getLast().requests()).isEqualTo(10);
    }

    @Test
    void theHistoryIsBoundedAndOrderedWhateverTheClockDoes() {
        for (int i = 0; i < 3 * TrafficHistory.MAX_POINTS; i++) {
            wallOffsetMillis -= i == 100 ? 60_000 : 4_000;
            poll("w1", "w2");
            assertThat(history.points()).map(TrafficHistory.Point::atMillis).isSorted();
        }
        assertThat(history.points()).hasSize(TrafficHistory.MAX_POINTS);

        traffic.remove("w2");
        poll("w1");
        assertThat(history.latest()).containsOnlyKeys("w1");
    }
}
