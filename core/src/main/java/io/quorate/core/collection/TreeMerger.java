package io.quorate.core.collection;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Puts many items into a {@link Tree} in sorted batches, each of which rewrites a page once. */
final class TreeMerger {

    /** Fewer items are put one by one. */
    private static final int MIN_BATCH_ITEMS = 4;

    /** Bounds the memory of a batch. */
    private static final int MAX_BATCH_ITEMS = 4_096;

    private final Tree tree;
    private final PageBuffer pages;
    private final BiConsumer<Bytes, Bytes> replaced;
    private final List<Item> batch = new ArrayList<>();
    private final List<PageUnavailable> misses = new ArrayList<>();

    /** @param replaced see {@link Tree#putAll} */
    TreeMerger(Tree tree, BiConsumer<Bytes, Bytes> replaced) {
        this.tree = tree;
        this.pages = tree.pages;
        this.replaced = replaced;
    }

    <T> void putAll(List<T> elements, Function<T, Item> toItem) {
        PageUnavailable.forEach(elements, element -> {
            Item item = toItem.apply(element);
            boolean isSmall = (long) item.key().length() + item.value().length() <= Tree.LEAF_BYTES;
            if (isSmall && elements.size() >= MIN_BATCH_ITEMS) {
                batch.add(item);
                if (batch.size() == MAX_BATCH_ITEMS) {
                    putBatch();
                }
            } else {
                putBatch();
                tree.put(item.key(), item.value()).ifPresent(before -> replaced.accept(item.key(), before));
            }
        });
        putBatch();
    }

    /** Empties the batch. */
    private void putBatch() {
        if (batch.isEmpty()) {
            return;
        }
        List<Item> ascending = new ArrayList<>(batch.size());
        for (Item item : new SortedView<>(batch, TreeMerger::sortKey, Comparator.comparing(Item::key))) {
            if (!ascending.isEmpty() && ascending.getLast().key().equals(item.key())) {
                ascending.removeLast();
            }
            ascending.add(item);
        }
        batch.forEach(item -> pages.admitCopy(item.key().length()));
        batch.clear();
        // The items, the leaf that may get them all, and its parts.
        long copies = 3L * Page.bytesOf(ascending) + (long) Tree.ITEM_HEAP_BYTES * ascending.size();
        pages.hold(copies);
        misses.clear();
        tree.root(merge(tree.root(), ascending));
        tree.growRoot(Tree.Growth.MIDDLE);
        pages.hold(-copies);
        if (!misses.isEmpty()) {
            throw misses.getFirst();
        }
    }

    private static long sortKey(Item item) {
        return item.key().wordAt(0, item.key().length()) ^ Long.MIN_VALUE;
    }

    /** Returns the page with ascending items. It leaves out those of missing pages, so that the source records all. */
    private Page merge(Page page, List<Item> items) {
        pages.admitCopy(page.bytes());
        BytePacker packer = new BytePacker(page.bytes() + Page.bytesOf(page.isLeaf() ? items : List.of()))
                .bigEndian(page.height(), 1);
        // A second cursor, so that both only move forward.
        Page source = Page.of(page.content);
        int copied = 0;
        for (int from = 0, to; from < items.size(); from = to) {
            Item first = items.get(from);
            int index = page.search(first.key());
            to = from + 1;
            while (!page.isLeaf()
                    && to < items.size()
                    && page.covers(index, items.get(to).key())) {
                to++;
            }
            source.copyTo(packer, copied, index);
            copied = page.isLeaf() && !page.hasKeyAt(index, first.key()) ? index : index + 1;
            if (page.isLeaf()) {
                if (copied > index) {
                    replaced.accept(first.key(), page.value(index));
                }
                packer.string(first.key()).string(first.value());
                continue;
            }
            Page before = pages.tryRead(page.child(index));
            if (before == null) {
                misses.add(pages.unavailable());
                copied = index;
                continue;
            }
            Page after = merge(before, items.subList(from, to));
            for (Item child : tree.store(page, index, before, after, Tree.Growth.MIDDLE)) {
                packer.string(child.key()).string(child.value());
            }
        }
        return source.finish(packer, copied);
    }
}
