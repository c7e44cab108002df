package io.quorate.storage.store.cache;

import java.nio.ByteBuffer;
import java.util.function.IntPredicate;

/** A multimap from hashes to addresses outside the heap, with open addressing and linear probing. Not thread-safe. */
final class HashIndex {
    static final int NONE = -1;

    private static final int INITIAL_SLOTS = 64;

    private NativeRegion region = allocate(INITIAL_SLOTS);

    /** Each slot has a hash above its address plus one; 0 marks a free slot. */
    private ByteBuffer slots = region.buffer;

    private int mask = INITIAL_SLOTS - 1;
    private int size;

    long bytes() {
        return (mask + 1L) * Long.BYTES;
    }

    /** Whether the next addition doubles the size. */
    boolean isFull() {
        return size > mask / 4 * 3;
    }

    /** Returns an address with this hash that matches, or {@link #NONE}. */
    int find(int hash, IntPredicate matches) {
        for (int slot = hash & mask; at(slot) != 0; slot = (slot + 1) & mask) {
            if (hash(at(slot)) == hash && matches.test((int) at(slot) - 1)) {
                return (int) at(slot) - 1;
            }
        }
        return NONE;
    }

    void add(int hash, int address) {
        if (isFull()) {
            grow();
        }
        set(slotOf(hash, 0), word(hash, address));
        size++;
    }

    /** Changes an address that is present. */
    void move(int hash, int from, int to) {
        set(slotOf(hash, word(hash, from)), word(hash, to));
    }

    /** Removes an address that is present, and closes the gap (Knuth, TAOCP 6.4, algorithm R). */
    void remove(int hash, int address) {
        int gap = slotOf(hash, word(hash, address));
        for (int slot = (gap + 1) & mask; at(slot) != 0; slot = (slot + 1) & mask) {
            if (((slot - hash(at(slot))) & mask) >= ((slot - gap) & mask)) {
                set(gap, at(slot));
                gap = slot;
            }
        }
        set(gap, 0);
        size--;
    }

    private void grow() {
        NativeRegion before = region;
        int count = mask + 1;
        region = allocate(2 * count);
        slots = region.buffer;
        mask = 2 * count - 1;
        for (int slot = 0; slot < count; slot++) {
            long word = before.buffer.getLong(slot * Long.BYTES);
            if (word != 0) {
                set(slotOf(hash(word), 0), word);
            }
        }
        before.resize(0);
    }

    /** Removes all addresses, and returns the memory. */
    void clear() {
        region.resize(0);
        region.resize(NativeRegion.STEP_BYTES);
        mask = INITIAL_SLOTS - 1;
        size = 0;
    }

    private static NativeRegion allocate(int slots) {
        NativeRegion region = new NativeRegion(slots * Long.BYTES);
        region.resize(region.buffer.capacity());
        return region;
    }

    private int slotOf(int hash, long word) {
        int slot = hash & mask;
        while (at(slot) != word) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private long at(int slot) {
        return slots.getLong(slot * Long.BYTES);
    }

    private void set(int slot, long word) {
        slots.putLong(slot * Long.BYTES, word);
    }

    private static long word(int hash, int address) {
        return (long) hash << Integer.SIZE | (address + 1);
    }

    private static int hash(long word) {
        return (int) (word >>> Integer.SIZE);
    }
}
