package io.quorate.core.key;

import io.quorate.api.Bytes;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.LongFunction;

/**
 * Sorts the handles of keys by a few bytes at a time, which are called a digit. Sorting numbers reads a key once for each
 * digit, where comparisons would fetch two keys each from memory.
 */
public final class KeySort {
    /** A positive number holds some bytes of a key, their count, and the key's index. */
    private static final int DIGIT_BYTES = 4;

    private static final int LENGTH_BITS = 3;
    private static final int INDEX_BITS = Long.SIZE - 1 - DIGIT_BYTES * Byte.SIZE - LENGTH_BITS;
    private static final long INDEX_MASK = (1L << INDEX_BITS) - 1;

    /** Keys that agree in this many bytes are compared instead, because each digit takes a level of recursion. */
    private static final int MAX_DEPTH_BYTES = 256;

    private final long[] handles;
    private final long[] scratch;
    private final LongFunction<Bytes> keys;

    private KeySort(long[] handles, int count, LongFunction<Bytes> keys) {
        this.handles = handles;
        this.scratch = new long[count];
        this.keys = keys;
    }

    /** Sorts the first handles of an array. Those with equal keys keep their order. */
    public static void sort(long[] handles, int count, LongFunction<Bytes> keys) {
        if (count > 1) {
            new KeySort(handles, count, keys).sort(0, count);
        }
    }

    /** Sorts keys by the digit after their common prefix, and then each group with equal digits. */
    private void sort(int from, int to) {
        Bytes first = keys.apply(handles[from]);
        int depth = first.length();
        for (int index = from + 1; index < to; index++) {
            depth = Math.min(depth, first.commonPrefixLength(keys.apply(handles[index])));
        }
        for (int index = from; index < to; index++) {
            scratch[index] = digit(keys.apply(handles[index]), depth) << INDEX_BITS | index;
        }
        Arrays.sort(scratch, from, to);
        permute(from, to);
        for (int start = from, end = from; start < to; start = end) {
            while (end < to && scratch[end] >>> INDEX_BITS == scratch[start] >>> INDEX_BITS) {
                end++;
            }
            // Only equal keys can all have the same digit.
            boolean isUnsorted = end - start > 1 && end - start < to - from;
            if (isUnsorted && depth < MAX_DEPTH_BYTES) {
                sort(start, end);
            } else if (isUnsorted) {
                long[] group = Arrays.stream(handles, start, end)
                        .boxed()
                        .sorted(Comparator.comparing(keys::apply))
                        .mapToLong(Long::longValue)
                        .toArray();
                System.arraycopy(group, 0, handles, start, group.length);
            }
        }
    }

    /** Applies the order in place: a handle that has been swapped away is found through the earlier swaps. */
    private void permute(int from, int to) {
        for (int index = from; index < to; index++) {
            int source = (int) (scratch[index] & INDEX_MASK);
            while (source < index) {
                source = (int) (scratch[source] & INDEX_MASK);
            }
            long handle = handles[source];
            handles[source] = handles[index];
            handles[index] = handle;
            scratch[index] = (scratch[index] & ~INDEX_MASK) | source;
        }
    }

    /** Returns the next bytes of a key, padded with zeros, and then how many it has. A shorter key thus sorts first. */
    private static long digit(Bytes key, int depth) {
        int length = Math.min(DIGIT_BYTES, key.length() - depth);
        return key.wordAt(depth, depth + length) >>> (Long.SIZE - DIGIT_BYTES * Byte.SIZE) << LENGTH_BITS | length;
    }
}
