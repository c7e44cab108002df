package io.quorate.core.collection;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A counted B+tree: a sequence of items in which both a position and a key are found in logarithmic time. The methods
 * that take a key require the keys to be distinct and ascending; a list uses only positions.
 *
 * <p>An item of any size is stored in a leaf, so a large one has a leaf of its own. Every operation reads the pages that
 * it needs before it changes any, and may throw {@link PageUnavailable}.
 */
public final class Tree {

    /** A larger page is split, if it has enough entries. Every change logs a page of each level, so pages are small. */
    static final int LEAF_BYTES = 512;

    static final int INTERIOR_BYTES = 256;

    /** A removal of fewer items frees their pages itself, which costs less than a garbage record. */
    private static final int MIN_DETACHED_ITEMS = 128;

    /** The heap memory of a returned item without its bytes, including what a command derives from it. */
    private static final int ITEM_HEAP_BYTES = 192;

    /** Where an item was added. A tree that grows at one end leaves full pages behind. */
    private enum Growth {
        START,
        MIDDLE,
        END
    }

    /** An item to store, and what the descent to its leaf has found. */
    private static final class Edit {
        /** Null if a position guides the descent. */
        final @Nullable Bytes key;

        final Item item;
        int removed;

        @Nullable Bytes previous;

        boolean isFirst = true;
        boolean isLast = true;

        Edit(Bytes key, Item item) {
            this.key = key;
            this.item = item;
        }

        Edit(int removed, Item item) {
            this.key = null;
            this.removed = removed;
            this.item = item;
        }

        Growth growth() {
            return isLast ? Growth.END : isFirst ? Growth.START : Growth.MIDDLE;
        }
    }

    private record SplitPage(Bytes separator, Page page) {}

    private final PageBuffer pages;
    private final int inlineBytes;
    private Page root;
    private long size;

    /** @param inlineBytes the size up to which a root that is a leaf is not split */
    Tree(PageBuffer pages, Page root, int inlineBytes) {
        this.pages = pages;
        this.root = root;
        this.inlineBytes = inlineBytes;
        this.size = root.count();
    }

    Page root() {
        return root;
    }

    /** Takes the result of a {@link TreeBuilder}. */
    void root(Page built) {
        root = built;
        size = built.count();
    }

    PageBuffer pages() {
        return pages;
    }

    int inlineBytes() {
        return inlineBytes;
    }

    /** Whether the root is a leaf, and would still be with that many more bytes. */
    boolean staysInline(long moreBytes) {
        return root.isLeaf() && root.bytes() + moreBytes <= inlineBytes;
    }

    public long size() {
        return size;
    }

    /** Counts a copy that the caller makes in order to search the root. */
    void admitCopy(int bytes) {
        pages.admitCopy(bytes);
    }

    public Item get(long position) {
        Objects.checkIndex(position, size);
        List<Item> found = new ArrayList<>(1);
        visit(position, position + 1, found::add);
        return found.getFirst();
    }

    /** Returns the items from {@code from} to {@code to}, exclusive. They count toward the limit of returned elements. */
    public List<Item> range(long from, long to) {
        pages.admit(to - from);
        return examine(from, to);
    }

    /** Like {@link #range}, for items that are only searched. */
    public List<Item> examine(long from, long to) {
        List<Item> items = new ArrayList<>();
        visit(from, to, item -> {
            pages.hold(ITEM_HEAP_BYTES + 2L * item.key().length() + item.value().length());
            items.add(item);
        });
        return items;
    }

    /** Like {@link #examine}, but keeps no item. If it throws, it may have skipped some. */
    public void visit(long from, long to, Consumer<Item> visitor) {
        Objects.checkFromToIndex(from, to, size);
        if (from < to && !collect(root, from, to, visitor)) {
            throw pages.unavailable();
        }
    }

    /**
     * Runs an action that reads other pages for each item. Unless memory is bounded, it gets the {@link #range} first, so
     * that the source records all missing pages at once.
     */
    public void forEach(long from, long to, Consumer<Item> action) {
        if (pages.keepsAll()) {
            PageUnavailable.forEach(range(from, to), action);
        } else {
            visit(from, to, action);
        }
    }

    /** Returns false if a page is missing. It continues, so that the source records all missing pages. */
    private boolean collect(Page page, long from, long to, Consumer<Item> visitor) {
        if (page.isLeaf()) {
            for (int index = (int) Math.max(0, from); index < to && page.has(index); index++) {
                visitor.accept(new Item(page.key(index), page.value(index)));
            }
            return true;
        }
        boolean isComplete = true;
        long start = 0;
        for (int index = 0; page.has(index) && start < to; index++) {
            long end = start + page.count(index);
            if (end > from) {
                Page child = pages.tryRead(page.child(index));
                isComplete &= child != null && collect(child, from - start, to - start, visitor);
            }
            start = end;
        }
        return isComplete;
    }

