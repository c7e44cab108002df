package io.quorate.benchmarks.report;

import java.util.Collection;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The median and range of a sample. */
public record Summary(double median, double min, double max) {
    /**
     * @param numbers at least one
     */
    public static Summary of(Collection<Double> numbers) {
        double[] sorted =
                numbers.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        int middle = sorted.length / 2;
        double median = sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
        return new Summary(median, sorted[0], sorted[sorted.length - 1]);
    }

    public static <T> Summary of(Collection<T> items, ToDoubleFunction<T> figure) {
        return of(items.stream().map(figure::applyAsDouble).toList());
    }

    /** Formats the median. */
    String text(String format) {
        return String.format(Locale.ROOT, format, median);
    }

    /** Formats the range as {@code min–max}. */
    String range(String format) {
        return String.format(Locale.ROOT, format + "–" + format, min, max);
    }
}
