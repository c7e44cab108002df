package io.quorate.benchmarks.sweep;

import io.quorate.benchmarks.report.Summary;
import io.quorate.node.training.Connection;
import io.quorate.node.training.Sample;
import io.quorate.node.training.SampleClient;
import io.quorate.node.training.Shape;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;

/** Runs the same batches of calls on Quorate and on Valkey in turn. */
public final class Sweep implements AutoCloseable {
    /** A batch of slow calls is shortened, so that it takes about this long with its preparations. */
    private static final long BATCH_NANOS = 40_000_000;

    private static final int CALIBRATIONS = 2;
    private static final double NANOS_PER_MICRO = 1_000;
    private static final double NANOS_PER_MILLI = 1_000_000;

    private record Pair(String size, SampleClient quorate, SampleClient valkey) {}

    private final List<Pair> pairs = new ArrayList<>();
    private final Set<String> failures = new LinkedHashSet<>();
    private final int maxCalls;
    private long seed;

    /** Loads the data into the databases 1 and 2 of both stores. */
    public Sweep(InetSocketAddress quorate, InetSocketAddress valkey, int largeSize, int maxCalls) throws IOException {
        this.maxCalls = maxCalls;
        pairs.add(new Pair(
                "small",
                new SampleClient(quorate, 1, SampleClient.SMALL_SIZE),
                new SampleClient(valkey, 1, SampleClient.SMALL_SIZE)));
        pairs.add(new Pair("large", new SampleClient(quorate, 2, largeSize), new SampleClient(valkey, 2, largeSize)));
    }

    /** The calls that Quorate has rejected. */
    public List<String> failures() {
        return List.copyOf(failures);
    }

    /** Times one call of each sample. The large data comes first, so that the small data has warmed nothing up for it. */
    public List<FirstCall> firstCalls(List<Sample> samples) throws IOException {
        List<FirstCall> calls = new ArrayList<>();
        for (Pair pair : pairs.reversed()) {
            for (Sample sample : samples) {
                if (sample.isSized() || pair.equals(pairs.getFirst())) {
                    firstCall(pair, sample).ifPresent(calls::add);
                }
            }
        }
        return calls;
    }

    private Optional<FirstCall> firstCall(Pair pair, Sample sample) throws IOException {
        seed++;
        OptionalDouble valkey;
        try {
            valkey = OptionalDouble.of(pair.valkey().nanos(sample, Shape.ALONE, 1, seed) / NANOS_PER_MILLI);
        } catch (Connection.ErrorReply unknown) {
            valkey = OptionalDouble.empty();
        }
        try {
            double millis = pair.quorate().nanos(sample, Shape.ALONE, 1, seed) / NANOS_PER_MILLI;
            return Optional.of(new FirstCall(sample.call(), sample.isSized() ? pair.size() : "", millis, valkey));
        } catch (Connection.ErrorReply failed) {
            failures.add("%s (%s, first): %s".formatted(sample.call(), pair.size(), failed.getMessage()));
            return Optional.empty();
        }
    }

    /** @param notes receives the calls that Valkey rejects */
    public List<Row> run(List<Sample> samples, List<Shape> shapes, int rounds, Consumer<String> notes)
            throws IOException {
        List<Row> rows = new ArrayList<>();
        for (Sample sample :
                samples.stream().filter(each -> !each.needsModule()).toList()) {
            for (Pair pair : sample.isSized() ? pairs : pairs.subList(0, 1)) {
                try {
                    pair.valkey().nanos(sample, Shape.ALONE, 1, seed);
                } catch (Connection.ErrorReply unknown) {
                    notes.accept("Valkey rejects " + sample.call() + ": " + unknown.getMessage());
                    break;
                }
                for (Shape shape : shapes) {
                    if (sample.allows(shape)) {
                        measure(pair, sample, shape, rounds).ifPresent(rows::add);
                    }
                }
            }
        }
        return rows;
    }

    /** Returns empty if a call fails, or if a batch would have only one, which the row for single calls covers. */
    private Optional<Row> measure(Pair pair, Sample sample, Shape shape, int rounds) throws IOException {
        try {
            int calls = calibrate(pair, sample, shape);
            if (calls == 1 && shape != Shape.ALONE) {
                return Optional.empty();
            }
            List<Double> own = new ArrayList<>();
            List<Double> valkey = new ArrayList<>();
            for (int round = 0; round < rounds; round++) {
                seed++;
                own.add(pair.quorate().nanos(sample, shape, calls, seed) / NANOS_PER_MICRO / calls);
                valkey.add(pair.valkey().nanos(sample, shape, calls, seed) / NANOS_PER_MICRO / calls);
            }
            return Optional.of(new Row(
                    sample.call(),
                    sample.isSized() ? pair.size() : "",
                    shape.toString(),
                    calls,
                    sample.isWalk(),
                    Summary.of(own).median(),
                    Summary.of(valkey).median()));
        } catch (Connection.ErrorReply failed) {
            failures.add("%s (%s, %s): %s".formatted(sample.call(), pair.size(), shape, failed.getMessage()));
            return Optional.empty();
        }
    }

    private int calibrate(Pair pair, Sample sample, Shape shape) throws IOException {
        int calls = 1;
        for (int step = 0; step < CALIBRATIONS && (step == 0 || calls > 1); step++) {
            seed++;
            long startNanos = System.nanoTime();
            pair.quorate().nanos(sample, shape, calls, seed);
            pair.valkey().nanos(sample, shape, calls, seed);
            calls = Math.clamp(calls * BATCH_NANOS / (System.nanoTime() - startNanos), 1, maxCalls);
        }
        return calls;
    }

    @Override
    public void close() throws IOException {
        for (Pair pair : pairs) {
            pair.quorate().close();
            pair.valkey().close();
        }
    }
}