    /** Returns the ascending positions of a value from {@code from} to {@code to}, exclusive. It copies no item. */
    public List<Long> positionsOf(Bytes value, long from, long to) {
        List<Long> positions = new ArrayList<>();
        if (!match(root, 0, from, to, value, positions)) {
            throw pages.unavailable();
        }
        return positions;
    }

    /** Like {@link #collect}, for a page whose first item has the position {@code start}. */
    private boolean match(Page page, long start, long from, long to, Bytes value, List<Long> positions) {
        boolean isComplete = true;
        for (int index = 0; page.has(index) && start < to; index++) {
            long end = start + (page.isLeaf() ? 1 : page.count(index));
            if (end > from && !page.isLeaf()) {
                Page child = pages.tryReadOnce(page.child(index));
                isComplete &= child != null && match(child, start, from, to, value, positions);
            } else if (end > from && page.hasValueAt(index, value)) {
                positions.add(start);
            }
            start = end;
        }
        return isComplete;
    }

    /** Removes the items at ascending positions, whose pages have been read. It rewrites each page once. */
    public void removeAll(List<Long> positions) {
        shrinkTo(new TreeCutter(pages).cutAll(root, 0, positions), positions.size());
    }

    /** Returns the number of items whose keys are less than this one. */
    public long rank(Bytes key) {
        long rank = 0;
        for (Page page = root; ; ) {
            int index = page.search(key);
            rank += page.countBefore(index);
            if (page.isLeaf()) {
                return rank;
            }
            page = pages.read(page.child(index));
        }
    }

    public Optional<Bytes> find(Bytes key) {
        pages.admitCopy(key.length());
        Page page = root;
        while (!page.isLeaf()) {
            page = pages.read(page.child(page.search(key)));
        }
        int index = page.search(key);
        return page.hasKeyAt(index, key) ? Optional.of(page.value(index)) : Optional.empty();
    }

    /** Adds or replaces an item; returns the previous value. */
    public Optional<Bytes> put(Bytes key, Bytes value) {
        Edit edit = new Edit(key, new Item(key, value));
        apply(edit, 0);
        return Optional.ofNullable(edit.previous);
    }

    /** Inserts an item before the one at a position. Only for trees that are not ordered by key. */
    public void insert(long position, Item item) {
        Objects.checkIndex(position, size + 1);
        apply(new Edit(0, item), position);
    }

    /** Replaces the item at a position. In a tree that is ordered by key, the key must stay the same. */
    public void set(long position, Item item) {
        Objects.checkIndex(position, size);
        apply(new Edit(1, item), position);
    }

    private void apply(Edit edit, long position) {
        // The changed leaf, and the parts into which it is split. Below the root, a part is counted when it is stored.
        long copies = (root.isLeaf() ? 2L : 1L)
                * (edit.item.key().length() + edit.item.value().length());
        pages.hold(copies);
        root = edit(root, position, edit);
        pages.hold(-copies);
        size += 1 - edit.removed;
        while (root.bytes() > (root.isLeaf() ? inlineBytes : INTERIOR_BYTES) && canSplit(root)) {
            List<Item> children = split(Bytes.EMPTY, root, edit.growth()).stream()
                    .map(part -> reference(part.separator(), pages.add(part.page()), part.page()))
                    .toList();
            root = Page.ofHeight(root.height() + 1).splice(0, 0, children);
        }
    }

    /** Moves a root that is too large for the value of a key into a page. */
    void shrinkRoot() {
        if (pages.isOversized(root)) {
            root = Page.ofHeight(root.height() + 1)
                    .splice(0, 0, List.of(reference(Bytes.EMPTY, pages.add(root), root)));
        }
    }

