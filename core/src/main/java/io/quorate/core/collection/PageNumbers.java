package io.quorate.core.collection;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** A set of page numbers. Neighboring pages are mostly freed together, and then take about a byte each. */
public final class PageNumbers {

    /** The heap memory of an entry of {@link #words}. */
    private static final int WORD_BYTES = 88;

    private final Map<Long, Long> words = new TreeMap<>();
    private int size;

    /** Adds a number that is not in the set; returns by how many bytes of memory the set has grown. */
    public int add(long number) {
        int before = words.size();
        words.merge(number / Long.SIZE, 1L << (number % Long.SIZE), (word, bit) -> word | bit);
        size++;
        return (words.size() - before) * WORD_BYTES;
    }

    public int size() {
        return size;
    }

    public void forEach(LongConsumer action) {
        words.forEach((index, word) -> {
            for (long left = word; left != 0; left &= left - 1) {
                action.accept(index * Long.SIZE + Long.numberOfTrailingZeros(left));
            }
        });
    }
}
