package io.quorate.benchmarks.report;

import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.stores.Subject;
import java.time.LocalDate;
import java.util.List;

/** Made-up measurements. */
final class SampleMeasurements {
    static final RunDescription FACTS = new RunDescription(
            LocalDate.of(2026, 1, 2), "a machine", List.of("etcd 1.2.3"), "./quorate bench peers", 3, 10, 100_000, 100);

    private SampleMeasurements() {}

    static Measurement of(Subject subject, String load, int round, double perSecond) {
        LoadResult.Latency latency = new LoadResult.Latency(1_000, 1_500, 2_000, 3_000, 4_000);
        LoadResult result = new LoadResult(load, 10, (long) (perSecond * 10), perSecond, 0, 0, 0, latency, "");
        return new Measurement(Series.of(subject, load), round, result, 100, 3 << 20);
    }

    /** Three rounds of writes, in which Quorate did 2, 3 and 1 times as many as Redis. */
    static List<Measurement> writes() {
        return List.of(
                of(Subject.QUORATE, "put:64", 1, 2_000),
                of(Subject.REDIS, "put:64", 1, 1_000),
                of(Subject.QUORATE, "put:64", 2, 300),
                of(Subject.REDIS, "put:64", 2, 100),
                of(Subject.QUORATE, "put:64", 3, 1_000),
                of(Subject.REDIS, "put:64", 3, 1_000));
    }
}
