package io.quorate.core.collection;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Fills an empty {@link Tree} from the bottom up with items that arrive in their final order. Each item is copied once,
 * and the pages are full.
 *
 * <p>One page of each level is open, and the highest one becomes the root. A page is numbered before its children, so
 * a walk through the tree reads ascending numbers. The first page of each level is the exception, because it was the
 * root until it was full.
 */
public final class TreeBuilder {

    /** Every page costs each replica a record, so a large result gets larger leaves. An insertion splits them (ADR 42). */
    static final int LARGE_LEAF_BYTES = 2_048;

    /** The leaves at the start of a tree that have the ordinary size. */
    private static final int ORDINARY_LEAVES = 128;

    /** What a child's number and count usually take at most, with their length. */
    private static final int REFERENCE_BYTES = 8;

    private static final long UNNUMBERED = -1;

    private static final class OpenPage {
        final BytePacker content;
        final Bytes separator;
        final int capacity;
        long number = UNNUMBERED;
        int bytes = 1;
        int entries;
        long count;

        OpenPage(int height, Bytes separator, int capacity) {
            this.content = new BytePacker(capacity).bigEndian(height, 1);
            this.separator = separator;
            this.capacity = capacity;
        }

        void add(Bytes key, Bytes value, long items) {
            content.string(key).string(value);
            bytes += BytePacker.sizeOf(key) + BytePacker.sizeOf(value);
            entries++;
            count += items;
        }
    }

    private final Tree tree;
    private final PageBuffer pages;

    /** By height. */
    private final List<OpenPage> open = new ArrayList<>();

    private Bytes lastKey = Bytes.EMPTY;
    private long leaves;

    public TreeBuilder(Tree tree) {
        if (tree.size() > 0) {
            throw new IllegalArgumentException("the tree is not empty");
        }
        this.tree = tree;
        this.pages = tree.pages;
    }

    /** Gives an empty collection the content of another of its type. Nothing is hashed or sorted. */
    public static void copy(StoredCollection source, StoredCollection target) {
        source.primary().pages.admit(source.primary().size());
        List<Tree> trees = List.of(source.primary(), source.secondary());
        Iterator<Tree> copies = List.of(target.primary(), target.secondary()).iterator();
        PageUnavailable.forEach(trees, tree -> {
            TreeBuilder builder = new TreeBuilder(copies.next());
            new TreeReader(tree, 0, tree.size()).forEachRemaining(item -> builder.add(item.key(), item.value()));
            builder.finish();
        });
        target.dictionary().orderLike(source.dictionary());
        target.header(source.header());
        target.fieldTimes(source.fieldTimes());
    }

    /** Appends an item. The keys must be ascending and distinct, or all empty. */
    public void add(Bytes key, Bytes value) {
        int bytes = BytePacker.sizeOf(key) + BytePacker.sizeOf(value);
        if (open.isEmpty()) {
            open.add(newPage(0, Bytes.EMPTY, Math.max(tree.inlineBytes, 1 + bytes)));
        } else if (open.getFirst().bytes + (long) bytes > open.getFirst().capacity) {
            int leafBytes = ++leaves < ORDINARY_LEAVES ? Tree.PAGE_BYTES : LARGE_LEAF_BYTES;
            advance(0, Tree.shortestSeparator(lastKey, key), Math.max(leafBytes, 1 + bytes));
        }
        open.getFirst().add(key, value, 1);
        lastKey = key;
    }

    /** Gives the tree its items. Nothing may be added afterwards. */
    public void finish() {
        for (int height = 0; height < open.size() - 1; height++) {
            close(height);
        }
        if (!open.isEmpty()) {
            tree.root(Page.of(open.getLast().content.toBytes()));
            // A large root is counted again when it moves into a page.
            pages.hold(-open.getLast().capacity);
        }
    }

    /** Replaces the open page of a level with an empty one, and likewise its parent if that is full. */
    private void advance(int height, Bytes separator, int capacity) {
        if (height == open.size() - 1) {
            open.add(newPage(height + 1, Bytes.EMPTY, Tree.PAGE_BYTES));
        }
        close(height);
        OpenPage parent = open.get(height + 1);
        if (parent.entries > 1 && parent.bytes + REFERENCE_BYTES + (long) separator.length() >= parent.capacity) {
            advance(height + 1, separator, Tree.PAGE_BYTES);
        }
        OpenPage next = newPage(height, separator, capacity);
        if (height > 0) {
            next.number = pages.add(Page.EMPTY);
        }
        open.set(height, next);
    }

    private OpenPage newPage(int height, Bytes separator, int capacity) {
        pages.hold(capacity);
        return new OpenPage(height, separator, capacity);
    }

    private void close(int height) {
        OpenPage closed = open.get(height);
        Page page = Page.of(closed.content.toBytes());
        pages.hold(-closed.capacity);
        if (closed.number == UNNUMBERED) {
            closed.number = pages.add(page);
        } else {
            pages.write(closed.number, page);
        }
        OpenPage parent = open.get(height + 1);
        Item reference =
                Page.reference(parent.entries == 0 ? Bytes.EMPTY : closed.separator, closed.number, closed.count);
        parent.add(reference.key(), reference.value(), closed.count);
    }
}
