package io.quorate.core.replica.state;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Entry;
import io.quorate.core.replica.table.ChunkPool;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.EntryCodecV1;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Consecutive entries of one term, encoded in one array. A log retains thousands of rarely read entries, which the garbage
 * collector then neither traces nor copies. As in a slotted page, the encodings grow from the start of the array, and a row
 * of numbers for each from its end.
 */
final class PackedEntries {
    private static final int USUAL_BYTES = 32 << 10;

    /** A larger entry gets an array of its own size. */
    private static final int MAX_POOLED_BYTES = 256 << 10;

    /** The columns: the end of the encoding, and the two numbers of a {@link ReplicaLog.Slot}. */
    private static final int END = 0;

    private static final int SEQUENCE = Long.BYTES;
    private static final int OFFSET = 2 * Long.BYTES;
    private static final int ROW_BYTES = 3 * Long.BYTES;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    final long term;
    final long firstIndex;
    private final byte[] array;
    private int count;
    private int end;

    /** @param logBytes the size of the log, so that a short one takes little memory */
    PackedEntries(LogPosition first, Bytes encoding, long logBytes, ChunkPool pool) {
        int needed = encoding.length() + ROW_BYTES;
        this.term = first.term();
        this.firstIndex = first.index();
        this.array = pool.chunk(
                needed > MAX_POOLED_BYTES
                        ? needed
                        : ChunkPool.rounded(Math.max(needed, (int) Math.min(logBytes / 2, USUAL_BYTES))));
    }

    boolean accepts(long entryTerm, Bytes encoding) {
        return entryTerm == term && end + encoding.length() <= row(firstIndex + count);
    }

    void add(Bytes encoding, long sequence, long offset) {
        int row = row(firstIndex + count++);
        encoding.copyTo(array, end);
        end += encoding.length();
        LONG.set(array, row + END, (long) end);
        LONG.set(array, row + SEQUENCE, sequence);
        LONG.set(array, row + OFFSET, offset);
    }

    long lastIndex() {
        return firstIndex + count - 1;
    }

    /** Decodes a copy, which stays valid after the {@link #release}. */
    Entry entryAt(long index) {
        int start = index == firstIndex ? 0 : (int) cell(index - 1, END);
        return EntryCodecV1.read(new ByteReader(Bytes.copyOf(array, start, (int) cell(index, END) - start)));
    }

    long offset(long index) {
        return cell(index, OFFSET);
    }

    long sequence(long index) {
        return cell(index, SEQUENCE);
    }

    /** See {@link ReplicaLog#rewritten}. */
    void rewritten(long index, long sequence) {
        LONG.set(array, row(index) + SEQUENCE, sequence);
    }

    void release(ChunkPool pool) {
        if (array.length <= MAX_POOLED_BYTES) {
            pool.release(array);
        }
    }

    private long cell(long index, int column) {
        return (long) LONG.get(array, row(index) + column);
    }

    private int row(long index) {
        return array.length - (int) (index - firstIndex + 1) * ROW_BYTES;
    }
}
