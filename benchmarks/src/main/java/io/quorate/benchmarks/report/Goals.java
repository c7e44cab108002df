package io.quorate.benchmarks.report;

import java.util.Locale;

/** A table of ratios beside their goals. */
public final class Goals {
    private final StringBuilder rows = new StringBuilder();

    public void atLeast(String figure, double ratio, double goal) {
        add(figure, ratio, "at least", goal, ratio >= goal);
    }

    public void atMost(String figure, double ratio, double goal) {
        add(figure, ratio, "at most", goal, ratio <= goal);
    }

    private void add(String figure, double ratio, String bound, double goal, boolean isMet) {
        rows.append(String.format(
                Locale.ROOT, "\n| %s | %.2f | %s %s | %s |", figure, ratio, bound, goal, isMet ? "yes" : "**no**"));
    }

    /** Returns the table after an empty line, or nothing if it has no rows. */
    public String text() {
        return rows.isEmpty() ? "" : "\n\n| Figure | Ratio | Goal | Met |\n|---|---|---|---|" + rows;
    }
}
