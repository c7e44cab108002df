package io.quorate.benchmarks.mix;

import io.quorate.benchmarks.report.Summary;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The summary and the plot of {@code bench mix}. */
public record MixReport(List<Minute> minutes) {
    /** The first minutes, which the summary omits. */
    public static final int WARM_UP_MINUTES = 2;

    private static final String HEADER = """
            | Store | p99 of the median minute, ms | Of the worst | Maximum, ms | CPU, cores | Stolen, cores \
            | Written, MB/s | Memory at the end, MiB | Disk, MiB | Errors |
            |---|---|---|---|---|---|---|---|---|---|
            """;

    private static final List<String> COLORS = List.of("#d9730d", "#2f6fdd");
    private static final int LEFT = 70;
    private static final int WIDTH = 600;
    private static final int BOTTOM = 270;
    private static final int DECADE_HEIGHT = 48;

    /** The labels of the axis, from the bottom up. */
    private static final List<String> DECADES = List.of("0.1 ms", "1 ms", "10 ms", "100 ms", "1 s", "10 s");

    private static final double LOWEST_MILLIS = 0.1;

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

    /** Returns an SVG image of each minute's p99, on a logarithmic scale from 0.1 ms to 10 s. */
    public String plot() {
        int last = minutes.stream().mapToInt(Minute::number).max().orElseThrow();
        StringBuilder svg = new StringBuilder("""
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 700 310" font-family="sans-serif" font-size="13">
                <title>The p99 latency of each minute</title>
                <rect width="700" height="310" fill="white"/>
                """);
        for (int decade = 0; decade < DECADES.size(); decade++) {
            int y = BOTTOM - decade * DECADE_HEIGHT;
            svg.append(String.format(Locale.ROOT, "<path d=\"M%d %dh%d\" stroke=\"#ddd\"/>%n", LEFT, y, WIDTH));
            svg.append(label(LEFT - 6, y + 4, "end", "black", DECADES.get(decade)));
        }
        svg.append(label(LEFT, BOTTOM + 22, "start", "black", "minute 1"));
        svg.append(label(LEFT + WIDTH, BOTTOM + 22, "end", "black", "minute " + last));
        for (int index = 0; index < stores().size(); index++) {
            String store = stores().get(index);
            String points = of(store).stream()
                    .map(minute -> String.format(
                            Locale.ROOT,
                            "%d,%.0f",
                            LEFT + WIDTH * (minute.number() - 1) / (last - 1),
                            BOTTOM - DECADE_HEIGHT * decade(minute.p99Millis())))
                    .collect(Collectors.joining(" "));
            svg.append(String.format(
                    Locale.ROOT,
                    "<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2\"/>%n",
                    points,
                    COLORS.get(index)));
            svg.append(label(LEFT + index * WIDTH / 4, 18, "start", COLORS.get(index), "p99 of " + store));
        }
        return svg + "</svg>\n";
    }

    private static double decade(double millis) {
        return Math.clamp(Math.log10(millis / LOWEST_MILLIS), 0, DECADES.size() - 1);
    }

    private static String label(int x, int y, String anchor, String color, String text) {
        return String.format(
                Locale.ROOT,
                "<text x=\"%d\" y=\"%d\" text-anchor=\"%s\" fill=\"%s\">%s</text>%n",
                x,
                y,
                anchor,
                color,
                text);
    }
}
