package io.quorate.storage.store.cache;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A bounded map of byte strings outside the heap. It may drop any entry. Thread-safe.
 *
 * <p>Entries are appended to a chunk, and overwritten in place if they fit. When that chunk is full, one with enough
 * garbage is compacted and takes its place. Only if there is none does the shard grow, and at its limit it evicts with the
 * CLOCK algorithm. Before it grows, it also drops unreachable entries, and empty values beyond their share.
 *
 * <p>A large value is divided among several entries, which have the same key and different hashes. They are written
 * together, and the value is missing if any of them has been evicted.
 */
final class CacheShard {
    private static final int CHUNK_BYTES = NativeRegion.STEP_BYTES;

    /** Also the garbage that is worth a compaction, so any entry fits afterwards. */
    private static final int MAX_ENTRY_BYTES = CHUNK_BYTES / 4;

    private static final int MAX_KEY_BYTES = MAX_ENTRY_BYTES / 2;

    /** A value may take the limit divided by this. */
    private static final int VALUE_DIVISOR = 4;

    /** The distance between the hashes of a value's entries. It is odd, so they all differ. */
    private static final int PART_STEP = 0x9E3779B9;

    private static final int ALIGNMENT = 8;

    /** Bounds the time for which the growth of the index holds up readers. */
    static final int MAX_CHUNKS = 8_192;

    static final long MAX_BYTES = (long) MAX_CHUNKS * CHUNK_BYTES;

    /** How many chunks the hand passes for one entry. */
    private static final int MAX_SWEEPS = 4;

    /** How many chunks are searched for empty values, and how many for unreachable entries, before one is added. */
    private static final int MAX_PURGES = 16;

    /** Dropping more than this fraction (1/n) of the entries one by one would take too long. */
    private static final int CLEARING_DIVISOR = 2;

    // The offsets of an entry's fields. Its part of the value follows its key.
    private static final int HASH = 0;
    private static final int VALUE_LENGTH = 4;
    private static final int ROOM = 8;
    private static final int KEY_LENGTH = 10;
    private static final int STATE = 12;
    private static final int KEY = 13;

    private static final byte REMOVED = 0;
    private static final byte LIVE = 1;
    private static final byte REFERENCED = 2;

    private static final class Chunk {
        private final int number;
        private final int start;
        private int end;
        private int liveBytes;
        private int emptyBytes;

        Chunk(int number) {
            this.number = number;
            start = number * CHUNK_BYTES;
            end = start;
        }

        boolean hasRoom(int bytes) {
            return end + bytes <= start + CHUNK_BYTES;
        }
    }

    private final long maxEmptyBytes;
    private final Runnable onGrowth;
    private final NativeRegion region;
    private final ByteBuffer memory;
    private final List<Chunk> chunks = new ArrayList<>();
    private final HashIndex index = new HashIndex();

    /** The chunks that may be worth a compaction. */
    private final BitSet sparse = new BitSet();

    /** The chunks that may have unreachable entries. */
    private final BitSet unpurged = new BitSet();

    private volatile long limitBytes;
    private @Nullable Chunk current;
    private int hand;
    private int purgeHand;
    private int emptyHand;
    private long liveBytes;
    private long emptyBytes;
    private Predicate<ByteBuffer> isReachable = _ -> true;

    /**
     * @param maxBytes the limit, which {@link #resize} may lower; at most {@link #MAX_BYTES}
     * @param maxEmptyBytes the share of empty values
     */
    CacheShard(long maxBytes, long maxEmptyBytes, Runnable onGrowth) {
        this.limitBytes = maxBytes;
        this.maxEmptyBytes = maxEmptyBytes;
        this.onGrowth = onGrowth;
        this.region = new NativeRegion(Math.toIntExact(maxBytes));
        this.memory = region.buffer;
    }

    synchronized long bytes() {
        return (long) chunks.size() * CHUNK_BYTES + index.bytes();
    }

    /** The part of {@link #bytes} that cannot be reused, including entries that have not been found unreachable yet. */
    synchronized long liveBytes() {
        return liveBytes + index.bytes();
    }

    boolean fits(int keyBytes, int valueBytes) {
        return keyBytes <= MAX_KEY_BYTES && valueBytes <= limitBytes / VALUE_DIVISOR;
    }

    /** Returns a copy of the key's value, or null. */
    synchronized byte @Nullable [] get(int hash, byte[] key) {
        int at = find(hash, key);
        if (at == HashIndex.NONE) {
            return null;
        }
        byte[] value = new byte[memory.getInt(at + VALUE_LENGTH)];
        for (int part = 1, copied = 0; at != HashIndex.NONE; at = find(hash + part++ * PART_STEP, key)) {
            int length = Math.min(value.length - copied, partBytes(key));
            memory.put(at + STATE, REFERENCED).get(at + KEY + key.length, value, copied, length);
            copied += length;
            if (copied == value.length) {
                return value;
            }
        }
        return null;
    }

