package io.quorate.storage.store.cache;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.function.IntPredicate;

/** A multimap from hashes to addresses outside the heap, with open addressing and linear probing. Not thread-safe. */
final class HashIndex {
    static final int NONE = -1;

    private static final int INITIAL_SLOTS = 64;

    /** Each slot has a hash above its address plus one; 0 marks a free slot. */
    private MemorySegment slots = Arena.ofAuto().allocate(JAVA_LONG, INITIAL_SLOTS);

    private int mask = INITIAL_SLOTS - 1;
    private int size;

    long bytes() {
        return slots.byteSize();
    }

    /** Whether the next addition doubles the size. */
    boolean isFull() {
        return size > mask / 2;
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
        MemorySegment before = slots;
        int count = mask + 1;
        slots = Arena.ofAuto().allocate(JAVA_LONG, 2L * count);
        mask = 2 * count - 1;
        for (int slot = 0; slot < count; slot++) {
            long word = before.getAtIndex(JAVA_LONG, slot);
            if (word != 0) {
                set(slotOf(hash(word), 0), word);
            }
        }
    }

    private int slotOf(int hash, long word) {
        int slot = hash & mask;
        while (at(slot) != word) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private long at(int slot) {
        return slots.getAtIndex(JAVA_LONG, slot);
    }

    private void set(int slot, long word) {
        slots.setAtIndex(JAVA_LONG, slot, word);
    }

    private static long word(int hash, int address) {
        return (long) hash << Integer.SIZE | (address + 1);
    }

    private static int hash(long word) {
        return (int) (word >>> Integer.SIZE);
    }
}
