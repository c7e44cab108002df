package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.LostWriteException;
import io.quorate.benchmarks.load.ReadBackResult;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.report.Measurement;
import io.quorate.benchmarks.report.Series;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Runs the same workloads on several stores in interleaved rounds, so that background noise affects them equally. */
public final class InterleavedRounds {
    private static final Duration SHORT_WARM_UP = Duration.ofSeconds(1);

    /** Lets the JIT compiler adapt to a new workload. */
    private static final Timing NEW_LOAD = new Timing(Duration.ZERO, Duration.ofSeconds(5), 0);

    private final Stores stores;
    private final Consumer<Measurement> onMeasurement;

    /** @param onMeasurement receives each measurement */
    public InterleavedRounds(Stores stores, Consumer<Measurement> onMeasurement) {
        this.stores = stores;
        this.onMeasurement = onMeasurement;
    }

    /**
     * Warms Quorate up with each workload, then runs the rounds.
     *
     * @param series the series to measure; their stores must be running
     * @throws LostWriteException if an acknowledged write is missing
     */
    public List<Measurement> run(List<Series> series, int rounds, Duration measured) {
        series.stream().filter(one -> one.subject().store().isQuorate()).forEach(one -> measure(one, 0, NEW_LOAD));
        List<Measurement> all = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            for (Series one : series) {
                Measurement measurement = measure(one, round, new Timing(SHORT_WARM_UP, measured, 0));
                onMeasurement.accept(measurement);
                all.add(measurement);
            }
        }
        return all;
    }

    private Measurement measure(Series one, int round, Timing timing) {
        Store store = stores.of(one.subject());
        LoadGenerator generator = stores.generator(one.subject());
        ResourceUsage usage = new ResourceUsage(store.processes());
        LoadResult result = generator.run(one.load(), timing, usage);
        long memoryBytes = usage.memoryBytes();
        if (one.load().kind().writes()) {
            verifyWrites(one.subject().title(), generator);
        }
        usage.awaitIdle();
        return new Measurement(
                one, round, result, usage.micros() / (double) Math.max(1, result.operations()), memoryBytes);
    }

    /** Throws {@link LostWriteException} if an acknowledged write is missing. */
    static void verifyWrites(String title, LoadGenerator generator) {
        ReadBackResult readBack = generator.readBack();
        if (readBack.lost() > 0) {
            throw new LostWriteException(title + ": " + readBack.text());
        }
    }
}
