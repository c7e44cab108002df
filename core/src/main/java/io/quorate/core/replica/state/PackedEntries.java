package io.quorate.core.replica.state;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Entry;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.EntryCodecV1;
import io.quorate.core.wire.WireLimits;
import java.util.List;

/**
 * Several consecutive entries of one term, packed into one piece. A log keeps thousands of entries that are rarely
 * read. The garbage collector follows five objects for a piece, instead of ten for each entry.
 *
 * <p>A piece can be filled again, with newer entries. Entries are kept for so long that new objects for them would
 * all become old ones, which are expensive to copy and to collect.
 */
final class PackedEntries {
    private static final int ARRAY_BYTES = ReplicaLog.CHUNK_ENTRIES * (Integer.BYTES + 2 * Long.BYTES);

    private int count;
    private long term;
    private long firstIndex;
    private ByteWriter encoded = new ByteWriter(0, 0);
    /** What {@link #encoded} was made for, in bytes. */
    private int capacity;
    /** Where each entry's encoding begins. This array and the next two are indexed by an entry's place in the piece. */
    private final int[] starts = new int[ReplicaLog.CHUNK_ENTRIES];

    private final long[] sequences = new long[ReplicaLog.CHUNK_ENTRIES];
    /** The bytes of all the log's entries up to and including each one. */
    private final long[] offsets = new long[ReplicaLog.CHUNK_ENTRIES];

    /** Replaces what is in this piece by 1 to {@link ReplicaLog#CHUNK_ENTRIES} consecutive entries of one term. */
    void fill(List<ReplicaLog.Slot> slots) {
        int bytes = bytesOf(slots);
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
            EntryCodecV1.write(encoded, slot.entry());
        }
    }

    /** The exact size for entries that know their encoding, as most do. */
    private static int bytesOf(List<ReplicaLog.Slot> slots) {
        long bytes = 0;
        for (ReplicaLog.Slot slot : slots) {
            bytes += EntryCodecV1.upperBoundBytes(slot.entry());
        }
        return (int) Math.min(bytes, WireLimits.MAX_ENCODED_BYTES);
    }

    /** What it takes as long as it is not filled again; 0 before it was filled. */
    int memoryBytes() {
        return capacity == 0 ? 0 : capacity + ARRAY_BYTES;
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
        return EntryCodecV1.read(new ByteReader(encoded.asBuffer().position(starts[position(index)])));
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
