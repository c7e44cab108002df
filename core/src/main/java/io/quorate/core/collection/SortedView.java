package io.quorate.core.collection;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * The elements of a list in another order. It sorts numbers that hold a part of an element's key above its index, which
 * is several times faster than comparing objects, and keeps no reference to an element.
 */
public final class SortedView<T> extends AbstractList<T> implements RandomAccess {

    private static final int INDEX_BITS = Integer.SIZE - 1;
    private static final long INDEX_MASK = Integer.MAX_VALUE;

    private interface RangeAction {
        void run(int from, int to);
    }

    private final List<T> elements;
    private final long[] order;

    /** @param ties orders the elements that have the same key */
    public SortedView(List<T> elements, ToLongFunction<T> key, Comparator<T> ties) {
        this.elements = elements;
        this.order = new long[elements.size()];
        Arrays.setAll(order, index -> (key.applyAsLong(elements.get(index)) & ~INDEX_MASK) | index);
        sort(0, order.length, (from, to) -> {
            for (int at = from; at < to; at++) {
                order[at] = (key.applyAsLong(get(at)) & INDEX_MASK) << INDEX_BITS | indexAt(at);
            }
            sort(from, to, (first, end) -> compare(first, end, ties));
        });
    }

    /** Sorts a range, and passes on each run of numbers that differ only in their index. */
    private void sort(int from, int to, RangeAction onTie) {
        Arrays.sort(order, from, to);
        for (int start = from, end = from; start < to; start = end) {
            while (end < to && order[end] >> INDEX_BITS == order[start] >> INDEX_BITS) {
                end++;
            }
            if (end - start > 1) {
                onTie.run(start, end);
            }
        }
    }

    private void compare(int from, int to, Comparator<T> comparator) {
        long[] sorted = IntStream.range(from, to)
                .mapToObj(this::indexAt)
                .sorted(Comparator.comparing(elements::get, comparator))
                .mapToLong(Integer::longValue)
                .toArray();
        System.arraycopy(sorted, 0, order, from, sorted.length);
    }

    private int indexAt(int position) {
        return (int) (order[position] & INDEX_MASK);
    }

    @Override
    public T get(int position) {
        return elements.get(indexAt(position));
    }

    @Override
    public int size() {
        return order.length;
    }
}
