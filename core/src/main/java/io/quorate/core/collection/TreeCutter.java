package io.quorate.core.collection;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Removes items from the subtrees of a {@link Tree}. A method writes, frees and merges the pages below the given one, and
 * returns the new content of that.
 */
final class TreeCutter {

    /** A page below this fraction of its size is merged with a neighbor, if they fit into one. */
    private static final int MIN_FILL_DIVISOR = 4;

    private final PageBuffer pages;

    TreeCutter(PageBuffer pages) {
        this.pages = pages;
    }

    Page cutAll(Page page, long start, List<Long> positions) {
        pages.admitCopy(page.bytes());
        if (page.isLeaf()) {
            BytePacker kept = new BytePacker(page.bytes());
            int copied = 0;
            for (long position : positions) {
                kept.raw(page.content, copied, page.offset((int) (position - start)));
                copied = page.offset((int) (position - start) + 1);
            }
            return Page.of(kept.raw(page.content, copied, page.bytes()).toBytes());
        }
        Page result = page;
        List<Integer> changed = new ArrayList<>();
        for (int from = 0, to = 0, dropped = 0; from < positions.size(); from = to) {
            long first = start + page.seek(positions.get(from) - start);
            int index = page.cursor() - dropped;
            long count = result.count(index);
            long number = result.child(index);
            while (to < positions.size() && positions.get(to) < first + count) {
                to++;
            }
            if (to - from < count) {
                pages.write(number, cutAll(pages.read(number), first, positions.subList(from, to)));
                result = result.withCount(index, count - (to - from));
                changed.add(index);
            } else {
                free(number, page.height() - 1);
                result = result.splice(index, index + 1, List.of());
                dropped++;
            }
        }
        for (int index : changed.reversed()) {
            result = mergeIfSmall(result, index);
        }
        return result;
    }

    /** Removes an item that exists, and whose pages have been read. */
    Page cutKey(Page page, Bytes key) {
        pages.admitCopy(page.bytes());
        int index = page.search(key);
        if (!page.isLeaf()) {
            long number = page.child(index);
            if (page.count(index) > 1) {
                pages.write(number, cutKey(pages.read(number), key));
                return mergeIfSmall(page.withCount(index, page.count(index) - 1), index);
            }
            free(number, page.height() - 1);
        }
        return page.splice(index, index + 1, List.of());
    }

    /** Reads the pages that {@link #cut} needs; returns false if one is missing. */
    boolean readForRemoval(Page page, long from, long to, boolean detaches) {
        if (page.isLeaf()) {
            return true;
        }
        boolean isComplete = true;
        long start = page.seek(from);
        for (int index = page.cursor(); start < to && page.has(index); index++) {
            long end = start + page.count(index);
            if ((page.height() > 1 && !detaches) || start < from || end > to) {
                Page child = pages.tryRead(page.child(index));
                isComplete &= child != null && readForRemoval(child, from - start, to - start, detaches);
            }
            start = end;
        }
        return isComplete;
    }

    Page cut(Page page, long from, long to, boolean detaches) {
        pages.admitCopy(page.bytes());
        if (page.isLeaf()) {
            return page.splice((int) Math.max(0, from), (int) Math.min(to, page.entries()), List.of());
        }
        long start = page.seek(Math.max(0, from));
        int first = page.cursor();
        long count = page.count(first);
        if (from >= start && to <= start + count && to - from < count) {
            pages.write(page.child(first), cut(pages.read(page.child(first)), from - start, to - start, detaches));
            return mergeIfSmall(page.withCount(first, count - (to - from)), first);
        }
        int index = first;
        List<Item> remaining = new ArrayList<>(2);
        for (; page.has(index) && start < to; index++) {
            long number = page.child(index);
            long end = start + page.count(index);
            if (start < from || end > to) {
                Page child = cut(pages.read(number), from - start, to - start, detaches);
                pages.write(number, child);
                remaining.add(Tree.reference(page.key(index), number, child));
            } else if (detaches && page.height() > 1) {
                pages.addGarbage(number);
            } else {
                free(number, page.height() - 1);
            }
            start = end;
        }
        Page result = page.splice(first, index, remaining);
        for (int changed = first + remaining.size() - 1; changed >= first; changed--) {
            result = mergeIfSmall(result, changed);
        }
        return result;
    }

    private void free(long number, int height) {
        if (height > 0) {
            Page page = pages.read(number);
            IntStream.range(0, page.entries()).forEach(index -> free(page.child(index), height - 1));
        }
        pages.free(number);
    }

    /** Merging is optional, so it is skipped if the neighbor is not available. */
    Page mergeIfSmall(Page parent, int index) {
        Page child = pages.tryRead(parent.child(index), false);
        if (child == null || child.bytes() >= Tree.PAGE_BYTES / MIN_FILL_DIVISOR) {
            return parent;
        }
        for (int left = Math.max(0, index - 1); left <= index && left + 1 < parent.entries(); left++) {
            Page one = pages.tryRead(parent.child(left), false);
            Page other = pages.tryRead(parent.child(left + 1), false);
            if (one != null && other != null && one.bytes() + other.bytes() <= Tree.PAGE_BYTES) {
                Page merged = one.concat(other.isLeaf() ? other : other.withFirstKey(parent.key(left + 1)));
                pages.write(parent.child(left), merged);
                pages.free(parent.child(left + 1));
                return parent.splice(
                        left, left + 2, List.of(Tree.reference(parent.key(left), parent.child(left), merged)));
            }
        }
        return parent;
    }
}
