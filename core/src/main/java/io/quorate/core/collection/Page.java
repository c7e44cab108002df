package io.quorate.core.collection;

import io.quorate.api.Bytes;
import java.util.Arrays;
import java.util.List;

/**
 * An immutable node of a {@link Tree}, used in its encoded form.
 * <pre>
 * page = height:u8 (key:string value:string)...
 * </pre>
 *
 * <p>A leaf has height 0, and its entries are items. In any other page, a value is {@code page:varint count:varint}: a
 * child and the number of items below it. Its key is a lower bound of the child's keys, except that the first key of a
 * page is ignored.
 */
final class Page {

    static final Page EMPTY = ofHeight(0);

    /** The object headers of a page, and its entry in a map. */
    private static final int OBJECT_BYTES = 128;

    private final byte[] data;

    /** The start of each entry, followed by the end of the last. */
    private final int[] starts;

    private final int entries;

    Page(Bytes content) {
        this(content.toArray());
    }

    Page(byte[] data) {
        int[] found = new int[Math.min(data.length, Tree.LEAF_BYTES) / 8 + 2];
        int count = 0;
        this.data = data;
        for (int at = 1; at < data.length; at = skipString(skipString(at))) {
            if (count + 1 == found.length) {
                found = Arrays.copyOf(found, 2 * found.length);
            }
            found[count++] = at;
        }
        found[count] = data.length;
        this.starts = found;
        this.entries = count;
    }

    private Page(byte[] data, int[] starts, int entries) {
        this.data = data;
        this.starts = starts;
        this.entries = entries;
    }

    static Page ofHeight(int height) {
        return new Page(new byte[] {(byte) height});
    }

    /** Returns the entry by which a parent refers to a page. */
    static Item reference(Bytes separator, long number, long count) {
        return new Item(
                separator, new BytePacker(4).varint(number).varint(count).toBytes());
    }

    Bytes content() {
        return Bytes.wrap(data);
    }

    int bytes() {
        return data.length;
    }

    long heapBytes() {
        return OBJECT_BYTES + data.length + (long) Integer.BYTES * starts.length;
    }

    int height() {
        return data[0];
    }

    boolean isLeaf() {
        return data[0] == 0;
    }

    int entries() {
        return entries;
    }

    Bytes key(int index) {
        return string(starts[index]);
    }

    Bytes value(int index) {
        return string(skipString(starts[index]));
    }

    long child(int index) {
        return varint(skipVarint(skipString(starts[index])));
    }

    /** The number of items below an entry of a page that is not a leaf. */
    long count(int index) {
        return varint(skipVarint(skipVarint(skipString(starts[index]))));
    }

    /** The number of items in or below the entries before {@code index}. */
    long countBefore(int index) {
        if (isLeaf()) {
            return index;
        }
        long sum = 0;
        for (int each = 0; each < index; each++) {
            sum += count(each);
        }
        return sum;
    }

    long count() {
        return countBefore(entries);
    }

    /** Compares an entry's key with another key, as unsigned bytes. */
    private int compare(int index, byte[] key) {
        int from = skipVarint(starts[index]);
        int length = skipString(starts[index]) - from;
        // Keys mostly differ in their first bytes, where a plain loop is faster than Arrays.compareUnsigned.
        for (int at = 0; at < Math.min(length, key.length); at++) {
            if (data[from + at] != key[at]) {
                return Byte.compareUnsigned(data[from + at], key[at]);
            }
        }
        return length - key.length;
    }

    boolean hasKeyAt(int index, byte[] key) {
        return index < entries && compare(index, key) == 0;
    }

    /** In a leaf, the first entry that is not less than the key. Otherwise the child that covers the key. */
    int search(byte[] key) {
        int low = isLeaf() ? 0 : 1;
        int high = entries;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = compare(middle, key);
            if (order < 0 || (order == 0 && !isLeaf())) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return isLeaf() ? low : low - 1;
    }

    /** The child that has the item at a position; the last child for the position after all items. */
    int childAt(long position) {
        int index = 0;
        for (long end = count(0); end <= position && index < entries - 1; end += count(index)) {
            index++;
        }
        return index;
    }

    /** The first entry that starts in the second half of the page. */
    int middle() {
        int found = Arrays.binarySearch(starts, 0, entries, data.length / 2);
        return found < 0 ? -found - 1 : found;
    }

    /** Returns this page with other entries in place of those from {@code from} to {@code to}. */
    Page splice(int from, int to, List<Item> items) {
        int bytes = data.length - (starts[to] - starts[from]);
        for (Item item : items) {
            bytes += BytePacker.sizeOf(item.key()) + BytePacker.sizeOf(item.value());
        }
        BytePacker packer = new BytePacker(bytes).raw(data, 0, starts[from]);
        for (Item item : items) {
            packer.string(item.key()).string(item.value());
        }
        return new Page(packer.raw(data, starts[to], data.length).toArray());
    }

    /** Returns this page with another count for a child. Most changes of a page that is not a leaf are of this kind. */
    Page withCount(int index, long count) {
        int at = skipVarint(skipVarint(skipString(starts[index])));
        byte[] encoded = new BytePacker(starts[index + 1] - at).varint(count).toArray();
        if (at + encoded.length != starts[index + 1]) {
            return splice(index, index + 1, List.of(reference(key(index), child(index), count)));
        }
        byte[] changed = data.clone();
        System.arraycopy(encoded, 0, changed, at, encoded.length);
        return new Page(changed, starts, entries);
    }

    Page slice(int from, int to) {
        return new Page(new BytePacker(1 + starts[to] - starts[from])
                .raw(data, 0, 1)
                .raw(data, starts[from], starts[to])
                .toArray());
    }

    Page concat(Page next) {
        return new Page(new BytePacker(data.length + next.data.length - 1)
                .raw(data, 0, data.length)
                .raw(next.data, 1, next.data.length)
                .toArray());
    }

    Page withFirstKey(Bytes key) {
        return splice(0, 1, List.of(new Item(key, value(0))));
    }

    private Bytes string(int at) {
        int length = (int) varint(at);
        return length == 0 ? Bytes.EMPTY : Bytes.copyOf(data, skipVarint(at), length);
    }

    private int skipString(int at) {
        return data[at] >= 0 ? at + 1 + data[at] : skipVarint(at) + (int) varint(at);
    }

    private int skipVarint(int at) {
        int last = at;
        while (data[last] < 0) {
            last++;
        }
        return last + 1;
    }

    private long varint(int at) {
        long number = data[at] & 0x7F;
        for (int last = at; data[last] < 0; last++) {
            number |= (data[last + 1] & 0x7FL) << (7 * (last + 1 - at));
        }
        return number;
    }
}
