package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.core.key.KeySort;
import io.quorate.core.replica.rules.Invariants;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A map from keys to encoded states, stored in a few large arrays so that the garbage collector has no per-key objects
 * to trace.
 *
 * <p>It is a hash table with open addressing and linear probing. Each key and state is appended to a chunk. A new state
 * overwrites the old one if it fits. Otherwise it is appended with room to grow, and the old space is wasted. Nothing is
 * ever removed. Thread-safe only after the last put.
 */
final class ArenaHashTable {
    private static final int INITIAL_SLOTS = 16;
    private static final int INITIAL_CHUNK_BYTES = 1 << 10;
    private static final int MAX_CHUNK_BYTES = 1 << 16;

    /** A key and state that take more than this get a chunk of their own. */
    private static final int LARGE_BYTES = MAX_CHUNK_BYTES / 4;

    /** Each key is preceded by its length, the length of its state, and the room for that state. */
    private static final int HEADER_BYTES = 3 * Integer.BYTES;

    private static final int LENGTH_OFFSET = Integer.BYTES;
    private static final int ROOM_OFFSET = 2 * Integer.BYTES;

    /** A state that has outgrown its room gets this fraction of its length in addition. */
    private static final int SPARE_DIVISOR = 4;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    /**
     * An address has the position within a chunk in its low 16 bits and the chunk index in the next 24. The last index
     * is unused, because a slot holds the address plus one.
     */
    private static final int POSITION_BITS = 16;

    private static final int ADDRESS_BITS = 40;
    private static final int HASH_BITS = Long.SIZE - ADDRESS_BITS;
    private static final int MAX_CHUNKS = (1 << (ADDRESS_BITS - POSITION_BITS)) - 1;
    private static final long ADDRESS_MASK = (1L << ADDRESS_BITS) - 1;

    private final long seed;
    private final ChunkPool pool;
    private byte[][] chunks = new byte[1][];
    private int chunkCount;
    /** The index, capacity and used length of the chunk being filled. */
    private int current;

    private int capacity;
    private int end;

    /** Each slot has the upper bits of a key's hash above its address plus one; 0 marks a free slot. */
    private long[] slots = {};

    private int size;

    /** The result of {@link #sorted}, which consecutive pages of a scan reuse. */
    private volatile long @Nullable [] sorted;

    /** @param seed for the hashes */
    ArenaHashTable(long seed, ChunkPool pool) {
        this.pool = pool;
        this.seed = seed;
    }

    int size() {
        return size;
    }

    /** Stores a copy of the state under the key; returns the bytes that this has added to the table. */
    int put(Bytes key, Bytes state) {
        if (2 * size >= slots.length) {
            grow();
        }
        long hash = key.hash(seed);
        int slot = find(key, hash);
        boolean isNew = slots[slot] == 0;
        int added = 0;
        if (isNew || (int) INT.get(chunkOf(slots[slot]), position(slots[slot]) + ROOM_OFFSET) < state.length()) {
            int needed = HEADER_BYTES + key.length() + state.length() + (isNew ? 0 : state.length() / SPARE_DIVISOR);
            added = needed > LARGE_BYTES ? ChunkPool.sizeClass(needed) : needed;
            int room = added - HEADER_BYTES - key.length();
            size += isNew ? 1 : 0;
            if (sorted != null) {
                sorted = null;
            }
            slots[slot] = (hash & ~ADDRESS_MASK) | (allocate(added) + 1);
            byte[] chunk = chunkOf(slots[slot]);
            int position = position(slots[slot]);
            INT.set(chunk, position, key.length());
            INT.set(chunk, position + ROOM_OFFSET, room);
            key.copyTo(chunk, position + HEADER_BYTES);
        }
        byte[] chunk = chunkOf(slots[slot]);
        int position = position(slots[slot]);
        INT.set(chunk, position + LENGTH_OFFSET, state.length());
        state.copyTo(chunk, position + HEADER_BYTES + key.length());
        return added;
    }

    /** The key's state, which a later {@link #put} may overwrite; null if it has none. */
    @Nullable Bytes get(Bytes key) {
        if (size == 0) {
            return null;
        }
        long found = slots[find(key, key.hash(seed))];
        return found == 0 ? null : state(found);
    }

    /** Visits every key in no particular order. */
    void forEach(BiConsumer<Bytes, Bytes> action) {
        for (long word : slots) {
            if (word != 0) {
                action.accept(key(word), state(word));
            }
        }
    }

