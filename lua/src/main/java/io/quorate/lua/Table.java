package io.quorate.lua;

import static io.quorate.lua.Values.NIL;
import static io.quorate.lua.Values.NONE;
import static io.quorate.lua.Values.isNil;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A Lua table: an array for the keys 1 to n, and a chained scatter table with Brent's variation for the others
 * (Ierusalimschy, de Figueiredo and Celes, "The Implementation of Lua 5.0").
 *
 * <p>Sizes and hash functions are those of Lua 5.1, because scripts can observe them: in the order of {@code pairs} and
 * {@code cjson.encode}, and in the length of an array with holes. Collisions and rehashing are charged.
 */
final class Table extends HeapObject {
    /**
     * What a serializer needs to choose between an array and a map.
     *
     * @param largestIndex -1 if a key is not a positive integer
     */
    record Shape(int entries, int largestIndex) {}

    private static final int TABLE_BYTES = 64;

    /** A slot and its share of a boxed number. */
    private static final int SLOT_BYTES = 12;

    private static final int NODE_BYTES = 32;

    /** Lua hashes only a sample of a string of this length or more, which makes similar keys collide. */
    private static final int LONG_STRING = 32;

    /** A lookup among more nodes than this is likely to miss the processor's cache. */
    private static final int CACHED_NODES = 8_192;

    private static final int CACHE_MISS_WORK = 8;

    private static final int END = -1;
    private static final int[] NO_LINKS = {};

    /** Null once the table is read-only. Such a table may be shared between threads. */
    private @Nullable Meter meter;

    private Object metatable = NIL;
    private Object[] array = NONE;

    /** The nodes, whose number is 0 or a power of two. A removed entry keeps its key, so that traversal can continue. */
    private Object[] keys = NONE;

    private Object[] values = NONE;

    /** The next node in each node's collision chain. */
    private int[] links = NO_LINKS;

    /** No node at or above this index is free. */
    private int freeLimit;

    Table(Meter meter) {
        this(meter, 0, 0);
    }

    Table(Meter meter, int arraySize, int entries) {
        super(meter, TABLE_BYTES);
        this.meter = meter;
        growArray(arraySize);
        allocateNodes(entries);
    }

    static Table of(Meter meter, String key, Object value) {
        Table table = new Table(meter, 0, 1);
        table.put(key, value);
        return table;
    }

    /** A table or nil. */
    Object metatable() {
        return metatable;
    }

    void metatable(Object table) {
        writable();
        metatable = table;
    }

    boolean isReadOnly() {
        return meter == null;
    }

    Table freeze() {
        meter = null;
        return this;
    }

    /** Returns a copy of a read-only table in which the values of existing keys may be replaced. It shares the keys. */
    Table copy(Meter owner) {
        Table copy = new Table(owner);
        copy.metatable = metatable;
        copy.keys = keys;
        copy.links = links;
        copy.values = Arrays.copyOf(values, values.length);
        return copy;
    }

    void define(String name, Builtin.Body body) {
        put(name, new Builtin(writable(), body));
    }

    Object item(long index) {
        return index >= 1 && index <= array.length ? array[(int) index - 1] : get((double) index);
    }

    Object get(Object key) {
        int slot = slot(key);
        if (slot != END) {
            return array[slot];
        }
        int node = find(key);
        return node == END ? NIL : values[node];
    }

    void putItem(long index, Object value) {
        if (index >= 1 && index <= array.length) {
            array[(int) index - 1] = value;
        } else {
            put((double) index, value);
        }
    }

    /** Sets the value of a key that is neither nil nor NaN. */
    void put(Object key, Object value) {
        writable();
        int slot = slot(key);
        if (slot != END) {
            array[slot] = value;
            return;
        }
        int node = find(key);
        if (node == END) {
            node = insert(key);
        }
        if (node == END) {
            rehash(key);
            put(key, value);
        } else {
            values[node] = value;
        }
    }

