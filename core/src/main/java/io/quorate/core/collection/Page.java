package io.quorate.core.collection;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * A node of a {@link Tree}, read in place. Its content never changes.
 * <pre>
 * page = height:u8 (key:string value:string)...
 * </pre>
 *
 * <p>A leaf has height 0, and its entries are items. In any other page, a value is {@code page:varint count:varint}: a
 * child and the number of items below it. Its key is a lower bound of the child's keys, except that the first key of a
 * page is ignored.
 *
 * <p>A page is small and is mostly searched once, so scanning it costs less than building an index. A cursor remembers
 * the entry that was used last, which makes access in ascending order take constant time. Only a page without entries
 * may be shared between threads.
 */
final class Page {

    static final Page EMPTY = ofHeight(0);

    /** The object headers of a page, its key and its entry in a map. */
    private static final int OBJECT_BYTES = 256;

    private static final int FIRST_OFFSET = 1;
    private static final int UNCOUNTED = -1;

    final Bytes content;
    private int entries = UNCOUNTED;
    private int cursorIndex;
    private int cursorOffset = FIRST_OFFSET;

    private Page(Bytes content) {
        this.content = content;
    }

    static Page of(Bytes content) {
        return content.length() == FIRST_OFFSET && content.at(0) == 0 ? EMPTY : new Page(content);
    }

    static Page ofHeight(int height) {
        return new Page(Bytes.wrap(new byte[] {(byte) height}));
    }

    /** Returns the entry by which a parent refers to a page. */
    static Item reference(Bytes separator, long number, long count) {
        return new Item(
                separator, new BytePacker(4).varint(number).varint(count).toBytes());
    }

    int bytes() {
        return content.length();
    }

    long heapBytes() {
        return OBJECT_BYTES + (long) content.length();
    }

    int height() {
        return content.at(0);
    }

    boolean isLeaf() {
        return content.at(0) == 0;
    }

    boolean isEmpty() {
        return content.length() == FIRST_OFFSET;
    }

    int entries() {
        if (entries == UNCOUNTED) {
            int count = cursorIndex;
            for (int at = cursorOffset; at < content.length(); at = skipEntry(at)) {
                count++;
            }
            entries = count;
        }
        return entries;
    }

    /** Whether an entry exists, for an index up to {@link #entries}. */
    boolean has(int index) {
        return offset(index) < content.length();
    }

    boolean isLast(int index) {
        return skipEntry(offset(index)) == content.length();
    }

    /** Returns where an entry starts, or the end of the page for the index after the last. */
    int offset(int index) {
        if (index != cursorIndex) {
            boolean isAhead = index > cursorIndex;
            int at = isAhead ? cursorOffset : FIRST_OFFSET;
            for (int each = isAhead ? cursorIndex : 0; each < index; each++) {
                at = skipEntry(at);
            }
            moveCursor(index, at);
        }
        return cursorOffset;
    }

    private int moveCursor(int index, int offset) {
        if (index != cursorIndex) {
            cursorIndex = index;
            cursorOffset = offset;
        }
        return index;
    }

    Bytes key(int index) {
        return string(offset(index));
    }

    Bytes value(int index) {
        return string(skipString(offset(index)));
    }

    long child(int index) {
        return varint(skipVarint(skipString(offset(index))));
    }

    /** The number of items below an entry of a page that is not a leaf. */
    long count(int index) {
        return countOfValue(skipString(offset(index)));
    }

    /** The value of a reference has at most two varints, so its length takes one byte. */
    private long countOfValue(int at) {
        return varint(skipVarint(at + 1));
    }

    /** The number of items in or below the entries before {@code index}. */
    long countBefore(int index) {
        return isLeaf() ? index : countUpTo(offset(index));
    }

    long count() {
        return isLeaf() ? entries() : countUpTo(content.length());
    }

    private long countUpTo(int end) {
        long sum = 0;
        for (int at = FIRST_OFFSET; at < end; at = skipString(at)) {
            at = skipString(at);
            sum += countOfValue(at);
        }
        return sum;
    }

