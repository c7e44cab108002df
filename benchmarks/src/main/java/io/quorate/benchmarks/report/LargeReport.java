package io.quorate.benchmarks.report;

import io.quorate.benchmarks.load.LargeOperation;
import io.quorate.benchmarks.load.LoadResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The table of {@code bench large}. Times are the medians of the rounds, and the other figures their maximums. */
public final class LargeReport {
    /** A command that is faster meets every requirement. It is also the limit for the p99 of short commands. */
    private static final double FAST_MILLIS = 50;

    private static final double MAX_WAIT_MILLIS = 500;

    /** How many times as long a command may take on uncached data. */
    private static final double UNCACHED_FACTOR = 3;

    private static final String HEADINGS = """
            | Command | Data | Quorate (ms) | Valkey (ms) | Ratio | Required | Met \
            | Others: p99 (ms) | Maximum (ms) | Met | Maximum in Valkey (ms) | Peak memory (MiB) | Growth (MiB) |
            |---|---|---|---|---|---|---|---|---|---|---|---|---|""";

    /** Where a command ran. */
    public enum Subject {
        VALKEY,
        CACHED,
        UNCACHED;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One run of a command.
     *
     * @param others the latency of the short commands, or null if none were sent
     * @param peakBytes the largest resident set of the server
     * @param growthBytes by how much that exceeds the resident set before the command
     */
    public record Sample(
            LargeOperation operation,
            Subject subject,
            double millis,
            LoadResult.@Nullable Latency others,
            long peakBytes,
            long growthBytes) {
        public String text() {
            return String.format(Locale.ROOT, "%-18s %-9s %,10.1f ms", operation, subject, millis)
                    + (others == null
                            ? ""
                            : String.format(
                                    Locale.ROOT,
                                    "   others: p99 %,.1f ms, max %,.1f ms",
                                    others.p99() / 1_000,
                                    others.max() / 1_000));
        }
    }

    private final List<Sample> samples = new ArrayList<>();

    public void add(Sample sample) {
        samples.add(sample);
    }

    /** Formats the samples as Markdown. Each command that ran in Quorate must also have run in Valkey. */
    public String table() {
        StringBuilder table = new StringBuilder(HEADINGS);
        for (LargeOperation operation : LargeOperation.values()) {
            for (Subject subject : List.of(Subject.CACHED, Subject.UNCACHED)) {
                millis(operation, subject)
                        .ifPresent(millis -> table.append('\n').append(row(operation, subject, millis)));
            }
        }
        return table.toString();
    }

    private String row(LargeOperation operation, Subject subject, double millis) {
        double valkey = millis(operation, Subject.VALKEY).orElseThrow();
        Optional<Double> p99 = othersMillis(operation, subject, LoadResult.Latency::p99);
        Optional<Double> max = othersMillis(operation, subject, LoadResult.Latency::max);
        List<Sample> rounds = of(operation, subject);
        return String.format(
                Locale.ROOT,
                "| %s | %s | %,.1f | %,.1f | %,.1f | %s | %s | %s | %s | %s | %,d | %,d |",
                operation.title(),
                subject,
                millis,
                valkey,
                millis / valkey,
                requirement(operation, subject, millis, valkey),
                cell(p99),
                cell(max),
                p99.isEmpty() ? "–" : verdict(p99.get() < FAST_MILLIS && max.orElseThrow() < MAX_WAIT_MILLIS),
                cell(othersMillis(operation, Subject.VALKEY, LoadResult.Latency::max)),
                rounds.stream().mapToLong(Sample::peakBytes).max().orElseThrow() >> 20,
                rounds.stream().mapToLong(Sample::growthBytes).max().orElseThrow() >> 20);
    }

    /** Returns two cells: the requirement, and whether it is met. */
    private String requirement(LargeOperation operation, Subject subject, double millis, double valkeyMillis) {
        boolean isFast = millis < FAST_MILLIS;
        Optional<Double> cached = millis(operation, Subject.CACHED);
        if (subject == Subject.UNCACHED && cached.isPresent()) {
            return String.format(
                    Locale.ROOT,
                    "%.0f × cached | %s",
                    UNCACHED_FACTOR,
                    verdict(isFast || millis <= UNCACHED_FACTOR * cached.get()));
        }
        double ratio = operation.requiredRatio() * (subject == Subject.UNCACHED ? UNCACHED_FACTOR : 1);
        if (Double.isInfinite(ratio)) {
            return "– | –";
        }
        return (ratio == 0
                        ? String.format(Locale.ROOT, "%.0f ms", FAST_MILLIS)
                        : String.format(Locale.ROOT, "%.0f", ratio))
                + " | " + verdict(isFast || millis <= ratio * valkeyMillis);
    }

    private List<Sample> of(LargeOperation operation, Subject subject) {
        return samples.stream()
                .filter(sample -> sample.operation() == operation && sample.subject() == subject)
                .toList();
    }

    private Optional<Double> millis(LargeOperation operation, Subject subject) {
        return Optional.of(of(operation, subject))
                .filter(rounds -> !rounds.isEmpty())
                .map(rounds -> Summary.of(rounds, Sample::millis).median());
    }

    private Optional<Double> othersMillis(
            LargeOperation operation, Subject subject, ToDoubleFunction<LoadResult.Latency> micros) {
        return of(operation, subject).stream()
                .flatMap(sample -> Optional.ofNullable(sample.others()).stream())
                .map(latency -> micros.applyAsDouble(latency) / 1_000)
                .max(Double::compare);
    }

    private static String cell(Optional<Double> millis) {
        return millis.map(each -> String.format(Locale.ROOT, "%,.1f", each)).orElse("–");
    }

    private static String verdict(boolean isMet) {
        return isMet ? "yes" : "**no**";
    }
}
