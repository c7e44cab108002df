package io.quorate.core.activity;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Finds the most frequent items of a stream in bounded memory. A count is never too high (Misra and Gries, "Finding
 * repeated elements", with the median reduction of Anderson et al., "A high-performance algorithm for identifying
 * frequent items in data streams"). Not thread-safe.
 */
final class FrequentItems<T> {
    static final int MAX_ITEMS = 256;

    private final Map<T, Long> counts = new LinkedHashMap<>();

    void add(T item, long weight) {
        counts.merge(item, weight, Long::sum);
        if (counts.size() > MAX_ITEMS) {
            long median =
                    counts.values().stream().mapToLong(Long::longValue).sorted().toArray()[MAX_ITEMS / 2];
            counts.values().removeIf(count -> count <= median);
            counts.replaceAll((_, count) -> count - median);
        }
    }

    /** Returns the highest rates of two consecutive streams that together took this long, highest first. */
    static <T> Map<T, Double> rates(FrequentItems<T> one, FrequentItems<T> other, double seconds, int limit) {
        Map<T, Long> sums = new LinkedHashMap<>(one.counts);
        other.counts.forEach((item, count) -> sums.merge(item, count, Long::sum));
        Map<T, Double> rates = new LinkedHashMap<>();
        sums.entrySet().stream()
                .sorted(Map.Entry.<T, Long>comparingByValue().reversed())
                .limit(limit)
                .forEach(each -> rates.put(each.getKey(), each.getValue() / seconds));
        return rates;
    }
}
