package io.quorate.benchmarks.mix;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The summary and the plot of {@code bench mix}. */
public record MixReport(List<Minute> minutes) {
    /** The first minutes, which the summary omits. */
    public static final int WARM_UP_MINUTES = 2;

    private static final List<String> COLORS = List.of("#d9730d", "#2f6fdd");
    private static final int LEFT = 70;
    private static final int WIDTH = 600;
    private static final int BOTTOM = 270;
    private static final int DECADE_HEIGHT = 60;
    private static final int DECADES = 4;

    private List<String> stores() {
        return minutes.stream().map(Minute::store).distinct().toList();
    }

    private List<Minute> of(String store) {
        return minutes.stream().filter(minute -> minute.store().equals(store)).toList();
    }

    /** Returns a row for each store. Only the errors include the warm-up. */
    public String table() {
        return """
                | Store | p99 of the median minute, ms | Of the worst | Maximum, ms | CPU, cores | Written, MB/s \
                | Memory at the end, MiB | Disk, MiB | Errors |
                |---|---|---|---|---|---|---|---|---|
                """ + stores().stream().map(this::row).collect(Collectors.joining("\n"));
    }

    private String row(String store) {
        List<Minute> warm = of(store).stream().skip(WARM_UP_MINUTES).toList();
        double[] p99 = warm.stream().mapToDouble(Minute::p99Millis).sorted().toArray();
        return String.format(
                Locale.ROOT,
                "| %s | %.1f | %.1f | %.0f | %.2f | %.1f | %,d | %,d | %,d |",
                store,
                p99[p99.length / 2],
                p99[p99.length - 1],
                warm.stream().mapToDouble(Minute::maxMillis).max().orElseThrow(),
                warm.stream().mapToDouble(Minute::cores).average().orElseThrow(),
                warm.stream()
                        .mapToDouble(Minute::writtenMegabytesPerSecond)
                        .average()
                        .orElseThrow(),
                warm.getLast().memoryMebibytes(),
                warm.getLast().diskMebibytes(),
                of(store).stream().mapToInt(Minute::errors).sum());
    }

    /** Returns an SVG image of each minute's p99, on a logarithmic scale from 1 ms to 10 s. */
    public String plot() {
        int last = minutes.stream().mapToInt(Minute::number).max().orElseThrow();
        StringBuilder svg = new StringBuilder("""
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 700 310" font-family="sans-serif" font-size="13">
                <title>The p99 latency of each minute</title>
                <rect width="700" height="310" fill="white"/>
                """);
        for (int decade = 0; decade <= DECADES; decade++) {
            int y = BOTTOM - decade * DECADE_HEIGHT;
            svg.append(String.format(Locale.ROOT, "<path d=\"M%d %dh%d\" stroke=\"#ddd\"/>%n", LEFT, y, WIDTH));
            svg.append(label(
                    LEFT - 6, y + 4, "end", "black", String.format(Locale.ROOT, "%,.0f ms", Math.pow(10, decade))));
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
                            BOTTOM - DECADE_HEIGHT * Math.clamp(Math.log10(minute.p99Millis()), 0, DECADES)))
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
