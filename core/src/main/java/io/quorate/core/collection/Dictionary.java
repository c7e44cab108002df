package io.quorate.core.collection;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * A map from fields to values in a {@link Tree}.
 *
 * <p>While it is small, it is searched linearly and keeps the order of insertion, as in Redis. From then on it is
 * <em>hashed</em>: a key is the CRC32C of the field followed by the field. A hash is then a cursor that needs no state, and
 * separators are short however long the fields are.
 */
public final class Dictionary {

    static final int HASH_BYTES = Integer.BYTES;

    /** An upper bound of what an item takes in a page in addition to its field and value. */
    private static final int ITEM_BYTES = 4;

    /**
     * The positions from {@code from} to {@code to}, exclusive.
     *
     * @param cursor continues the scan; 0 at its end
     */
    public record Scanned(long cursor, long from, long to) {}

    final Tree tree;
    private boolean isHashed;

    Dictionary(Tree tree, boolean isHashed) {
        this.tree = tree;
        this.isHashed = isHashed;
    }

    public boolean isHashed() {
        return isHashed;
    }

    /** Takes the order of a dictionary that this new one replaces, so that a {@link #scan} continues in it. */
    public void orderLike(Dictionary other) {
        isHashed = other.isHashed;
    }

    public long size() {
        return tree.size();
    }

    public Optional<Bytes> get(Bytes field) {
        if (isHashed) {
            return tree.find(hashed(field));
        }
        int index = indexOf(field);
        return index < 0 ? Optional.empty() : Optional.of(tree.root().value(index));
    }

    /** Adds or replaces a field; returns the previous value. */
    public Optional<Bytes> put(Bytes field, Bytes value) {
        admit(field);
        if (!isHashed && !tree.staysInline((long) ITEM_BYTES + field.length() + value.length())) {
            List<Item> items = tree.examine(0, size());
            tree.removeRange(0, size());
            tree.putAll(items, Dictionary::hashed, (_, _) -> {});
            isHashed = true;
        }
        if (isHashed) {
            return tree.put(hashed(field), value);
        }
        int index = indexOf(field);
        if (index < 0) {
            tree.insert(size(), new Item(field, value));
            return Optional.empty();
        }
        Bytes before = tree.root().value(index);
        if (!before.equals(value)) {
            tree.set(index, new Item(field, value));
        }
        return Optional.of(before);
    }

    /** Adds, replaces or removes fields; see {@link Tree#putAll}. */
    public <T> void putAll(List<T> elements, Function<T, Item> toItem, BiConsumer<Bytes, Bytes> replaced) {
        int next = 0;
        while (next < elements.size() && (!isHashed || elements.size() == 1)) {
            Item item = toItem.apply(elements.get(next++));
            (item.isRemoval() ? remove(item.key()) : put(item.key(), item.value()))
                    .ifPresent(before -> replaced.accept(item.key(), before));
        }
        if (next < elements.size()) {
            tree.putAll(
                    elements.subList(next, elements.size()),
                    element -> {
                        Item item = toItem.apply(element);
                        admit(item.isRemoval() ? Bytes.EMPTY : item.key());
                        return hashed(item);
                    },
                    (key, before) -> replaced.accept(key.view(HASH_BYTES, key.length()), before));
        }
    }

    private void admit(Bytes field) {
        if (field.length() > Overflow.MAX_PAGE_BYTES) {
            // A pop makes three more copies of a member than a put. A member that it could not take is refused.
            tree.pages.admitCopy(field.length() / 2 * 3 + Overflow.CHUNK_BYTES);
        }
    }

