package io.quorate.core.collection;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Puts or removes many items of a {@link Tree} in sorted batches, each of which descends to a page once. */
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

    /** By how many items the current batch has grown the tree so far. */
    private long added;

    /** @param replaced see {@link Tree#putAll} */
    TreeMerger(Tree tree, BiConsumer<Bytes, Bytes> replaced) {
        this.tree = tree;
        this.pages = tree.pages;
        this.replaced = replaced;
    }

    <T> void putAll(List<T> elements, Function<T, Item> toItem) {
        PageUnavailable.forEach(elements, element -> {
            Item item = toItem.apply(element);
            boolean isSmall = (long) item.key().length() + item.value().length() <= Tree.PAGE_BYTES;
            if (isSmall && elements.size() >= MIN_BATCH_ITEMS) {
                batch.add(item);
                if (batch.size() == MAX_BATCH_ITEMS) {
                    putBatch();
                }
            } else {
                putBatch();
                (item.isRemoval() ? tree.remove(item.key()) : tree.put(item.key(), item.value()))
                        .ifPresent(before -> replaced.accept(item.key(), before));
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
        added = 0;
        Page root = merge(tree.root(), ascending);
        tree.shrinkTo(root, -added);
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
        if (page.isLeaf()) {
            return mergeLeaf(page, items);
        }
        Page result = page;
        for (int from = 0, to; from < items.size(); from = to) {
            int index = result.search(items.get(from).key());
            to = from + 1;
            while (to < items.size() && result.covers(index, items.get(to).key())) {
                to++;
            }
            Page child = pages.tryRead(result.child(index));
            if (child == null) {
                misses.add(pages.unavailable());
            } else {
                result = mergeChild(result, index, child, items.subList(from, to));
            }
        }
        return result;
    }

    @SuppressWarnings("ReferenceEquality")
    private Page mergeChild(Page parent, int index, Page before, List<Item> items) {
        long addedBefore = added;
        Page after = merge(before, items);
        long growth = added - addedBefore;
        if (after == before) {
            return parent;
        } else if (after.isEmpty()) {
            pages.free(parent.child(index));
            return parent.splice(index, index + 1, List.of());
        }
        Page result = tree.replaceChild(parent, index, before, after, growth, Tree.Growth.MIDDLE);
        return growth < 0 ? new TreeCutter(pages).mergeIfSmall(result, index) : result;
    }

    private Page mergeLeaf(Page leaf, List<Item> items) {
        BytePacker packer = null;
        int copied = 0;
        for (Item item : items) {
            int index = leaf.search(item.key());
            Bytes before = leaf.hasKeyAt(index, item.key()) ? leaf.value(index) : null;
            if (before != null) {
                replaced.accept(item.key(), before);
            }
            if (before == null ? item.isRemoval() : !item.isRemoval() && before.equals(item.value())) {
                continue;
            }
            int start = leaf.offset(index);
            int end = before == null ? start : leaf.offset(index + 1);
            if (packer == null) {
                // The size is exact for a single item, which saves a copy.
                packer = new BytePacker(leaf.bytes() - (end - start) + (item.isRemoval() ? 0 : Page.bytesOf(items)));
            }
            packer.raw(leaf.content, copied, start);
            if (!item.isRemoval()) {
                packer.string(item.key()).string(item.value());
            }
            copied = end;
            added += (item.isRemoval() ? 0 : 1) - (before == null ? 0 : 1);
        }
        return packer == null
                ? leaf
                : Page.of(packer.raw(leaf.content, copied, leaf.bytes()).toBytes());
    }
}