    /** Returns an index whose value is not nil and is followed by nil, or 0. */
    int length() {
        long present = 0;
        long absent = array.length;
        if (absent == 0 || !isNil(array[array.length - 1])) {
            present = absent++;
            while (keys.length > 0 && !isNil(item(absent))) {
                charge(2);
                present = absent;
                absent *= 2;
                if (absent > Integer.MAX_VALUE) {
                    return firstGap();
                }
            }
        }
        charge((Long.SIZE - Long.numberOfLeadingZeros(absent - present)) / 3);
        while (absent - present > 1) {
            long middle = (present + absent) / 2;
            if (isNil(item(middle))) {
                absent = middle;
            } else {
                present = middle;
            }
        }
        return (int) present;
    }

    private int firstGap() {
        int length = 0;
        while (!isNil(item(length + 1L))) {
            charge(1);
            length++;
        }
        return length;
    }

    /** Returns the position of the first entry at or after a position, or -1. Positions start at 0. */
    int seek(int from) {
        int end = array.length + keys.length;
        int position = from;
        while (position < end && isNil(valueAt(position))) {
            position++;
        }
        charge(1 + (position - from) / 4);
        return position < end ? position : END;
    }

    /** Returns the position of a key, or -1. */
    int position(Object key) {
        int slot = slot(key);
        if (slot != END) {
            return slot;
        }
        int node = find(key);
        return node == END ? END : array.length + node;
    }

    Object keyAt(int position) {
        return position < array.length ? (Object) (position + 1.0) : keys[position - array.length];
    }

    Object valueAt(int position) {
        return position < array.length ? array[position] : values[position - array.length];
    }

    Shape shape() {
        int entries = 0;
        int largest = 0;
        for (int position = seek(0); position >= 0; position = seek(position + 1)) {
            int index = indexAt(position);
            largest = index == 0 || largest < 0 ? -1 : Math.max(largest, index);
            entries++;
        }
        return new Shape(entries, largest);
    }

    /** Makes room in the array for the items of a table constructor. */
    void reserve(int arraySize) {
        if (arraySize > array.length) {
            resize(arraySize, keys.length);
        }
    }

    private int slot(Object key) {
        int index = index(key);
        return index <= array.length ? index - 1 : END;
    }

    /** Returns a key that is a positive integer, or 0. */
    private static int index(Object key) {
        return key instanceof Double number && number >= 1 && number.intValue() == number.doubleValue()
                ? number.intValue()
                : 0;
    }

    private int indexAt(int position) {
        return position < array.length ? position + 1 : index(keyAt(position));
    }

    private int find(Object key) {
        if (keys.length == 0) {
            return END;
        }
        int node = home(key);
        while (node != END && !matches(keys[node], key)) {
            node = links[node];
        }
        return node;
    }

    private boolean matches(Object stored, Object key) {
        if (meter == null) {
            return stored.equals(key);
        }
        meter.charge(1);
        return Values.areEqual(stored, key, meter);
    }

    /** Returns the node at which a key's collision chain starts. */
    private int home(Object key) {
        int mask = keys.length - 1;
        if (keys.length > CACHED_NODES) {
            charge(CACHE_MISS_WORK);
        }
        if (key instanceof String text) {
            return hash(text) & mask;
        }
        if (key instanceof Double number) {
            long bits = Double.doubleToLongBits(number + 0.0);
            return Integer.remainderUnsigned((int) bits + (int) (bits >>> 32), mask | 1);
        }
        return key instanceof Boolean flag ? (flag ? 1 : 0) & mask : Values.address(key) % (mask | 1);
    }

    private int hash(String text) {
        int hash = text.length();
        if (hash >= LONG_STRING) {
            // The hash code is computed once, which the string's allocation has paid for.
            return text.hashCode() ^ (text.hashCode() >>> 16);
        }
        charge(hash / 8);
        for (int index = text.length() - 1; index >= 0; index--) {
            hash ^= (hash << 5) + (hash >>> 2) + text.charAt(index);
        }
        return hash;
    }

