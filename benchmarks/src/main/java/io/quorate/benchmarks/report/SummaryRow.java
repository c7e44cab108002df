package io.quorate.benchmarks.report;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * One row of a benchmark's summary.
 *
 * @param form the format of the value, such as {@code %.1f s}
 */
public record SummaryRow(String what, double measured, String form) {
    /** Formats the measured values as a Markdown table. */
    public static String table(List<SummaryRow> results) {
        return "| Measurement | Result |\n|---|---|\n"
                + results.stream()
                        .map(result -> "| %s | %s |"
                                .formatted(result.what, String.format(Locale.ROOT, result.form, result.measured)))
                        .collect(Collectors.joining("\n"));
    }
}
