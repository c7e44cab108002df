package io.quorate.storage.store.cache;

import static java.lang.foreign.ValueLayout.JAVA_BOOLEAN;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import io.quorate.api.Bytes;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A bounded map of byte strings outside the heap. It may drop any entry. Thread-safe.
 *
 * <p>Entries are appended to a chunk, and overwritten in place if they fit. When that chunk is full, the emptiest one is
 * compacted and takes its place. Only if none has enough garbage does the shard grow, and at its limit it evicts with the
 * CLOCK algorithm. Before it grows, it also drops unreachable entries, and empty values beyond their share.
 */
final class CacheShard {
    private static final int CHUNK_BYTES = 64 << 10;

    /** Also the garbage that is worth a compaction, so any entry fits afterwards. */
    static final int MAX_ENTRY_BYTES = CHUNK_BYTES / 4;

    /** An address counts in these units. */
    private static final int ALIGNMENT = 16;

    /** Bounds the search for the emptiest chunk, and a shard to 512 MiB. */
    static final int MAX_CHUNKS = 8_192;

    static final long MAX_BYTES = (long) MAX_CHUNKS * CHUNK_BYTES;

    /** How many chunks the hand passes for one entry. */
    private static final int MAX_SWEEPS = 4;

    /** Empty values stand for absent keys, of which there is no end. They may take the limit divided by this. */
    private static final int EMPTY_DIVISOR = 64;

    /** How many chunks are searched for such entries, and how many for unreachable ones, before one is added. */
    private static final int MAX_PURGES = 16;

    // The offsets of an entry's fields. Its value follows its key.
    private static final int HASH = 0;
    private static final int ROOM = 4;
    private static final int KEY_LENGTH = 6;
    private static final int VALUE_LENGTH = 8;
    private static final int IS_LIVE = 10;
    private static final int IS_REFERENCED = 11;
    private static final int KEY = 12;

    private static final class Chunk {
        private final int number;
        private final MemorySegment memory = Arena.ofAuto().allocate(CHUNK_BYTES, ALIGNMENT);
        private final ByteBuffer buffer = memory.asByteBuffer();
        private int end;
        private int liveBytes;
        private int emptyBytes;

        /** The number of discards that were applied to it. */
        private long discards;

        Chunk(int number) {
            this.number = number;
        }

        int address(int position) {
            return number * (CHUNK_BYTES / ALIGNMENT) + position / ALIGNMENT;
        }

        int field(int position, int offset) {
            return memory.get(JAVA_SHORT, position + offset);
        }

        /** Returns whether the entry has been read since the previous call. */
        boolean takeReference(int position) {
            boolean isReferenced = memory.get(JAVA_BOOLEAN, position + IS_REFERENCED);
            memory.set(JAVA_BOOLEAN, position + IS_REFERENCED, false);
            return isReferenced;
        }

        ByteBuffer key(int position) {
            return buffer.slice(position + KEY, field(position, KEY_LENGTH));
        }

        byte[] value(int position) {
            byte[] value = new byte[field(position, VALUE_LENGTH)];
            MemorySegment.copy(
                    memory, JAVA_BYTE, (long) position + KEY + field(position, KEY_LENGTH), value, 0, value.length);
            return value;
        }

        /** A loop, because a comparison of segments would allocate one for the key. */
        boolean hasKey(int position, byte[] key) {
            if (field(position, KEY_LENGTH) != key.length) {
                return false;
            }
            int same = 0;
            while (same < key.length && buffer.get(position + KEY + same) == key[same]) {
                same++;
            }
            return same == key.length;
        }
    }

    private final long limitBytes;
    private final List<Chunk> chunks = new ArrayList<>();
    private final HashIndex index = new HashIndex();
    private @Nullable Chunk current;
    private int hand;
    private int purgeHand;
    private int emptyHand;
    private long emptyBytes;
    private long discards;
    private @Nullable Predicate<ByteBuffer> isReachable;

