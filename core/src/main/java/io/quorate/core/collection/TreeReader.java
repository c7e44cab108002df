package io.quorate.core.collection;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over a large range of a {@link Tree}, which must not change meanwhile. The items are views of their leaves,
 * so a caller that keeps one copies it.
 *
 * <p>A tree that has grown by insertions has its page numbers in no order. The reader therefore loads each level at
 * once and by ascending number, which is sequential access for the store. It releases each leaf after its last item.
 */
public final class TreeReader implements Iterator<Item> {

    /** Once this much is loaded, the other pages are read when they are needed. */
    private static final long MAX_LOADED_BYTES = 128L << 20;

    private static final class Child {
        final long number;

        @Nullable Page page;

        Child(long number) {
            this.number = number;
        }
    }

    private final PageBuffer pages;
    private Iterator<Child> level = List.<Child>of().iterator();

    /** The page of the level that is in use, and the memory that is held for it. */
    private Page page;

    private long pageBytes;
    private ByteUnpacker entries;
    private long remaining;

    /** Reads the pages of the items from {@code from} to {@code to}, exclusive; may throw {@link PageUnavailable}. */
    public TreeReader(Tree tree, long from, long to) {
        Objects.checkFromToIndex(from, to, tree.size());
        pages = tree.pages;
        page = tree.root();
        remaining = to - from;
        long skipped = from;
        while (remaining > 0 && !page.isLeaf()) {
            skipped = descend(skipped);
        }
        entries = entriesOf(page);
        for (; remaining > 0 && skipped > 0; skipped--) {
            entries.stringInPlace();
            entries.stringInPlace();
        }
    }

    /**
     * Moves to the first page of the next level.
     *
     * @param skipped the items below the first page that precede the range
     * @return the same for the next level
     */
    private long descend(long skipped) {
        List<Child> children = new ArrayList<>();
        long skippedBelow = skipped;
        long end = 0;
        for (int index = 0; end < skipped + remaining; index++) {
            if (!page.has(index)) {
                nextPage();
                index = 0;
            }
            end += page.count(index);
            if (end <= skipped) {
                skippedBelow = skipped - end;
            } else {
                children.add(new Child(page.child(index)));
            }
        }
        load(children);
        level = children.iterator();
        nextPage();
        return skippedBelow;
    }

    private void load(List<Child> children) {
        List<Child> ascending = new ArrayList<>(children);
        ascending.sort(Comparator.comparingLong(child -> child.number));
        long[] loadedBytes = {0};
        PageUnavailable.forEach(ascending, child -> {
            if (loadedBytes[0] < MAX_LOADED_BYTES) {
                child.page = read(child.number);
                loadedBytes[0] += child.page.heapBytes();
            }
        });
    }

    private Page read(long number) {
        Page read = pages.take(number);
        pages.hold(read.heapBytes());
        return read;
    }

    private void nextPage() {
        release();
        Child child = level.next();
        page = child.page == null ? read(child.number) : child.page;
        pageBytes = page.heapBytes();
        child.page = null;
    }

    private void release() {
        pages.hold(-pageBytes);
        pageBytes = 0;
    }

    private static ByteUnpacker entriesOf(Page leaf) {
        return new ByteUnpacker(leaf.content).skip(1);
    }

    @Override
    public boolean hasNext() {
        if (remaining == 0) {
            release();
        }
        return remaining > 0;
    }

    @Override
    public Item next() {
        if (remaining == 0) {
            throw new NoSuchElementException();
        }
        if (!entries.hasRemaining()) {
            nextPage();
            entries = entriesOf(page);
        }
        remaining--;
        Bytes key = entries.stringInPlace();
        return new Item(key, entries.stringInPlace());
    }
}
