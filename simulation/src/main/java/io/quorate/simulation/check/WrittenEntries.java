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
 * The entries of one partition that workers have written to their logs and nobody has applied yet: a replica that applies
 * much in one turn may have let go of the first of it when the turn ends.
 */
final class WrittenEntries {
    private final NavigableMap<Long, List<Entry>> byIndex = new TreeMap<>();

    void written(Entry entry) {
        List<Entry> candidates = byIndex.computeIfAbsent(entry.index(), _ -> new ArrayList<>());
        if (candidates.stream().noneMatch(other -> other.term() == entry.term())) {
            candidates.add(entry);
        }
    }

    /** Entries up to that index have been applied by somebody. */
    void discardUpTo(long index) {
        byIndex.headMap(index, true).clear();
    }

    /** The entries that lead to that position and end with it, as far back as they are here. */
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