    /** Stores the children whose counts are in an inclusive range from an index on; returns the index after them. */
    int children(long minItems, long maxItems, long[] numbers, int from) {
        int next = from;
        for (int at = FIRST_OFFSET; at < content.length(); at = skipString(at)) {
            at = skipString(at);
            long count = countOfValue(at);
            if (count >= minItems && count <= maxItems) {
                numbers[next++] = varint(at + 1);
            }
        }
        return next;
    }

    /** Passes views of the keys and values from {@code from} to {@code to}, exclusive, or to the end of the page. */
    void visit(int from, long to, BiConsumer<Bytes, Bytes> visitor) {
        int at = offset(from);
        for (int index = from; index < to && at < content.length(); index++) {
            int value = skipString(at);
            int end = skipString(value);
            visitor.accept(content.view(skipVarint(at), value), content.view(skipVarint(value), end));
            at = end;
        }
    }

    /** Like {@link #visit}, but passes the index of each entry that has the value. */
    void match(int from, long to, Bytes value, LongConsumer matches) {
        int at = offset(from);
        long first = value.wordAt(0, value.length());
        for (int index = from; index < to && at < content.length(); index++) {
            at = skipString(at);
            if (varint(at) == value.length() && compare(at, value, first) == 0) {
                matches.accept(index);
            }
            at = skipString(at);
        }
    }

    /**
     * Compares the string at an offset with another, as unsigned bytes.
     *
     * @param first the other's first {@linkplain Bytes#wordAt word}, which mostly decides
     */
    private int compare(int offset, Bytes other, long first) {
        int from = skipVarint(offset);
        int length = (int) varint(offset);
        long own = content.wordAt(from, from + length);
        long given = first;
        for (int at = Long.BYTES; own == given && at < Math.min(length, other.length()); at += Long.BYTES) {
            own = content.wordAt(from + at, from + length);
            given = other.wordAt(at, other.length());
        }
        return own == given ? length - other.length() : Long.compareUnsigned(own, given);
    }

    /** Returns the index of a key in a leaf whose keys are in no order, or -1. */
    int indexOf(Bytes key) {
        long first = key.wordAt(0, key.length());
        for (int index = 0, at = FIRST_OFFSET; at < content.length(); index++, at = skipEntry(at)) {
            if (varint(at) == key.length() && compare(at, key, first) == 0) {
                return moveCursor(index, at);
            }
        }
        return -1;
    }

    boolean hasKeyAt(int index, Bytes key) {
        int at = offset(index);
        return at < content.length() && varint(at) == key.length() && content.hasAt(skipVarint(at), key);
    }

    /** In a leaf, the first entry that is not less than the key. Otherwise the child that covers the key. */
    int search(Bytes key) {
        long first = key.wordAt(0, key.length());
        // A change mostly follows a lookup of the same key.
        boolean resumes = cursorIndex > 0 && cursorOffset < content.length() && compare(cursorOffset, key, first) <= 0;
        int index = resumes ? cursorIndex : 0;
        int at = resumes ? cursorOffset : FIRST_OFFSET;
        if (isLeaf()) {
            for (; at < content.length() && compare(at, key, first) < 0; at = skipEntry(at)) {
                index++;
            }
        } else {
            for (int next = skipEntry(at);
                    next < content.length() && compare(next, key, first) <= 0;
                    next = skipEntry(next)) {
                at = next;
                index++;
            }
        }
        return moveCursor(index, at);
    }

    /** Whether a key that is not less than those of a child belongs to it. */
    boolean covers(int index, Bytes key) {
        int next = skipEntry(offset(index));
        return next == content.length() || compare(next, key, key.wordAt(0, key.length())) > 0;
    }

