package io.quorate.benchmarks.mix;

import io.quorate.benchmarks.report.Summary;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The summary of {@code bench mix}. */
public record MixReport(List<Minute> minutes) {
    /** The first minutes, which the summary omits. */
    public static final int WARM_UP_MINUTES = 2;

    private static final String HEADER = """
            | Store | p99 of the median minute, ms | Of the worst | Maximum, ms | CPU, cores | Stolen, cores \
            | Written, MB/s | Memory at the end, MiB | Disk, MiB | Errors |
            |---|---|---|---|---|---|---|---|---|---|
            """;

    private List<String> stores() {
        return minutes.stream().map(Minute::store).distinct().toList();
    }

    private List<Minute> of(String store) {
        return minutes.stream().filter(minute -> minute.store().equals(store)).toList();
    }

    private List<Minute> warm(String store) {
        return of(store).stream().skip(WARM_UP_MINUTES).toList();
    }

    private double mean(String store, ToDoubleFunction<Minute> figure) {
        return warm(store).stream().mapToDouble(figure).average().orElseThrow();
    }

    /** Returns a row for each store, and the ratios of two stores. Only the errors include the warm-up. */
    public String table() {
        List<String> stores = stores();
        String rows = stores.stream().map(this::row).collect(Collectors.joining("\n"));
        return HEADER + rows + (stores.size() == 2 ? ratios(stores.getLast(), stores.getFirst()) : "");
    }

    private String row(String store) {
        Summary p99 = Summary.of(warm(store), Minute::p99Millis);
        return String.format(
                Locale.ROOT,
                "| %s | %.1f | %.1f | %.0f | %.2f | %.2f | %.1f | %,d | %,d | %,d |",
                store,
                p99.median(),
                p99.max(),
                Summary.of(warm(store), Minute::maxMillis).max(),
                mean(store, Minute::cores),
                mean(store, Minute::stolenCores),
                mean(store, Minute::writtenMegabytesPerSecond),
                of(store).getLast().memoryMebibytes(),
                of(store).getLast().diskMebibytes(),
                of(store).stream().mapToInt(Minute::errors).sum());
    }

    private String ratios(String store, String reference) {
        return String.format(
                Locale.ROOT,
                "\n\n%s has %.2f times %s's p99, %.2f times its CPU time, and %.2f times its bytes written.",
                store,
                Summary.of(warm(store), Minute::p99Millis).median()
                        / Summary.of(warm(reference), Minute::p99Millis).median(),
                reference,
                mean(store, Minute::cores) / mean(reference, Minute::cores),
                mean(store, Minute::writtenMegabytesPerSecond) / mean(reference, Minute::writtenMegabytesPerSecond));
    }
}
