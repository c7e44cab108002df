package io.quorate.core.collection;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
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
    static final int PAGE_BYTES = 512;

    /** A removal of fewer items frees their pages itself, which costs less than a garbage record. */
    private static final int MIN_DETACHED_ITEMS = 128;

    /** The heap memory of a returned item without its bytes, including what a command derives from it. */
    static final int ITEM_HEAP_BYTES = 192;

    /** A long request reads a range of this many items with a {@link TreeReader}. */
    private static final int MIN_STREAMED_ITEMS = 1_024;

    static final long UNCOUNTED = -1;

    /** Where an item was added. A tree that grows at one end leaves full pages behind. */
    enum Growth {
        START,
        MIDDLE,
        END
    }

    /** Adjacent items to store, and what the descent to their leaf has found. */
    private static final class Edit {
        /** Null if a position guides the descent. */
        final @Nullable Bytes key;

        final List<Item> items;
        int removed;

        @Nullable Bytes previous;

        boolean isFirst = true;
        boolean isLast = true;

        Edit(Bytes key, Item item) {
            this.key = key;
            this.items = List.of(item);
        }

        Edit(int removed, List<Item> items) {
            this.key = null;
            this.removed = removed;
            this.items = items;
        }

        Growth growth() {
            return isLast ? Growth.END : isFirst ? Growth.START : Growth.MIDDLE;
        }
    }

    private record SplitPage(Bytes separator, Page page) {}

    final PageBuffer pages;
    final int inlineBytes;
    private Page root;
    private long size;

    /**
     * @param size the number of items, or {@link #UNCOUNTED}
     * @param inlineBytes the size up to which a root that is a leaf is not split
     */
    Tree(PageBuffer pages, Page root, long size, int inlineBytes) {
        this.pages = pages;
        this.root = root;
        this.inlineBytes = inlineBytes;
        this.size = size;
    }

    Page root() {
        return root;
    }

    /** Takes the result of a {@link TreeBuilder}. */
    void root(Page built) {
        root = built;
        size = UNCOUNTED;
    }

    /** Whether the root is a leaf, and would still be with that many more bytes. */
    boolean staysInline(long moreBytes) {
        return root.isLeaf() && root.bytes() + moreBytes <= inlineBytes;
    }

    public long size() {
        if (size == UNCOUNTED) {
            size = root.count();
        }
        return size;
    }

    public Item get(long position) {
        long rest = Objects.checkIndex(position, size());
        Page page = root;
        while (!page.isLeaf()) {
            rest -= page.seek(rest);
            page = pages.read(page.child(page.cursor()));
        }
        return new Item(page.key((int) rest), page.value((int) rest));
    }

    /** Returns the items from {@code from} to {@code to}, exclusive. They count toward the limit of returned elements. */
    public List<Item> range(long from, long to) {
        return range(from, to, Item::compact);
    }

    /** @param convert gets views of a key and its value, and {@linkplain Bytes#compact compacts} what it keeps */
    public <T> List<T> range(long from, long to, BiFunction<Bytes, Bytes, T> convert) {
        List<T> results = new ArrayList<>(Math.clamp(to - from, 0, MIN_STREAMED_ITEMS));
        read(from, to, (key, value) -> results.add(convert.apply(key, value)));
        return results;
    }

    /** Like {@link #range}, but passes views of each key and value to a reader, which may keep copies. */
    public void read(long from, long to, BiConsumer<Bytes, Bytes> reader) {
        pages.admit(to - from);
        examine(from, to, reader);
    }

    /** Like {@link #range}, for items that are only searched. */
    public List<Item> examine(long from, long to) {
        List<Item> items = new ArrayList<>();
        examine(from, to, (key, value) -> items.add(Item.compact(key, value)));
        return items;
    }

    private void examine(long from, long to, BiConsumer<Bytes, Bytes> reader) {
        BiConsumer<Bytes, Bytes> counted = (key, value) -> {
            pages.hold(ITEM_HEAP_BYTES + 2L * key.length() + value.length());
            reader.accept(key, value);
        };
        if (to - from >= MIN_STREAMED_ITEMS && !pages.keepsAll()) {
            new TreeReader(this, from, to).forEachRemaining(item -> counted.accept(item.key(), item.value()));
        } else {
            walk(from, to, counted);
        }
    }

    /** Like {@link #examine}, but keeps no item. If it throws, it may have skipped some. */
    public void visit(long from, long to, Consumer<Item> visitor) {
        walk(from, to, (key, value) -> visitor.accept(Item.compact(key, value)));
    }

    private void walk(long from, long to, BiConsumer<Bytes, Bytes> visitor) {
        Objects.checkFromToIndex(from, to, size());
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
    private boolean collect(Page page, long from, long to, BiConsumer<Bytes, Bytes> visitor) {
        if (page.isLeaf()) {
            page.visit((int) Math.max(0, from), to, visitor);
            return true;
        }
        boolean isComplete = true;
        long start = page.seek(from);
        for (int index = page.cursor(); start < to && page.has(index); index++) {
            Page child = pages.tryRead(page.child(index));
            isComplete &= child != null && collect(child, from - start, to - start, visitor);
            start += page.count(index);
        }
        return isComplete;
    }

    /** Returns the ascending positions of a value from {@code from} to {@code to}, exclusive. It copies no item. */
    public List<Long> positionsOf(Bytes value, long from, long to) {
        List<Long> positions = new ArrayList<>();
        if (from < to && !match(root, 0, from, to, value, positions)) {
            throw pages.unavailable();
        }
        return positions;
    }

    /** Like {@link #collect}, for a page whose first item has the position {@code start}. */
    private boolean match(Page page, long start, long from, long to, Bytes value, List<Long> positions) {
        if (page.isLeaf()) {
            page.match((int) Math.max(0, from - start), to - start, value, index -> positions.add(start + index));
            return true;
        }
        boolean isComplete = true;
        long first = start + page.seek(from - start);
        for (int index = page.cursor(); first < to && page.has(index); index++) {
            Page child = pages.tryReadOnce(page.child(index));
            isComplete &= child != null && match(child, first, from, to, value, positions);
            first += page.count(index);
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

    /**
     * Has the effect of a {@link #put} or a {@linkplain Item#removal removal} for each element, but descends to each page
     * once for many of them. If it throws, the tree must not be used any longer.
     *
     * @param replaced gets the key and the previous value of an item. Of a repeated key, it may get only the first
     */
    public <T> void putAll(List<T> elements, Function<T, Item> toItem, BiConsumer<Bytes, Bytes> replaced) {
        new TreeMerger(this, replaced).putAll(elements, toItem);
    }

    /** Inserts an item before the one at a position. Only for trees that are not ordered by key. */
    public void insert(long position, Item item) {
        Objects.checkIndex(position, size() + 1);
        apply(new Edit(0, List.of(item)), position);
    }

    /** Adds values without keys at one end, each further out than the one before. It descends once for each leaf. */
    public void push(boolean isAtStart, List<Bytes> values) {
        for (int next = 0; next < values.size(); ) {
            List<Item> items = new ArrayList<>(Math.min(values.size() - next, PAGE_BYTES));
            long bytes = 0;
            do {
                pages.admitCopy(0);
                bytes += 1L + BytePacker.sizeOf(values.get(next));
                items.add(new Item(Bytes.EMPTY, values.get(next++)));
            } while (next < values.size() && bytes + 1 + BytePacker.sizeOf(values.get(next)) < PAGE_BYTES);
            apply(new Edit(0, isAtStart ? items.reversed() : items), isAtStart ? 0 : size());
        }
    }

    /** Replaces the item at a position. In a tree that is ordered by key, the key must stay the same. */
    public void set(long position, Item item) {
        Objects.checkIndex(position, size());
        apply(new Edit(1, List.of(item)), position);
    }

    private void apply(Edit edit, long position) {
        // The changed leaf, and the parts into which it is split. Below the root, a part is counted when it is stored.
        long copies = (root.isLeaf() ? 2L : 1L) * Page.bytesOf(edit.items);
        pages.hold(copies);
        root = edit(root, position, edit);
        pages.hold(-copies);
        size += size == UNCOUNTED ? 0 : edit.items.size() - edit.removed;
        growRoot(edit.growth());
    }

    void growRoot(Growth growth) {
        while (root.bytes() > (root.isLeaf() ? inlineBytes : PAGE_BYTES) && canSplit(root)) {
            List<Item> children = split(Bytes.EMPTY, root, growth).stream()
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
        long start = edit.key == null && !page.isLeaf() ? page.seek(position) : 0;
        int index = edit.key != null ? page.search(edit.key) : page.isLeaf() ? (int) position : page.cursor();
        edit.isFirst &= index == 0;
        if (page.isLeaf()) {
            if (edit.key != null && page.hasKeyAt(index, edit.key)) {
                edit.removed = 1;
                edit.previous = page.value(index);
            }
            edit.isLast &= edit.removed == 0 ? !page.has(index) : page.isLast(index);
            return edit.previous != null
                            && edit.previous.equals(edit.items.getFirst().value())
                    ? page
                    : page.splice(index, index + edit.removed, edit.items);
        }
        edit.isLast &= page.isLast(index);
        Page before = pages.read(page.child(index));
        Page after = edit(before, position - start, edit);
        return after == before
                ? page
                : replaceChild(page, index, before, after, edit.items.size() - edit.removed, edit.growth());
    }

    /** Writes a child that has gained so many items, and returns its parent. */
    Page replaceChild(Page parent, int index, Page before, Page after, long added, Growth growth) {
        if (mustSplit(after)) {
            return parent.splice(index, index + 1, store(parent, index, before, after, growth));
        }
        pages.write(parent.child(index), after);
        return added == 0 ? parent : parent.withCount(index, parent.count(index) + added);
    }

    /** Writes a child, in parts if it is too large, and returns the entries for its parent. */
    private List<Item> store(Page parent, int index, Page before, Page after, Growth growth) {
        long number = parent.child(index);
        List<SplitPage> parts = split(parent.key(index), after, growth);
        boolean keepsLast =
                growth == Growth.START || parts.getLast().page().content.equals(before.content);
        int inPlaceIndex = keepsLast ? parts.size() - 1 : 0;
        if (!parts.get(inPlaceIndex).page().content.equals(before.content)) {
            pages.write(number, parts.get(inPlaceIndex).page());
        }
        List<Item> children = new ArrayList<>(parts.size());
        for (SplitPage part : parts) {
            long partNumber = children.size() == inPlaceIndex ? number : pages.add(part.page());
            children.add(reference(part.separator(), partNumber, part.page()));
        }
        return children;
    }

    static Item reference(Bytes separator, long number, Page page) {
        return Page.reference(separator, number, page.count());
    }

    private static int minEntries(Page page) {
        return page.isLeaf() ? 1 : 2;
    }

    private static boolean canSplit(Page page) {
        return page.entries() >= 2 * minEntries(page);
    }

    private static boolean mustSplit(Page page) {
        return page.bytes() > PAGE_BYTES && canSplit(page);
    }

    private static List<SplitPage> split(Bytes separator, Page page, Growth growth) {
        if (!mustSplit(page)) {
            return List.of(new SplitPage(separator, page));
        }
        int wanted = switch (growth) {
            case START -> page.entriesBefore(page.bytes() - PAGE_BYTES + 1);
            case MIDDLE -> page.entriesBefore(page.bytes() / 2);
            case END -> page.entriesBefore(PAGE_BYTES + 1) - 1;
        };
        int cut = Math.clamp(wanted, minEntries(page), page.entries() - minEntries(page));
        Page right = page.slice(cut, page.entries());
        List<SplitPage> parts = new ArrayList<>(split(separator, page.slice(0, cut), Growth.MIDDLE));
        parts.addAll(
                page.isLeaf()
                        ? split(shortestSeparator(page.key(cut - 1), page.key(cut)), right, Growth.MIDDLE)
                        : split(page.key(cut), right.withFirstKey(Bytes.EMPTY), Growth.MIDDLE));
        return List.copyOf(parts);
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
        Objects.checkFromToIndex(from, to, size());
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
    void shrinkTo(Page newRoot, long removed) {
        root = newRoot;
        size -= size == UNCOUNTED ? 0 : removed;
        if (root.isEmpty()) {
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