    /** Replaces the key's value, or removes it if there is no room. */
    synchronized void put(int hash, byte[] key, Bytes value) {
        int parts = fits(key.length, value.length()) ? parts(key, value.length()) : 0;
        removeFrom(parts, hash, key);
        for (int part = 0; part < parts; part++) {
            int from = part * partBytes(key);
            Bytes content = value.view(from, Math.min(value.length(), from + partBytes(key)));
            int at = place(hash + part * PART_STEP, key, KEY + key.length + content.length());
            if (at != HashIndex.NONE) {
                content.putTo(memory.putInt(at + VALUE_LENGTH, value.length()).position(at + KEY + key.length));
                countEmpty(at, 1);
            }
        }
    }

    synchronized void remove(int hash, byte[] key) {
        removeFrom(0, hash, key);
    }

    private void removeFrom(int firstPart, int hash, byte[] key) {
        int head = find(hash, key);
        int parts = head == HashIndex.NONE ? 0 : parts(key, memory.getInt(head + VALUE_LENGTH));
        for (int part = firstPart; part < parts; part++) {
            int at = find(hash + part * PART_STEP, key);
            if (at != HashIndex.NONE) {
                remove(at);
            }
        }
    }

    private static int partBytes(byte[] key) {
        return MAX_ENTRY_BYTES - KEY - key.length;
    }

    private static int parts(byte[] key, int valueBytes) {
        return Math.max(1, Math.ceilDiv(valueBytes, partBytes(key)));
    }

    /** Frees in time the entries whose keys fail this test. */
    synchronized void retain(Predicate<ByteBuffer> keys) {
        isReachable = keys;
        unpurged.set(0, chunks.size());
    }

    /** Changes the limit, and returns the memory beyond it. Readers wait for one chunk at a time. */
    void resize(long bytes) {
        limitBytes = bytes;
        while (dropExcess()) {
            Thread.onSpinWait();
        }
    }

    private synchronized boolean dropExcess() {
        if (bytes() <= limitBytes || chunks.isEmpty()) {
            return false;
        }
        if (limitBytes < bytes() / CLEARING_DIVISOR || chunks.size() == 1) {
            index.clear();
            liveBytes = 0;
            emptyBytes = 0;
            truncate(0);
        } else {
            dropLastChunk();
        }
        return true;
    }

    /** Takes a step toward freeing the chunks that are not needed; returns false if it is done. */
    synchronized boolean shrink() {
        if (purgeUnreachable()) {
            return true;
        }
        if (chunks.size() < 2 || 2 * liveBytes > (chunks.size() - 1L) * CHUNK_BYTES) {
            return false;
        }
        Chunk last = chunks.getLast();
        compact(last, false);
        ByteBuffer moved = ByteBuffer.allocate(last.liveBytes).order(memory.order());
        moved.put(0, memory, last.start, last.liveBytes);
        dropLastChunk();
        for (int from = 0; from < moved.limit(); from += moved.getShort(from + ROOM)) {
            int at = add(moved.getInt(from + HASH), moved.getShort(from + ROOM));
            if (at != HashIndex.NONE) {
                memory.put(at, moved, from, moved.getShort(from + ROOM));
                countEmpty(at, 1);
            }
        }
        return true;
    }

    private void dropLastChunk() {
        Chunk last = chunks.getLast();
        for (int at = last.start; at < last.end; at += room(at)) {
            if (memory.get(at + STATE) != REMOVED) {
                remove(at);
            }
        }
        truncate(last.number);
    }

    private void truncate(int count) {
        sparse.clear(count, chunks.size());
        unpurged.clear(count, chunks.size());
        chunks.subList(count, chunks.size()).clear();
        current = current != null && current.number < count ? current : null;
        region.resize(count * CHUNK_BYTES);
    }

    /** Returns the key's entry if it has a suitable size, or else a new one, if there is room. Its value is unset. */
    private int place(int hash, byte[] key, int needed) {
        int at = find(hash, key);
        if (at != HashIndex.NONE && needed <= room(at) && room(at) <= 2 * needed + ALIGNMENT) {
            countEmpty(at, -1);
            return at;
        } else if (at != HashIndex.NONE) {
            remove(at);
        }
        at = add(hash, Math.ceilDiv(needed, ALIGNMENT) * ALIGNMENT);
        if (at != HashIndex.NONE) {
            memory.putShort(at + KEY_LENGTH, (short) key.length).put(at + KEY, key);
        }
        return at;
    }

    private int add(int hash, int room) {
        Chunk chunk = isIndexAtLimit() ? evict(room) : chunkFor(room);
        if (chunk == null || isIndexAtLimit()) {
            return HashIndex.NONE;
        }
        current = chunk;
        int at = chunk.end;
        chunk.end += room;
        chunk.liveBytes += room;
        liveBytes += room;
        memory.putInt(at + HASH, hash).putShort(at + ROOM, (short) room).put(at + STATE, LIVE);
        index.add(hash, at);
        return at;
    }

