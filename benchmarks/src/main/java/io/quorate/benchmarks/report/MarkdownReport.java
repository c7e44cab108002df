package io.quorate.benchmarks.report;

import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.stores.CommandLineCost;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats the results of {@code bench peers} as Markdown tables. */
public record MarkdownReport(
        RunDescription description,
        List<Measurement> measurements,
        List<FirstMinute> firstMinutes,
        List<CommandLineCost> commandLine) {
    private static final double MEBI = 1 << 20;

    public MarkdownReport {
        measurements = List.copyOf(measurements);
        firstMinutes = List.copyOf(firstMinutes);
        commandLine = List.copyOf(commandLine);
    }

    public String text() {
        return head(description) + ratios() + throughput() + startup() + warmUp() + commands();
    }

    /** Returns the date, command, machine and parameters of a run, followed by a blank line. */
    static String head(RunDescription description) {
        return String.format(
                Locale.ROOT,
                "Measured on %s with `%s`.%n%n- Machine: %s%n%s- %,d keys of 16 bytes, values of %d bytes%n- %d rounds of %.0f s;"
                        + " values are medians, and ranges are the minimum and maximum%n%n",
                description.day(),
                description.command(),
                description.machine(),
                description.versions().stream().map("- %s%n"::formatted).collect(Collectors.joining()),
                description.keys(),
                description.valueBytes(),
                description.rounds(),
                description.seconds());
    }

    /** Returns a table followed by a blank line, or an empty string if there are no rows. */
    static String table(String headings, Stream<String> rows) {
        String body = rows.collect(Collectors.joining());
        return body.isEmpty() ? "" : headings + "\n" + headings.replaceAll("[^|]+", "---") + "\n" + body + "\n";
    }

    private String ratios() {
        return table(
                "| Workload | Metric | Subject | Compared with | Ratio | Range |",
                Comparison.ALL.stream()
                        .flatMap(each -> each.ratio(measurements).map(ratio -> row(each, ratio)).stream()));
    }

    private static String row(Comparison comparison, Summary ratio) {
        return "| `%s` | %s | %s | %s | %s | %s |%n"
                .formatted(
                        comparison.ours().load(),
                        comparison.isThroughput() ? "throughput" : "p99 latency",
                        comparison.ours().subject().title(),
                        comparison.theirs().subject().title(),
                        ratio.text("%.2f"),
                        ratio.range("%.2f"));
    }

    private String startup() {
        return table(
                "| Cluster | Startup time (s) |",
                firstMinutes.stream()
                        .map(first -> String.format(
                                Locale.ROOT, "| %s | %.1f |%n", first.kind().title(), first.readySeconds())));
    }

    private String commands() {
        return table(
                "| Command | Elapsed time (s) | CPU time (s) |",
                commandLine.stream()
                        .map(cost -> String.format(
                                Locale.ROOT,
                                "| `quorate %s` | %.2f | %.2f |%n",
                                cost.command(),
                                cost.seconds(),
                                cost.cpuSeconds())));
    }

    private static Series steady(FirstMinute first) {
        return new Series(first.kind().subject(), FirstMinute.LOAD);
    }

    /** Returns the write throughput of each interval after startup, relative to the steady state. */
    private String warmUp() {
        List<FirstMinute> compared = firstMinutes.stream()
                .filter(first -> !of(steady(first)).isEmpty())
                .toList();
        if (compared.isEmpty()) {
            return "";
        }
        String intervals = IntStream.range(0, compared.getFirst().perSecond().size())
                .mapToObj(slice -> "%d–%d s | "
                        .formatted(slice * FirstMinute.SLICE_SECONDS, (slice + 1) * FirstMinute.SLICE_SECONDS))
                .collect(Collectors.joining());
        return "Write throughput after startup, relative to the steady state:\n\n"
                + table(
                        "| Cluster | " + intervals + "Steady state (writes/s) |",
                        compared.stream().map(this::row));
    }

    private String row(FirstMinute first) {
        double steady = rate(steady(first)).median();
        return "| " + first.kind().title() + " | "
                + first.perSecond().stream()
                        .map(rate -> String.format(Locale.ROOT, "%.2f | ", rate / steady))
                        .collect(Collectors.joining())
                + String.format(Locale.ROOT, "%,.0f |%n", steady);
    }

    private String throughput() {
        return table(
                "| Workload | Subject | Ops/s | Range | p50 (ms) | p99 (ms) | p99.9 (ms) | CPU per op (µs) | Memory (MiB) |",
                measurements.stream().map(Measurement::series).distinct().map(this::row));
    }

    private String row(Series series) {
        return String.format(
                Locale.ROOT,
                "| `%s` | %s | %s | %s | %s | %s | %s | %.0f | %.0f |%n",
                series.load(),
                series.subject().title(),
                rate(series).text("%,.0f"),
                rate(series).range("%,.0f"),
                latency(series, LoadResult.Latency::p50),
                latency(series, LoadResult.Latency::p99),
                latency(series, LoadResult.Latency::p999),
                summary(series, Measurement::cpuMicros).median(),
                memory(series).median());
    }

    private Summary rate(Series series) {
        return summary(series, of -> of.result().perSecond());
    }

    private Summary memory(Series series) {
        return summary(series, of -> of.memoryBytes() / MEBI);
    }

    private String latency(Series series, ToDoubleFunction<LoadResult.Latency> percentile) {
        Summary micros =
                summary(series, of -> percentile.applyAsDouble(of.result().latency()));
        return String.format(Locale.ROOT, "%.2f", micros.median() / 1_000);
    }

    private List<Measurement> of(Series series) {
        return measurements.stream().filter(one -> one.series().equals(series)).toList();
    }

    private Summary summary(Series series, ToDoubleFunction<Measurement> metric) {
        return Summary.of(
                of(series).stream().map(one -> metric.applyAsDouble(one)).toList());
    }
}
