package io.quorate.simulation.check;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The entries of one partition that are logged but not yet applied by any replica. The checks need them because a
 * replica that applies many entries in one iteration may already have discarded the first ones.
 */
final class WrittenEntries {
    private final NavigableMap<Long, List<Entry>> byIndex = new TreeMap<>();

    void written(Entry entry) {
        List<Entry> candidates = byIndex.computeIfAbsent(entry.index(), _ -> new ArrayList<>());
        if (candidates.stream().noneMatch(other -> other.term() == entry.term())) {
            candidates.add(entry);
        }
    }

    void discardUpTo(long index) {
        byIndex.headMap(index, true).clear();
    }

    /** Returns the available entries that precede the position, and the entry at it, in log order. */
    List<Entry> leadingTo(LogPosition end) {
        Deque<Entry> found = new ArrayDeque<>();
        Optional<Entry> entry = at(end);
        while (entry.isPresent()) {
            Entry next = entry.get();
            found.addFirst(next);
            entry = at(new LogPosition(next.previousTerm(), next.index() - 1));
        }
        return List.copyOf(found);
    }

    private Optional<Entry> at(LogPosition position) {
        return byIndex.getOrDefault(position.index(), List.of()).stream()
                .filter(entry -> entry.term() == position.term())
                .findFirst();
    }
}