    /**
     * Fills an empty dictionary. If it stays small, it has the order of the elements.
     *
     * @return false if a field is repeated, in which case the collection must not be saved
     */
    public <T> boolean fill(List<T> elements, Function<T, Bytes> field, Function<T, Bytes> value) {
        long bytes = 0;
        for (int index = 0; index < elements.size() && tree.staysInline(bytes); index++) {
            T element = elements.get(index);
            bytes += (long) BytePacker.sizeOf(field.apply(element)) + BytePacker.sizeOf(value.apply(element));
        }
        if (tree.staysInline(bytes)) {
            elements.forEach(element -> put(field.apply(element), value.apply(element)));
            return size() == elements.size();
        }
        isHashed = true;
        TreeBuilder builder = new TreeBuilder(tree);
        tree.pages.hold((long) Long.BYTES * elements.size());
        Bytes previous = null;
        for (T element : new SortedView<>(elements, each -> sortKey(field.apply(each)), Comparator.comparing(field))) {
            Bytes name = field.apply(element);
            if (previous != null && name.equals(previous)) {
                return false;
            }
            admit(name);
            builder.add(hashed(name), value.apply(element));
            previous = name;
        }
        builder.finish();
        return true;
    }

    /** Has the hash in its upper bits, by which a {@link SortedView} sorts first. */
    private static long sortKey(Bytes field) {
        return hash(field.toArray(), 0) << (Integer.SIZE - 1);
    }

    /** Removes a field; returns its value. */
    public Optional<Bytes> remove(Bytes field) {
        if (isHashed) {
            return tree.remove(hashed(field));
        }
        int index = indexOf(field);
        if (index < 0) {
            return Optional.empty();
        }
        Bytes before = tree.root().value(index);
        tree.removeRange(index, index + 1L);
        return Optional.of(before);
    }

    /** Removes fields, and passes on each that existed with its value; see {@link Tree#putAll}. */
    public void removeAll(List<Bytes> fields, BiConsumer<Bytes, Bytes> removed) {
        putAll(fields, Item::removal, removed);
    }

    /** Returns fields and their values by position; see {@link Tree#range}. */
    public List<Item> range(long from, long to) {
        List<Item> items = new ArrayList<>();
        read(from, to, (field, value) -> items.add(Item.compact(field, value)));
        return items;
    }

    /** See {@link Tree#read}. */
    public void read(long from, long to, BiConsumer<Bytes, Bytes> reader) {
        tree.read(
                from, to, isHashed ? (key, value) -> reader.accept(key.view(HASH_BYTES, key.length()), value) : reader);
    }

    /**
     * Selects about {@code count} fields; all of them unless it is hashed. A field that exists throughout a scan is
     * returned exactly once.
     *
     * @param cursor unsigned; 0 at the start
     * @param step the next cursor is a multiple of this
     */
    public Scanned scan(long cursor, long count, long step) {
        if (!isHashed) {
            return new Scanned(0, 0, size());
        }
        long from = cursor == 0 ? 0 : rankOfHash(cursor);
        if (count >= size() - from) {
            return new Scanned(0, from, size());
        }
        long last = new ByteUnpacker(tree.get(from + count - 1).key()).bigEndian(HASH_BYTES);
        long next = (last / step + 1) * step;
        long to = rankOfHash(next);
        return new Scanned(to == size() ? 0 : next, from, to);
    }

    private long rankOfHash(long hash) {
        return hash >>> Integer.SIZE != 0
                ? size()
                : tree.rank(
                        new BytePacker(HASH_BYTES).bigEndian(hash, HASH_BYTES).toBytes());
    }

    private int indexOf(Bytes field) {
        tree.pages.admitCopy(field.length());
        return tree.root().indexOf(field);
    }

    static Item hashed(Item item) {
        return new Item(hashed(item.key()), item.value());
    }

    static Bytes hashed(Bytes field) {
        byte[] key = new byte[HASH_BYTES + field.length()];
        field.copyTo(key, HASH_BYTES);
        ByteBuffer.wrap(key).putInt((int) hash(key, HASH_BYTES));
        return Bytes.wrap(key);
    }

    /** Whether a key has the form of those in a hashed dictionary. */
    static boolean isHashed(Bytes key) {
        return key.length() >= HASH_BYTES
                && hash(key.toArray(), HASH_BYTES) == key.wordAt(0, HASH_BYTES) >>> Integer.SIZE;
    }

    private static long hash(byte[] bytes, int from) {
        CRC32C hash = new CRC32C();
        hash.update(bytes, from, bytes.length - from);
        return hash.getValue();
    }
}
