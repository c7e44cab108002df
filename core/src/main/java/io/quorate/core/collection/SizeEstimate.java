package io.quorate.core.collection;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Estimates the size of a tree's pages from a few of each level. All leaves are similar in size, except that a large item
 * has one of its own. The leaves with one item are therefore sampled separately, which finds a large item among small ones.
 */
final class SizeEstimate {
    /** With this many pages of each level, the estimate sees every leaf of a tree of up to about a thousand leaves. */
    private static final int MIN_INTERIOR_SAMPLES = 32;

    /** About what the number and the record of a page add to the collection's ID and the content. */
    private static final int PAGE_OVERHEAD_BYTES = 24;

    private final PageBuffer pages;
    private final boolean isCompact;

    /** How many pages of its level each page that has been read stands for. */
    private double scale = 1;

    private double bytes;

    private SizeEstimate(PageBuffer pages, boolean isCompact) {
        this.pages = pages;
        this.isCompact = isCompact;
    }

    /** May throw {@link PageUnavailable}. */
    static long of(Tree tree, int samples, boolean isCompact) {
        SizeEstimate estimate = new SizeEstimate(tree.pages, isCompact);
        List<Page> level = List.of(tree.root());
        while (level.getFirst().height() > 1) {
            level = estimate.descend(level, Math.max(MIN_INTERIOR_SAMPLES, samples));
        }
        if (!tree.root().isLeaf()) {
            PageUnavailable.forEach(
                    List.of(children(level, 1, 1), children(level, 2, Long.MAX_VALUE)),
                    leaves -> estimate.addLeaves(leaves, samples));
        }
        return Math.round(estimate.bytes);
    }

    private static long[] children(List<Page> parents, long minItems, long maxItems) {
        long[] numbers = new long[parents.stream().mapToInt(Page::entries).sum()];
        int found = 0;
        for (Page parent : parents) {
            found = parent.children(minItems, maxItems, numbers, found);
        }
        return Arrays.copyOf(numbers, found);
    }

    private List<Page> descend(List<Page> parents, int samples) {
        long[] all = children(parents, 0, Long.MAX_VALUE);
        List<Page> read = new ArrayList<>();
        PageUnavailable.forEach(choose(all, samples), number -> read.add(pages.read(number)));
        scale *= (double) all.length / read.size();
        read.forEach(page -> bytes += scale * measure(page.content));
        return read;
    }

    private void addLeaves(long[] all, int samples) {
        List<Long> chosen = choose(all, samples);
        PageUnavailable.forEach(
                chosen,
                number -> bytes += scale * all.length / chosen.size() * pages.contentBytes(number, this::measure));
    }

    private long measure(Bytes content) {
        return isCompact
                ? CompactSize.ofPage(content)
                : (long) content.length() + pages.id().length() + PAGE_OVERHEAD_BYTES;
    }

    /** Takes one from each of equal ranges. The ID decides which, so that the errors of similar collections cancel out. */
    private List<Long> choose(long[] numbers, int samples) {
        List<Long> chosen = new ArrayList<>();
        for (long range = 0; range < Math.min(samples, numbers.length); range++) {
            long position = numbers.length <= samples
                    ? range
                    : (range * numbers.length + Math.floorMod(pages.id().hash(range), numbers.length)) / samples;
            chosen.add(numbers[(int) position]);
        }
        return chosen;
    }
}
