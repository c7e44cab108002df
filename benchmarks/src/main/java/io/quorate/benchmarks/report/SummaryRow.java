package io.quorate.benchmarks.report;

import java.util.List;
import java.util.stream.Collectors;

/**
 * One row of a benchmark's summary. The reference threshold appears only in the JSON output.
 *
 * @param form the format of the value, such as {@code %.1f s}
 * @param bound the reference threshold
 * @param isFloor whether the threshold is a minimum rather than a maximum
 */
public record SummaryRow(String what, Summary measured, String form, double bound, boolean isFloor) {
    /** Returns a result for which lower is better. */
    public static SummaryRow atMost(String what, double measured, String form, double bound) {
        return new SummaryRow(what, Summary.of(List.of(measured)), form, bound, false);
    }

    /** Returns a result for which higher is better. */
    public static SummaryRow atLeast(String what, double measured, String form, double bound) {
        return new SummaryRow(what, Summary.of(List.of(measured)), form, bound, true);
    }

    /** The JSON member {@code reached}. */
    public boolean isReached() {
        return isFloor ? measured.median() >= bound : measured.median() <= bound;
    }

    /** Formats the measured values as a Markdown table. */
    public static String table(List<SummaryRow> results) {
        return "| Measurement | Result |\n|---|---|\n"
                + results.stream()
                        .map(result -> "| %s | %s |".formatted(result.what, result.measured.text(result.form)))
                        .collect(Collectors.joining("\n"));
    }
}
