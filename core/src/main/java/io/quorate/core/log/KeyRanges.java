package io.quorate.core.log;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A set of keys, as disjoint ranges. Equal sets have equal bounds.
 *
 * @param bounds strictly ascending; alternately the inclusive start and the exclusive end of a range. If their number is
 *     odd, the last range has no end
 */
public record KeyRanges(List<Bytes> bounds) {
    public static final KeyRanges NONE = new KeyRanges(List.of());
    public static final KeyRanges ALL = new KeyRanges(List.of(Bytes.EMPTY));

    /** @param end exclusive; empty if the range has no end */
    public record Range(Bytes start, Optional<Bytes> end) {}

    public KeyRanges {
        bounds = List.copyOf(bounds);
        for (int i = 1; i < bounds.size(); i++) {
            if (bounds.get(i - 1).compareTo(bounds.get(i)) >= 0) {
                throw new IllegalArgumentException("the bounds of key ranges must ascend");
            }
        }
    }

    public static KeyRanges of(Bytes key) {
        return new KeyRanges(List.of(key, key.successor()));
    }

    /** Returns the keys that have one of these prefixes. */
    public static KeyRanges withPrefixes(Collection<Bytes> prefixes) {
        List<Bytes> bounds = new ArrayList<>();
        for (Bytes prefix : new TreeSet<>(prefixes)) {
            int order = bounds.isEmpty() ? 1 : prefix.compareTo(bounds.getLast());
            if (order < 0) {
                continue;
            } else if (order == 0) {
                bounds.removeLast();
            } else {
                bounds.add(prefix);
            }
            int length = prefix.length();
            while (length > 0 && prefix.at(length - 1) == -1) {
                length--;
            }
            if (length == 0) {
                break;
            }
            byte[] end = prefix.view(0, length).toArray();
            end[length - 1]++;
            bounds.add(Bytes.wrap(end));
        }
        return new KeyRanges(bounds);
    }

    public boolean isEmpty() {
        return bounds.isEmpty();
    }

    public boolean contains(Bytes key) {
        return boundsUpTo(key) % 2 == 1;
    }

    /** Whether the set contains a key with this prefix. */
    public boolean overlaps(Bytes prefix) {
        int next = boundsUpTo(prefix);
        return next % 2 == 1 || (next < bounds.size() && bounds.get(next).startsWith(prefix));
    }

    /** Returns the least key outside the set that is not less than {@code key}; empty if there is none. */
    public Optional<Bytes> skip(Bytes key) {
        int next = boundsUpTo(key);
        return next % 2 == 0 ? Optional.of(key) : bound(next);
    }

    public KeyRanges union(KeyRanges other) {
        TreeSet<Bytes> candidates = new TreeSet<>(bounds);
        candidates.addAll(other.bounds);
        List<Bytes> merged = new ArrayList<>();
        for (Bytes bound : candidates) {
            boolean isInside = merged.size() % 2 == 1;
            if (isInside != (contains(bound) || other.contains(bound))) {
                merged.add(bound);
            }
        }
        return new KeyRanges(merged);
    }

    public KeyRanges complement() {
        List<Bytes> toggled = new ArrayList<>(bounds);
        if (!toggled.remove(Bytes.EMPTY)) {
            toggled.addFirst(Bytes.EMPTY);
        }
        return new KeyRanges(toggled);
    }

    public List<Range> ranges() {
        List<Range> ranges = new ArrayList<>();
        for (int i = 0; i < bounds.size(); i += 2) {
            ranges.add(new Range(bounds.get(i), bound(i + 1)));
        }
        return ranges;
    }

    /** The total length of the bounds. */
    public int bytes() {
        return bounds.stream().mapToInt(Bytes::length).sum();
    }

    private Optional<Bytes> bound(int index) {
        return index < bounds.size() ? Optional.of(bounds.get(index)) : Optional.empty();
    }

    /** Counts the bounds that are not greater than the key. */
    private int boundsUpTo(Bytes key) {
        int found = Collections.binarySearch(bounds, key);
        return found >= 0 ? found + 1 : -found - 1;
    }
}
