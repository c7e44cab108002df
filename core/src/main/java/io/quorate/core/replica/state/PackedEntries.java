package io.quorate.core.replica.state;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Entry;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.EntryCodecV1;
import io.quorate.core.wire.WireLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A chunk of consecutive entries of one term, in encoded form. A log retains thousands of rarely read entries, and the
 * garbage collector traces five objects per chunk instead of ten per entry.
 *
 * <p>Chunks are reused, because new ones would live long enough to be promoted to the old generation. A large entry has a
 * chunk to itself, which shares its cached encoding.
 */
final class PackedEntries {
    private static final int ARRAY_BYTES = ReplicaLog.CHUNK_ENTRIES * (Integer.BYTES + 2 * Long.BYTES);

    private static final int MIN_SHARED_BYTES = 4 << 10;

    private int count;
    private long term;
    private long firstIndex;
    private ByteWriter encoded = new ByteWriter(0, 0);
    /** The capacity of {@link #encoded}, in bytes. */
    private int capacity;
    /** The encoding of the only entry, in place of {@link #encoded}. */
    private @Nullable Bytes shared;

    /** The start of each entry's encoding. This array and the next two are indexed by position in the chunk. */
    private final int[] starts = new int[ReplicaLog.CHUNK_ENTRIES];

    private final long[] sequences = new long[ReplicaLog.CHUNK_ENTRIES];
    /** The cumulative size of the log up to and including each entry. */
    private final long[] offsets = new long[ReplicaLog.CHUNK_ENTRIES];

    /** Replaces the contents with 1 to {@link ReplicaLog#CHUNK_ENTRIES} consecutive entries of one term. */
    void fill(List<ReplicaLog.Slot> slots) {
        shared = slots.size() == 1 && isLarge(slots.getFirst().entry())
                ? slots.getFirst().entry().encoding()
                : null;
        int bytes = shared == null ? bytesOf(slots) : 0;
        if (bytes > capacity || bytes < capacity / 2) {
            capacity = bytes + bytes / 8;
            encoded = new ByteWriter(capacity, WireLimits.MAX_ENCODED_BYTES);
        }
        encoded.clear();
        count = slots.size();
        term = slots.getFirst().entry().term();
        firstIndex = slots.getFirst().entry().index();
        for (int position = 0; position < count; position++) {
            ReplicaLog.Slot slot = slots.get(position);
            starts[position] = encoded.size();
            sequences[position] = slot.sequence();
            offsets[position] = slot.offset();
            if (shared == null) {
                EntryCodecV1.write(encoded, slot.entry());
            }
        }
    }

    /** Whether the entry should have a chunk to itself. */
    static boolean isLarge(Entry entry) {
        Bytes encoding = entry.encoding();
        return encoding != null && encoding.length() >= MIN_SHARED_BYTES;
    }

    /** An upper bound, exact for entries with a cached encoding. */
    private static int bytesOf(List<ReplicaLog.Slot> slots) {
        long bytes = 0;
        for (ReplicaLog.Slot slot : slots) {
            bytes += EntryCodecV1.upperBoundBytes(slot.entry());
        }
        return (int) Math.min(bytes, WireLimits.MAX_ENCODED_BYTES);
    }

    /** Returns the allocated size; 0 before the first fill. */
    int memoryBytes() {
        return count == 0 ? 0 : capacity + ARRAY_BYTES + (shared == null ? 0 : shared.length());
    }

    long firstIndex() {
        return firstIndex;
    }

    LogPosition last() {
        return new LogPosition(term, firstIndex + count - 1);
    }

    private int position(long index) {
        return (int) (index - firstIndex);
    }

    Entry entryAt(long index) {
        return EntryCodecV1.read(
                shared != null
                        ? new ByteReader(shared)
                        : new ByteReader(encoded.asBuffer().position(starts[position(index)])));
    }

    long offset(long index) {
        return offsets[position(index)];
    }

    long sequence(long index) {
        return sequences[position(index)];
    }

    /** See {@link ReplicaLog#rewritten}. */
    void rewritten(long index, long sequence) {
        sequences[position(index)] = sequence;
    }
}
