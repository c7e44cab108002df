package io.quorate.core.replica.state;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The packed part of a log: a ring buffer of consecutive chunks, oldest first. It uses two arrays rather than a tree,
 * because every write touches it.
 */
final class ChunkRing {
    private static final int INITIAL_CAPACITY = 16;
    private static final int MAX_FREE_BYTES = 64 << 10;

    /** Indexed by position modulo the length, which is a power of two. */
    private @Nullable PackedEntries[] chunks = new PackedEntries[INITIAL_CAPACITY];

    private long[] firstIndexes = new long[INITIAL_CAPACITY];

    /** Positions only increase; the chunks are at {@code [begin, end)}. */
    private long begin;

    private long end;

    /** See {@link #firstEndOffset()}. */
    private long firstEndOffset;

    /** Removed chunks for reuse, up to {@link #MAX_FREE_BYTES}. */
    private final Deque<PackedEntries> freeList = new ArrayDeque<>();

    private int freeBytes;

    boolean isEmpty() {
        return begin == end;
    }

    private int slot(long position) {
        return (int) position & (chunks.length - 1);
    }

    /** Returns the oldest chunk; the ring must not be empty. */
    PackedEntries first() {
        return at(begin);
    }

    /** The offset of the oldest chunk's last entry, without reading that chunk; the ring must not be empty. */
    long firstEndOffset() {
        return firstEndOffset;
    }

    private void firstChanged() {
        firstEndOffset = isEmpty() ? 0 : first().offset(first().last().index());
    }

    private PackedEntries at(long position) {
        return Objects.requireNonNull(chunks[slot(position)], "the log chunk has been trimmed");
    }

    /** Returns the chunk with this index, which must not have been trimmed. */
    PackedEntries containing(long index) {
        long low = begin;
        long high = end - 1;
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (firstIndexes[slot(middle)] <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return at(low);
    }

    /** Packs these entries, see {@link PackedEntries#fill}. */
    void add(List<ReplicaLog.Slot> entries) {
        PackedEntries chunk = freeList.isEmpty() ? new PackedEntries() : freeList.pop();
        freeBytes -= chunk.memoryBytes();
        chunk.fill(entries);
        if (end - begin == chunks.length) {
            grow();
        }
        chunks[slot(end)] = chunk;
        firstIndexes[slot(end)] = chunk.firstIndex();
        if (end++ == begin) {
            firstChanged();
        }
    }

    private void grow() {
        PackedEntries[] more = new PackedEntries[2 * chunks.length];
        long[] moreIndexes = new long[more.length];
        for (long position = begin; position < end; position++) {
            int slot = (int) position & (more.length - 1);
            more[slot] = at(position);
            moreIndexes[slot] = firstIndexes[slot(position)];
        }
        chunks = more;
        firstIndexes = moreIndexes;
    }

    void removeFirst() {
        PackedEntries removed = first();
        if (removed.memoryBytes() <= MAX_FREE_BYTES - freeBytes) {
            freeBytes += removed.memoryBytes();
            freeList.push(removed);
        }
        chunks[slot(begin)] = null;
        begin++;
        firstChanged();
    }

    void clear() {
        chunks = new PackedEntries[INITIAL_CAPACITY];
        firstIndexes = new long[INITIAL_CAPACITY];
        begin = 0;
        end = 0;
    }
}
