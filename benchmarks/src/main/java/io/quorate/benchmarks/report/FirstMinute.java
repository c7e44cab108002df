package io.quorate.benchmarks.report;

import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.stores.StoreKind;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The performance of a store immediately after startup.
 *
 * @param readySeconds the time until it served every key
 * @param perSecond the throughput of {@link #LOAD} in consecutive intervals of {@link #SLICE_SECONDS}
 */
public record FirstMinute(StoreKind kind, double readySeconds, List<Double> perSecond) {
    public static final int SLICE_SECONDS = 6;
    public static final Load LOAD = Load.parse("put:64");

    public FirstMinute {
        perSecond = List.copyOf(perSecond);
    }

    public String text() {
        return String.format(Locale.ROOT, "%s: ready after %.1f s, then ", kind.title(), readySeconds)
                + perSecond.stream()
                        .map(rate -> String.format(Locale.ROOT, "%,.0f", rate))
                        .collect(Collectors.joining(", "))
                + " writes/s in intervals of " + SLICE_SECONDS + " s";
    }
}
