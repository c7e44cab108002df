package io.quorate.simulation.cluster;

import io.quorate.simulation.cluster.Coverage.Crash;
import io.quorate.simulation.cluster.Coverage.GrowthEvent;
import io.quorate.simulation.cluster.Coverage.GrowthStep;
import io.quorate.simulation.cluster.Coverage.RareEvent;
import io.quorate.simulation.cluster.Coverage.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Formats coverage as a table, with a row for each fault kind and a column for each step. */
public final class CoverageTable {
    private CoverageTable() {}

    /** Returns the table, its legend, the counts of rare events and the pairs of features. */
    public static List<String> of(Coverage coverage) {
        List<String> lines = new ArrayList<>();
        StringBuilder head = new StringBuilder("%-17s %7s".formatted("fault", "count"));
        for (int i = 0; i < Step.values().length; i++) {
            head.append(" %6s".formatted(letter(i)));
        }
        lines.add(head.toString());
        for (FaultKind kind : FaultKind.values()) {
            StringBuilder row = new StringBuilder("%-17s %7d".formatted(kind.cliName(), coverage.injected(kind)));
            for (Step step : Step.values()) {
                row.append(" %6d".formatted(coverage.hits(kind, step)));
            }
            lines.add(row.toString());
        }
        int column = 0;
        for (Step step : Step.values()) {
            lines.add("%s %s, hit %d times".formatted(letter(column++), label(step), coverage.hits(step)));
        }
        for (RareEvent rareEvent : RareEvent.values()) {
            lines.add("%d times: %s".formatted(coverage.count(rareEvent), label(rareEvent)));
        }
        lines.addAll(pairs(coverage));
        if (Stream.of(GrowthEvent.values()).anyMatch(event -> coverage.count(event) > 0)
                || Stream.of(GrowthStep.values())
                        .anyMatch(step ->
                                coverage.count(new Crash(step, true)) + coverage.count(new Crash(step, false)) > 0)) {
            lines.addAll(growth(coverage));
        }
        return lines;
    }

    /** Returns a table with the number of runs in which each pair of features had an effect. */
    public static List<String> pairs(Coverage coverage) {
        List<Feature> features = List.of(Feature.values());
        List<String> lines = new ArrayList<>();
        StringBuilder head = new StringBuilder("%-22s".formatted("runs with both"));
        for (int row = 0; row < features.size(); row++) {
            Feature feature = features.get(row);
            head.append(" %4s".formatted(letter(row)));
            StringBuilder line = new StringBuilder("%s %-20s".formatted(letter(row), feature.cliName()));
            features.subList(0, row + 1)
                    .forEach(other -> line.append(" %4d".formatted(coverage.runsWith(feature, other))));
            lines.add(line.toString());
        }
        lines.addFirst(head.toString());
        return lines;
    }

    private static List<String> growth(Coverage growth) {
        List<String> lines = new ArrayList<>(List.of("%-22s %7s %7s".formatted("crashes while", "active", "other")));
        for (GrowthStep step : GrowthStep.values()) {
            lines.add("%-22s %7d %7d"
                    .formatted(label(step), growth.count(new Crash(step, true)), growth.count(new Crash(step, false))));
        }
        for (GrowthEvent event : GrowthEvent.values()) {
            lines.add("%d times: %s".formatted(growth.count(event), label(event)));
        }
        return lines;
    }

    private static char letter(int column) {
        return (char) ('a' + column);
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
