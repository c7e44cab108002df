package io.quorate.resp.pubsub;

import io.quorate.api.Bytes;
import io.quorate.core.key.LongKeys;
import io.quorate.core.redis.Glob;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the patterns that may match a channel, without visiting the others (ADR 105).
 *
 * <p>A channel contains all literal text of a pattern that matches it. So each pattern is filed under one <em>gram</em>, a
 * few consecutive literal bytes from anywhere in it, and a search looks up every gram of the channel. A pattern takes the
 * gram that the fewest others have taken. That is soon the text in which patterns differ, such as a device's number.
 */
final class PatternIndex {
    /** A gram fits into a long together with its length. */
    private static final int MAX_GRAM_BYTES = Long.BYTES - 1;

    /** The gram of a pattern without literal text. Every channel contains it. */
    private static final long EMPTY = 0;

    /** It is odd, so that distinct grams stay distinct. Without it, {@link Long#hashCode} maps many texts to one value. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    /** Up to this many grams, matching all patterns with a long channel is faster than looking up its grams. */
    private static final int FEW_GRAMS = 16;

    private record Gram(long key, int length) {}

    /** Most grams have one pattern, for which an immutable set is much smaller. */
    private final Map<Long, Set<Topic>> byGram = new HashMap<>();

    /** The number of patterns by the length of their grams. */
    private final int[] byLength = new int[MAX_GRAM_BYTES + 1];

    /** Adds a pattern that is not in the index. */
    void add(Topic pattern) {
        Gram best = new Gram(EMPTY, 0);
        int fewest = Integer.MAX_VALUE;
        for (Gram gram : gramsOf(pattern)) {
            int patterns = byGram.getOrDefault(gram.key(), Set.of()).size();
            if (patterns < fewest || (patterns == fewest && gram.length() > best.length())) {
                best = gram;
                fewest = patterns;
            }
        }
        byLength[best.length()]++;
        byGram.merge(best.key(), Set.of(pattern), (others, _) -> {
            Set<Topic> more = others.size() == 1 ? new LinkedHashSet<>(others) : others;
            more.add(pattern);
            return more;
        });
    }

    void remove(Topic pattern) {
        for (Gram gram : gramsOf(pattern)) {
            Set<Topic> patterns = byGram.getOrDefault(gram.key(), Set.of());
            if (patterns.contains(pattern)) {
                byLength[gram.length()]--;
                if (patterns.size() == 1) {
                    byGram.remove(gram.key());
                } else {
                    patterns.remove(pattern);
                }
                return;
            }
        }
    }

    /** Returns disjoint groups that include every matching pattern. They are valid until the index changes. */
    Collection<Set<Topic>> candidates(Bytes channel) {
        if (skipsLookups(channel)) {
            return byGram.values();
        }
        Map<Long, Set<Topic>> found = new LinkedHashMap<>();
        for (int length = 0; length <= MAX_GRAM_BYTES; length++) {
            int last = length == 0 ? 0 : channel.length() - length;
            for (int start = 0; byLength[length] > 0 && start <= last; start++) {
                found.computeIfAbsent(key(channel, start, length), byGram::get);
            }
        }
        return found.values();
    }

    /** Returns how many grams {@link #candidates} looks up, at most. */
    long lookups(Bytes channel) {
        long lookups = 1;
        for (int length = 1; length <= MAX_GRAM_BYTES && !skipsLookups(channel); length++) {
            lookups += byLength[length] > 0 ? channel.length() : 0;
        }
        return lookups;
    }

    private boolean skipsLookups(Bytes channel) {
        return LongKeys.isLong(channel) && byGram.size() <= FEW_GRAMS;
    }

    private static List<Gram> gramsOf(Topic pattern) {
        List<Gram> grams = new ArrayList<>();
        for (Bytes literal : new Glob(pattern.name()).literals()) {
            int length = Math.min(literal.length(), MAX_GRAM_BYTES);
            for (int start = 0; start + length <= literal.length() && grams.size() < LongKeys.SHORT_BYTES; start++) {
                grams.add(new Gram(key(literal, start, length), length));
            }
        }
        return grams.isEmpty() ? List.of(new Gram(EMPTY, 0)) : grams;
    }

    private static long key(Bytes text, int start, int length) {
        long packed = length;
        for (int at = start; at < start + length; at++) {
            packed = packed << Byte.SIZE | Byte.toUnsignedLong(text.at(at));
        }
        return packed * SPREAD;
    }
}