    /**
     * Moves the cursor to the child that has the item at a position, or to the last child for the position after all
     * items. Returns the number of items before that child.
     */
    long seek(long position) {
        long start = 0;
        for (int index = 0, at = FIRST_OFFSET; ; index++) {
            int value = skipString(at);
            int next = skipString(value);
            long end = start + countOfValue(value);
            if (end > position || next == content.length()) {
                moveCursor(index, at);
                return start;
            }
            start = end;
            at = next;
        }
    }

    /** The index that {@link #seek} has found. */
    int cursor() {
        return cursorIndex;
    }

    /** The number of entries that start before an offset in the page. */
    int entriesBefore(int offset) {
        int index = 0;
        int at = FIRST_OFFSET;
        for (; at < offset; at = skipEntry(at)) {
            index++;
        }
        return moveCursor(index, at);
    }

    /** Returns this page with other entries in place of those from {@code from} to {@code to}. */
    Page splice(int from, int to, List<Item> items) {
        int start = offset(from);
        int end = offset(to);
        BytePacker packer = new BytePacker(content.length() - (end - start) + bytesOf(items)).raw(content, 0, start);
        for (int index = 0; index < items.size(); index++) {
            packer.string(items.get(index).key()).string(items.get(index).value());
        }
        return changed(packer.raw(content, end, content.length()), from, start);
    }

    /** What items take in a page. */
    static int bytesOf(List<Item> items) {
        int bytes = 0;
        for (int index = 0; index < items.size(); index++) {
            bytes += BytePacker.sizeOf(items.get(index).key())
                    + BytePacker.sizeOf(items.get(index).value());
        }
        return bytes;
    }

    /** Returns this page with another count for a child. Most changes of a page that is not a leaf are of this kind. */
    Page withCount(int index, long count) {
        int start = offset(index);
        int at = skipVarint(skipVarint(skipString(start)));
        int end = skipVarint(at);
        return BytePacker.sizeOf(count) == end - at
                ? changed(
                        new BytePacker(content.length())
                                .raw(content, 0, at)
                                .varint(count)
                                .raw(content, end, content.length()),
                        index,
                        start)
                : splice(index, index + 1, List.of(reference(key(index), child(index), count)));
    }

    /** Returns a page whose cursor is at the changed entry. */
    private static Page changed(BytePacker content, int index, int offset) {
        Page page = new Page(content.toBytes());
        page.moveCursor(index, offset);
        return page;
    }

    Page slice(int from, int to) {
        int start = offset(from);
        int end = offset(to);
        Page part = new Page(new BytePacker(FIRST_OFFSET + end - start)
                .raw(content, 0, FIRST_OFFSET)
                .raw(content, start, end)
                .toBytes());
        part.entries = to - from;
        return part;
    }

    Page concat(Page next) {
        return new Page(new BytePacker(content.length() + next.content.length() - FIRST_OFFSET)
                .raw(content)
                .raw(next.content, FIRST_OFFSET, next.content.length())
                .toBytes());
    }

    Page withFirstKey(Bytes key) {
        return splice(0, 1, List.of(new Item(key, value(0))));
    }

    /** Returns a copy, so that a reply does not keep the page in memory. */
    private Bytes string(int at) {
        int length = (int) varint(at);
        return length == 0 ? Bytes.EMPTY : content.slice(skipVarint(at), skipVarint(at) + length);
    }

    private int skipEntry(int at) {
        return skipString(skipString(at));
    }

    private int skipString(int at) {
        int length = content.at(at);
        return length >= 0 ? at + 1 + length : skipVarint(at) + (int) longVarint(at);
    }

    private int skipVarint(int at) {
        int last = at;
        while (content.at(last) < 0) {
            last++;
        }
        return last + 1;
    }

    private long varint(int at) {
        return content.at(at) >= 0 ? content.at(at) : longVarint(at);
    }

    private long longVarint(int at) {
        long number = content.at(at) & 0x7F;
        for (int last = at; content.at(last) < 0; last++) {
            number |= (content.at(last + 1) & 0x7FL) << (7 * (last + 1 - at));
        }
        return number;
    }
}