    private void countEmpty(int at, int sign) {
        if (isEmpty(at)) {
            chunks.get(at / CHUNK_BYTES).emptyBytes += sign * room(at);
            emptyBytes += (long) sign * room(at);
        }
    }

    private void remove(int at) {
        Chunk chunk = chunks.get(at / CHUNK_BYTES);
        countEmpty(at, -1);
        index.remove(memory.getInt(at + HASH), at);
        memory.put(at + STATE, REMOVED);
        chunk.liveBytes -= room(at);
        liveBytes -= room(at);
        sparse.set(chunk.number, isSparse(chunk));
    }

    private static boolean isSparse(Chunk chunk) {
        return chunk.liveBytes <= CHUNK_BYTES - MAX_ENTRY_BYTES;
    }

    private boolean isIndexAtLimit() {
        return index.isFull() && bytes() + index.bytes() > limitBytes;
    }

    private @Nullable Chunk chunkFor(int room) {
        if (current != null && current.hasRoom(room)) {
            return current;
        }
        purgeUnreachable();
        purgeEmpty();
        for (int number = sparse.nextSetBit(0); number >= 0; number = sparse.nextSetBit(number)) {
            sparse.clear(number);
            if (isSparse(chunks.get(number))) {
                compact(chunks.get(number), false);
                return chunks.get(number);
            }
        }
        if (bytes() + CHUNK_BYTES <= limitBytes) {
            region.resize((chunks.size() + 1) * CHUNK_BYTES);
            chunks.add(new Chunk(chunks.size()));
            onGrowth.run();
            return chunks.getLast();
        }
        return evict(room);
    }

    /** Returns whether it has searched any chunk. */
    private boolean purgeUnreachable() {
        int purged = 0;
        for (; purged < MAX_PURGES && !unpurged.isEmpty(); purged++) {
            int next = unpurged.nextSetBit(purgeHand + 1);
            purgeHand = next < 0 ? unpurged.nextSetBit(0) : next;
            purge(chunks.get(purgeHand), false);
        }
        return purged > 0;
    }

    /**
     * Stale empty values collect in chunks of their own, whereas those of keys in use lie among other values. So only the
     * first chunk is taken in turn, and the others are those with the most.
     */
    private void purgeEmpty() {
        for (int purged = 0; purged < MAX_PURGES && emptyBytes > maxEmptyBytes; purged++) {
            if (purged == 0) {
                emptyHand = (emptyHand + 1) % chunks.size();
                purge(chunks.get(emptyHand), true);
            } else {
                purge(Collections.max(chunks, Comparator.comparingInt(chunk -> chunk.emptyBytes)), true);
            }
        }
    }

    private void purge(Chunk chunk, boolean dropsEmpty) {
        unpurged.clear(chunk.number);
        for (int at = chunk.start; at < chunk.end; at += room(at)) {
            if (memory.get(at + STATE) != REMOVED
                    && ((dropsEmpty && isEmpty(at) && !takeReference(at))
                            || !isReachable.test(memory.slice(at + KEY, memory.getShort(at + KEY_LENGTH))))) {
                remove(at);
            }
        }
    }

    /** Moves the hand to a chunk that has room after the eviction, if one is near. */
    private @Nullable Chunk evict(int room) {
        for (int sweep = 0; sweep < Math.min(MAX_SWEEPS, chunks.size()); sweep++) {
            Chunk chunk = chunks.get(hand % chunks.size());
            hand = chunk.number + 1;
            compact(chunk, true);
            if (chunk.hasRoom(room)) {
                return chunk;
            }
        }
        return null;
    }

    /** @param evicts whether to drop the entries that have not been read since the last such pass */
    private void compact(Chunk chunk, boolean evicts) {
        int end = chunk.start;
        for (int at = chunk.start, room; at < chunk.end; at += room) {
            room = room(at);
            if (memory.get(at + STATE) == REMOVED) {
                continue;
            }
            if (evicts && !takeReference(at)) {
                remove(at);
                continue;
            }
            if (end != at) {
                index.move(memory.getInt(at + HASH), at, end);
                region.move(at, end, room);
            }
            end += room;
        }
        chunk.end = end;
    }

    /** Returns whether the entry has been read since the previous call. */
    private boolean takeReference(int at) {
        boolean isReferenced = memory.get(at + STATE) == REFERENCED;
        memory.put(at + STATE, LIVE);
        return isReferenced;
    }

    private int room(int at) {
        return memory.getShort(at + ROOM);
    }

    private boolean isEmpty(int at) {
        return memory.getInt(at + VALUE_LENGTH) == 0;
    }

    private int find(int hash, byte[] key) {
        return index.find(hash, at -> hasKey(at, key));
    }

    /** A loop, because a comparison of buffers would allocate two. */
    private boolean hasKey(int at, byte[] key) {
        if (memory.getShort(at + KEY_LENGTH) != key.length) {
            return false;
        }
        int same = 0;
        while (same < key.length && memory.get(at + KEY + same) == key[same]) {
            same++;
        }
        return same == key.length;
    }
}