    /** Returns a handle for each key, in the order of the keys. They are valid until the next {@link #put}. */
    long[] sorted() {
        long[] handles = sorted;
        if (handles == null) {
            handles = new long[size];
            int count = 0;
            for (long word : slots) {
                if (word != 0) {
                    handles[count++] = word & ADDRESS_MASK;
                }
            }
            // In the order of their addresses, the passes over a common prefix read memory sequentially.
            Arrays.sort(handles);
            KeySort.sort(handles, size, this::keyView);
        }
        return handles;
    }

    /** Visits the keys from {@code from} on in ascending order, while the visitor returns true. */
    void forEachFrom(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
        long[] handles = sorted();
        sorted = handles;
        int low = 0;
        for (int high = handles.length; low < high; ) {
            int middle = (low + high) >>> 1;
            if (keyView(handles[middle]).compareTo(from) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        while (low < handles.length && visitor.test(key(handles[low]), state(handles[low]))) {
            low++;
        }
    }

    private Bytes keyView(long handle) {
        return Bytes.wrap(chunkOf(handle), position(handle) + HEADER_BYTES, keyBytes(handle));
    }

    /** Returns the arrays to the pool. The table must not be used afterwards. */
    void release() {
        for (int index = 0; index < chunkCount; index++) {
            pool.release(chunks[index]);
        }
        pool.release(slots);
        chunks = new byte[0][];
        slots = new long[0];
    }

    Bytes keyAndState(long handle) {
        int stateBytes = (int) INT.get(chunkOf(handle), position(handle) + LENGTH_OFFSET);
        return Bytes.wrap(chunkOf(handle), position(handle) + HEADER_BYTES, keyBytes(handle) + stateBytes);
    }

    int keyBytes(long word) {
        return (int) INT.get(chunkOf(word), position(word));
    }

    Bytes key(long handle) {
        return Bytes.copyOf(chunkOf(handle), position(handle) + HEADER_BYTES, keyBytes(handle));
    }

    /** The slot that has the key, or the free one where it belongs. */
    private int find(Bytes key, long hash) {
        int slot = homeSlot(hash);
        while (slots[slot] != 0 && !matches(slots[slot], key, hash)) {
            slot = next(slot);
        }
        return slot;
    }

    private boolean matches(long word, Bytes key, long hash) {
        if (((word ^ hash) & ~ADDRESS_MASK) != 0) {
            return false;
        }
        byte[] chunk = chunkOf(word);
        int position = position(word);
        return key.equalTo(chunk, position + HEADER_BYTES, (int) INT.get(chunk, position));
    }

    private byte[] chunkOf(long word) {
        return chunks[(int) (((word & ADDRESS_MASK) - 1) >>> POSITION_BITS)];
    }

    private static int position(long word) {
        return ((int) word - 1) & (MAX_CHUNK_BYTES - 1);
    }

    private Bytes state(long handle) {
        byte[] chunk = chunkOf(handle);
        int position = position(handle);
        int begin = position + HEADER_BYTES + (int) INT.get(chunk, position);
        return Bytes.wrap(chunk, begin, (int) INT.get(chunk, position + LENGTH_OFFSET));
    }

    /** Returns the address of that many unused bytes. */
    private long allocate(int bytes) {
        if (bytes > LARGE_BYTES) {
            return (long) add(bytes) << POSITION_BITS;
        }
        if (capacity - end < bytes) {
            capacity = Math.clamp(2L * capacity, INITIAL_CHUNK_BYTES, MAX_CHUNK_BYTES);
            capacity = Math.max(capacity, ChunkPool.rounded(bytes));
            current = add(capacity);
            end = 0;
        }
        end += bytes;
        return (long) current << POSITION_BITS | (end - bytes);
    }

    /** Returns the index of the new chunk. */
    private int add(int bytes) {
        Invariants.check(chunkCount < MAX_CHUNKS, "a memtable has too many chunks");
        if (chunkCount == chunks.length) {
            chunks = Arrays.copyOf(chunks, 2 * chunkCount);
        }
        chunks[chunkCount] = pool.chunk(bytes);
        return chunkCount++;
    }

    private void grow() {
        long[] before = slots;
        slots = pool.slots(Math.max(INITIAL_SLOTS, 2 * before.length));
        for (long word : before) {
            if (word != 0) {
                int slot = homeSlot(word);
                while (slots[slot] != 0) {
                    slot = next(slot);
                }
                slots[slot] = word;
            }
        }
        pool.release(before);
    }

    /** Returns the first slot to probe: the upper hash bits, which the slot also stores, scaled to the table size. */
    private int homeSlot(long hash) {
        return (int) (((hash >>> ADDRESS_BITS) * slots.length) >>> HASH_BITS);
    }

    private int next(int slot) {
        return slot + 1 == slots.length ? 0 : slot + 1;
    }
}