    /** Adds a key and returns its node, or -1 if no node is free. */
    private int insert(Object key) {
        if (keys.length == 0) {
            return END;
        }
        int node = home(key);
        if (!isNil(values[node])) {
            do {
                if (freeLimit == 0) {
                    return END;
                }
            } while (!isNil(keys[--freeLimit]));
            int free = freeLimit;
            int previous = home(keys[node]);
            if (previous == node) {
                links[free] = links[node];
                links[node] = free;
                node = free;
            } else {
                // The occupant belongs to another chain, so it moves.
                while (links[previous] != node) {
                    charge(1);
                    previous = links[previous];
                }
                links[previous] = free;
                keys[free] = keys[node];
                values[free] = values[node];
                links[free] = links[node];
                links[node] = END;
            }
        }
        keys[node] = key;
        return node;
    }

    /** Resizes for one more key. The array gets the largest power of two that leaves it more than half full. */
    private void rehash(Object newKey) {
        charge(8 + array.length / 4 + keys.length);
        // The last counter is for the keys that cannot be in an array which is half full.
        int last = bits(array.length + keys.length + 1) + 1;
        int[] indexesByBits = new int[last + 1];
        int entries = 1;
        indexesByBits[Math.min(last, bits(index(newKey)))]++;
        for (int position = 0; position < array.length + keys.length; position++) {
            if (!isNil(valueAt(position))) {
                indexesByBits[Math.min(last, bits(indexAt(position)))]++;
                entries++;
            }
        }
        int arraySize = 0;
        int inArray = 0;
        int indexes = 0;
        for (int bits = 0; (1 << bits) / 2 < entries; bits++) {
            indexes += indexesByBits[bits];
            if (indexes > (1 << bits) / 2) {
                arraySize = 1 << bits;
                inArray = indexes;
            }
        }
        resize(arraySize, entries - inArray);
    }

    /** Returns the binary logarithm, rounded up; 32 for 0. */
    private static int bits(int number) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(number - 1);
    }

    private void resize(int arraySize, int entries) {
        Object[] oldArray = array;
        Object[] oldKeys = keys;
        Object[] oldValues = values;
        growArray(arraySize);
        allocateNodes(entries);
        if (arraySize < oldArray.length) {
            array = Arrays.copyOf(oldArray, arraySize);
            for (int slot = arraySize; slot < oldArray.length; slot++) {
                if (!isNil(oldArray[slot])) {
                    putItem(slot + 1L, oldArray[slot]);
                }
            }
        }
        for (int node = oldKeys.length - 1; node >= 0; node--) {
            if (!isNil(oldValues[node])) {
                put(oldKeys[node], oldValues[node]);
            }
        }
    }

    private void growArray(int size) {
        int oldSize = array.length;
        if (size > oldSize) {
            writable().allocate(Meter.OBJECT_BYTES + (long) size * SLOT_BYTES);
            array = Arrays.copyOf(array, size);
            Arrays.fill(array, oldSize, size, NIL);
        }
    }

    private void allocateNodes(int entries) {
        freeLimit = entries == 0 ? 0 : 1 << bits(entries);
        if (entries == 0) {
            keys = NONE;
            values = NONE;
            links = NO_LINKS;
            return;
        }
        writable().allocate(2 * Meter.OBJECT_BYTES + (long) freeLimit * NODE_BYTES);
        keys = new Object[freeLimit];
        values = new Object[freeLimit];
        links = new int[freeLimit];
        Arrays.fill(keys, NIL);
        Arrays.fill(values, NIL);
        Arrays.fill(links, END);
    }

    private void charge(long work) {
        if (meter != null) {
            meter.charge(work);
        }
    }

    /** Returns the meter of a table that may be changed. */
    private Meter writable() {
        if (meter == null) {
            throw new LuaError(Operators.READ_ONLY);
        }
        return meter;
    }
}
