package io.quorate.core.redis.collection;

import io.quorate.core.collection.Dictionary;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.PageUnavailable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Union, intersection and difference. The last two probe a large set instead of reading it. A set that is named twice is
 * the same object, and is used once.
 */
final class SetOperations {

    /** The fewest members that an intersection with a limit probes at a time. */
    private static final int MIN_CHUNK = 16;

    private SetOperations() {}

    static List<Item> union(List<Dictionary> sets) {
        return Elements.map(new LinkedHashSet<>(sets), SetOperations::all).stream()
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    static List<Item> intersection(List<Dictionary> sets) {
        return intersection(sets, Long.MAX_VALUE);
    }

    static List<Item> intersection(List<Dictionary> sets, long limit) {
        List<Dictionary> bySize = sets.stream()
                .distinct()
                .sorted(Comparator.comparingLong(Dictionary::size))
                .toList();
        Dictionary smallest = bySize.getFirst();
        List<Item> common = new ArrayList<>();
        for (long from = 0; from < smallest.size() && common.size() < limit; ) {
            long to = from + Math.min(smallest.size() - from, Math.max(from, Math.max(MIN_CHUNK, limit)));
            List<Item> candidates = smallest.range(from, to);
            for (Dictionary other : bySize.subList(1, bySize.size())) {
                candidates = probe(candidates, other, true);
            }
            common.addAll(candidates);
            from = to;
        }
        return common.subList(0, (int) Math.min(limit, common.size()));
    }

    static List<Item> difference(List<Dictionary> sets) {
        Set<Item> remaining = new LinkedHashSet<>(all(sets.getFirst()));
        for (Dictionary other : new LinkedHashSet<>(sets.subList(1, sets.size()))) {
            if (other.size() < remaining.size()) {
                all(other).forEach(remaining::remove);
            } else {
                remaining = new LinkedHashSet<>(probe(remaining, other, false));
            }
        }
        return List.copyOf(remaining);
    }

    private static List<Item> all(Dictionary set) {
        return set.range(0, set.size());
    }

    private static List<Item> probe(Collection<Item> candidates, Dictionary set, boolean isMember) {
        List<Item> kept = new ArrayList<>();
        PageUnavailable.forEach(candidates, item -> {
            if (set.get(item.key()).isPresent() == isMember) {
                kept.add(item);
            }
        });
        return kept;
    }
}