    /** Returns the changed page, which its parent splits if necessary. */
    private Page edit(Page page, long position, Edit edit) {
        pages.admitCopy(page.bytes());
        int index = edit.key != null ? page.search(edit.key) : page.isLeaf() ? (int) position : page.childAt(position);
        edit.isFirst &= index == 0;
        if (page.isLeaf()) {
            if (edit.key != null && page.hasKeyAt(index, edit.key)) {
                edit.removed = 1;
                edit.previous = page.value(index);
            }
            edit.isLast &= edit.removed == 0 ? !page.has(index) : page.isLast(index);
            return edit.previous != null && edit.previous.equals(edit.item.value())
                    ? page
                    : page.splice(index, index + edit.removed, List.of(edit.item));
        }
        edit.isLast &= page.isLast(index);
        long number = page.child(index);
        Page before = pages.read(number);
        Page after = edit(before, edit.key == null ? position - page.countBefore(index) : 0, edit);
        if (after == before) {
            return page;
        }
        if (!mustSplit(after)) {
            pages.write(number, after);
            return edit.removed == 1 ? page : page.withCount(index, page.count(index) + 1);
        }
        List<SplitPage> parts = split(page.key(index), after, edit.growth());
        boolean keepsLast = edit.growth() == Growth.START
                || parts.getLast().page().content().equals(before.content());
        int inPlaceIndex = keepsLast ? parts.size() - 1 : 0;
        if (!parts.get(inPlaceIndex).page().content().equals(before.content())) {
            pages.write(number, parts.get(inPlaceIndex).page());
        }
        List<Item> children = new ArrayList<>(parts.size());
        for (SplitPage part : parts) {
            long partNumber = children.size() == inPlaceIndex ? number : pages.add(part.page());
            children.add(reference(part.separator(), partNumber, part.page()));
        }
        return page.splice(index, index + 1, children);
    }

    static Item reference(Bytes separator, long number, Page page) {
        return Page.reference(separator, number, page.count());
    }

    static int maxBytes(Page page) {
        return page.isLeaf() ? LEAF_BYTES : INTERIOR_BYTES;
    }

    private static int minEntries(Page page) {
        return page.isLeaf() ? 1 : 2;
    }

    private static boolean canSplit(Page page) {
        return page.entries() >= 2 * minEntries(page);
    }

    private static boolean mustSplit(Page page) {
        return page.bytes() > maxBytes(page) && canSplit(page);
    }

    private static List<SplitPage> split(Bytes separator, Page page, Growth growth) {
        if (!mustSplit(page)) {
            return List.of(new SplitPage(separator, page));
        }
        int wanted = switch (growth) {
            case START -> 0;
            case MIDDLE -> page.middle();
            case END -> page.entries();
        };
        int cut = Math.clamp(wanted, minEntries(page), page.entries() - minEntries(page));
        Page right = page.slice(cut, page.entries());
        List<SplitPage> parts = new ArrayList<>(split(separator, page.slice(0, cut), Growth.MIDDLE));
        parts.addAll(
                page.isLeaf()
                        ? split(shortestSeparator(page.key(cut - 1), page.key(cut)), right, Growth.MIDDLE)
                        : split(page.key(cut), right.withFirstKey(Bytes.EMPTY), Growth.MIDDLE));
        return parts;
    }

    static Bytes shortestSeparator(Bytes below, Bytes above) {
        int common = 0;
        while (common < Math.min(below.length(), above.length()) && below.at(common) == above.at(common)) {
            common++;
        }
        return above.slice(0, Math.min(above.length(), common + 1));
    }

    /** Removes an item; returns its value. */
    public Optional<Bytes> remove(Bytes key) {
        Optional<Bytes> value = find(key);
        if (value.isPresent()) {
            shrinkTo(new TreeCutter(pages).cutKey(root, key), 1);
        }
        return value;
    }

    /**
     * Removes the items from {@code from} to {@code to}, exclusive. Leaves that lie wholly inside are not read. If possible,
     * larger subtrees are not read either, but detached as {@link Garbage}, so that the cost is logarithmic.
     */
    public void removeRange(long from, long to) {
        Objects.checkFromToIndex(from, to, size);
        if (from == to) {
            return;
        }
        boolean detaches = to - from >= MIN_DETACHED_ITEMS && pages.acceptsGarbage();
        TreeCutter cutter = new TreeCutter(pages);
        if (!cutter.readForRemoval(root, from, to, detaches)) {
            throw pages.unavailable();
        }
        shrinkTo(cutter.cut(root, from, to, detaches), to - from);
    }

    /** Replaces the root after a removal, and drops the levels that have only one child. */
    private void shrinkTo(Page newRoot, long removed) {
        root = newRoot;
        size -= removed;
        if (size == 0) {
            root = Page.EMPTY;
        }
        while (!root.isLeaf() && root.isLast(0)) {
            Page only = pages.tryRead(root.child(0), false);
            if (only == null || pages.isOversized(only)) {
                return;
            }
            pages.free(root.child(0));
            root = only;
        }
    }
}
