package io.quorate.redis.collection;

import io.quorate.api.Bytes;
import io.quorate.core.collection.Dictionary;
import io.quorate.core.collection.DictionaryReader;
import io.quorate.core.collection.PackedStrings;
import io.quorate.core.collection.PageUnavailable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Union, intersection and difference. The last two probe a large set instead of reading it. A set that is named twice is
 * the same object, and is used once.
 */
final class SetOperations {

    /** The fewest members that an intersection with a limit probes at a time. */
    private static final int MIN_CHUNK = 16;

    /** A difference collects the sets that are this many times smaller than the first, and removes them in one pass. */
    private static final int SMALL_SET_DIVISOR = 16;

    private SetOperations() {}

    /** The union of small sets keeps their order of insertion. */
    static PackedStrings union(List<Dictionary> sets) {
        Set<Dictionary> distinct = new LinkedHashSet<>(sets);
        PackedStrings members = new PackedStrings();
        if (sets.stream().anyMatch(Dictionary::isHashed)) {
            DictionaryReader.<Bytes>union(List.copyOf(distinct), (_, _, member, _) -> member, members::add);
        } else {
            Set<Bytes> seen = new LinkedHashSet<>();
            distinct.forEach(set -> set.read(0, set.size(), (member, _) -> seen.add(member)));
            members.addAll(seen);
        }
        return members;
    }

    static PackedStrings intersection(List<Dictionary> sets) {
        return intersection(sets, Long.MAX_VALUE);
    }

    /** It may stop once it has found as many members as the limit. */
    static PackedStrings intersection(List<Dictionary> sets, long limit) {
        List<Dictionary> bySize = new ArrayList<>(new LinkedHashSet<>(sets));
        bySize.sort(Comparator.comparingLong(Dictionary::size));
        Dictionary smallest = bySize.getFirst();
        if (bySize.size() == 1) {
            return range(smallest, 0, Math.min(smallest.size(), limit));
        }
        PackedStrings common = new PackedStrings();
        for (long from = 0; from < smallest.size() && common.size() < limit; ) {
            long to = from + Math.min(smallest.size() - from, Math.max(from, Math.max(MIN_CHUNK, limit)));
            PackedStrings candidates = new PackedStrings();
            DictionaryReader.visitCommon(smallest, from, to, bySize.get(1), candidates::add);
            for (Dictionary other : bySize.subList(2, bySize.size())) {
                candidates = probe(candidates, other, true);
            }
            if (to - from == smallest.size()) {
                return candidates;
            }
            common.addAll(candidates);
            from = to;
        }
        return common;
    }

    static PackedStrings difference(List<Dictionary> sets) {
        PackedStrings remaining = range(sets.getFirst(), 0, sets.getFirst().size());
        Set<Bytes> removed = new LinkedHashSet<>();
        for (Dictionary other : new LinkedHashSet<>(sets.subList(1, sets.size()))) {
            if (other.size() < remaining.size() / SMALL_SET_DIVISOR) {
                other.read(0, other.size(), (member, _) -> removed.add(member.compact()));
            } else {
                remaining = probe(remaining, other, false);
            }
        }
        return removed.isEmpty()
                ? remaining
                : remaining.stream()
                        .filter(member -> !removed.contains(member))
                        .collect(Collectors.toCollection(PackedStrings::new));
    }

    static PackedStrings range(Dictionary set, long from, long to) {
        PackedStrings members = new PackedStrings();
        DictionaryReader.visit(set, from, to, (member, _) -> members.add(member));
        return members;
    }

    private static PackedStrings probe(PackedStrings candidates, Dictionary set, boolean isMember) {
        Function<Bytes, Optional<Bytes>> lookup = DictionaryReader.lookup(set, candidates.size());
        PackedStrings kept = new PackedStrings();
        PageUnavailable.forEach(candidates, member -> {
            if (lookup.apply(member).isPresent() == isMember) {
                kept.add(member);
            }
        });
        return kept;
    }
}