    CacheShard(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    synchronized long bytes() {
        return (long) chunks.size() * CHUNK_BYTES + index.bytes();
    }

    /** The part of {@link #bytes} that cannot be reused, including entries that have not been found unreachable yet. */
    synchronized long liveBytes() {
        return chunks.stream().mapToLong(chunk -> chunk.liveBytes).sum() + index.bytes();
    }

    static boolean fits(int keyBytes, int valueBytes) {
        return (long) KEY + keyBytes + valueBytes <= MAX_ENTRY_BYTES;
    }

    /** Returns a copy of the key's value, or null. */
    synchronized byte @Nullable [] get(int hash, byte[] key) {
        int address = find(hash, key);
        if (address == HashIndex.NONE) {
            return null;
        }
        Chunk chunk = chunk(address);
        int position = position(address);
        chunk.memory.set(JAVA_BOOLEAN, position + IS_REFERENCED, true);
        return chunk.value(position);
    }

    /** Replaces the key's value, or removes it if there is no room. */
    synchronized void put(int hash, byte[] key, Bytes value) {
        long needed = (long) KEY + key.length + value.length();
        int address = find(hash, key);
        if (address != HashIndex.NONE) {
            int room = chunk(address).field(position(address), ROOM);
            if (needed <= room && room <= 2 * needed + ALIGNMENT) {
                countEmpty(chunk(address), position(address), -1);
                write(chunk(address), position(address), key, value);
                return;
            }
            remove(chunk(address), position(address));
        }
        if (fits(key.length, value.length())) {
            add(hash, key, value, Math.ceilDiv((int) needed, ALIGNMENT) * ALIGNMENT);
        }
    }

    synchronized void remove(int hash, byte[] key) {
        int address = find(hash, key);
        if (address != HashIndex.NONE) {
            remove(chunk(address), position(address));
        }
    }

    /** Frees in time the entries whose keys fail this test. */
    synchronized void retain(Predicate<ByteBuffer> keys) {
        isReachable = keys;
        discards++;
    }

    /** Takes a step toward freeing the chunks that are not needed; returns false if it is done. */
    synchronized boolean shrink() {
        if (purgeUnreachable()) {
            return true;
        }
        if (chunks.size() < 2 || 2 * (liveBytes() - index.bytes()) > (chunks.size() - 1L) * CHUNK_BYTES) {
            return false;
        }
        Chunk last = chunks.getLast();
        List<Runnable> moves = new ArrayList<>();
        for (int position = 0; position < last.end; position += last.field(position, ROOM)) {
            if (last.memory.get(JAVA_BOOLEAN, position + IS_LIVE)) {
                int hash = last.memory.get(JAVA_INT, position + HASH);
                byte[] key = new byte[last.field(position, KEY_LENGTH)];
                last.key(position).get(key);
                Bytes value = Bytes.wrap(last.value(position));
                moves.add(() -> put(hash, key, value));
                remove(last, position);
            }
        }
        chunks.removeLast();
        current = null;
        hand %= chunks.size();
        moves.forEach(Runnable::run);
        return true;
    }

    private void add(int hash, byte[] key, Bytes value, int room) {
        Chunk chunk = isIndexAtLimit() ? evict(room) : chunkFor(room);
        if (chunk == null || isIndexAtLimit()) {
            return;
        }
        current = chunk;
        int position = chunk.end;
        chunk.end += room;
        chunk.liveBytes += room;
        chunk.memory.set(JAVA_INT, position + HASH, hash);
        chunk.memory.set(JAVA_SHORT, position + ROOM, (short) room);
        chunk.memory.set(JAVA_SHORT, position + KEY_LENGTH, (short) key.length);
        chunk.memory.set(JAVA_BOOLEAN, position + IS_LIVE, true);
        chunk.memory.set(JAVA_BOOLEAN, position + IS_REFERENCED, false);
        MemorySegment.copy(key, 0, chunk.memory, JAVA_BYTE, position + KEY, key.length);
        write(chunk, position, key, value);
        index.add(hash, chunk.address(position));
    }

    private void write(Chunk chunk, int position, byte[] key, Bytes value) {
        chunk.memory.set(JAVA_SHORT, position + VALUE_LENGTH, (short) value.length());
        countEmpty(chunk, position, 1);
        value.putTo(chunk.buffer.position(position + KEY + key.length));
    }

    private void countEmpty(Chunk chunk, int position, int sign) {
        int bytes = chunk.field(position, VALUE_LENGTH) == 0 ? sign * chunk.field(position, ROOM) : 0;
        chunk.emptyBytes += bytes;
        emptyBytes += bytes;
    }

    private void remove(Chunk chunk, int position) {
        countEmpty(chunk, position, -1);
        index.remove(chunk.memory.get(JAVA_INT, position + HASH), chunk.address(position));
        chunk.memory.set(JAVA_BOOLEAN, position + IS_LIVE, false);
        chunk.liveBytes -= chunk.field(position, ROOM);
    }

    private boolean isIndexAtLimit() {
        return index.isFull() && bytes() + index.bytes() > limitBytes;
    }

    private @Nullable Chunk chunkFor(int room) {
        if (current != null && current.end + room <= CHUNK_BYTES) {
            return current;
        }
        purgeUnreachable();
        purgeEmpty();
        Chunk emptiest = null;
        for (Chunk chunk : chunks) {
            emptiest = emptiest == null || chunk.liveBytes < emptiest.liveBytes ? chunk : emptiest;
        }
        if (emptiest != null && emptiest.liveBytes <= CHUNK_BYTES - MAX_ENTRY_BYTES) {
            compact(emptiest, false);
            return emptiest;
        }
        if (bytes() + CHUNK_BYTES <= limitBytes && chunks.size() < MAX_CHUNKS) {
            chunks.add(new Chunk(chunks.size()));
            return chunks.getLast();
        }
        return evict(room);
    }

    /** Returns whether it has searched any chunk. */
    private boolean purgeUnreachable() {
        int purged = 0;
        for (int step = 0; step < chunks.size() && purged < MAX_PURGES; step++) {
            purgeHand = (purgeHand + 1) % chunks.size();
            if (chunks.get(purgeHand).discards != discards) {
                purge(chunks.get(purgeHand), false);
                purged++;
            }
        }
        return purged > 0;
    }

    /**
     * Stale empty values collect in chunks of their own, whereas those of keys in use lie among other values. So only the
     * first chunk is taken in turn, and the others are those with the most.
     */
    private void purgeEmpty() {
        for (int purged = 0; purged < MAX_PURGES && emptyBytes > limitBytes / EMPTY_DIVISOR; purged++) {
            if (purged == 0) {
                emptyHand = (emptyHand + 1) % chunks.size();
                purge(chunks.get(emptyHand), true);
            } else {
                purge(Collections.max(chunks, Comparator.comparingInt(chunk -> chunk.emptyBytes)), true);
            }
        }
    }

    private void purge(Chunk chunk, boolean dropsEmpty) {
        chunk.discards = discards;
        for (int position = 0; position < chunk.end; position += chunk.field(position, ROOM)) {
            if (chunk.memory.get(JAVA_BOOLEAN, position + IS_LIVE)
                    && ((dropsEmpty && chunk.field(position, VALUE_LENGTH) == 0 && !chunk.takeReference(position))
                            || (isReachable != null && !isReachable.test(chunk.key(position))))) {
                remove(chunk, position);
            }
        }
    }

    /** Moves the hand to a chunk that has room after the eviction, if one is near. */
    private @Nullable Chunk evict(int room) {
        for (int sweep = 0; sweep < Math.min(MAX_SWEEPS, chunks.size()); sweep++) {
            Chunk chunk = chunks.get(hand);
            hand = (hand + 1) % chunks.size();
            compact(chunk, true);
            if (chunk.end + room <= CHUNK_BYTES) {
                return chunk;
            }
        }
        return null;
    }

    /** @param evicts whether to drop the entries that have not been read since the last such pass */
    private void compact(Chunk chunk, boolean evicts) {
        MemorySegment memory = chunk.memory;
        int end = 0;
        for (int position = 0, room; position < chunk.end; position += room) {
            room = chunk.field(position, ROOM);
            if (!memory.get(JAVA_BOOLEAN, position + IS_LIVE)) {
                continue;
            }
            if (evicts && !chunk.takeReference(position)) {
                remove(chunk, position);
                continue;
            }
            if (end != position) {
                index.move(memory.get(JAVA_INT, position + HASH), chunk.address(position), chunk.address(end));
                MemorySegment.copy(memory, position, memory, end, room);
            }
            end += room;
        }
        chunk.end = end;
    }

    private int find(int hash, byte[] key) {
        return index.find(hash, address -> chunk(address).hasKey(position(address), key));
    }

    private Chunk chunk(int address) {
        return chunks.get(address / (CHUNK_BYTES / ALIGNMENT));
    }

    private static int position(int address) {
        return address % (CHUNK_BYTES / ALIGNMENT) * ALIGNMENT;
    }
}
