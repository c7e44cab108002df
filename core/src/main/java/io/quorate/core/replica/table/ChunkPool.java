package io.quorate.core.replica.table;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reuses the arrays of a worker's memtables and retained entries. They live for seconds, so the garbage collector would
 * copy new ones to the old generation. Only lengths that are powers of two are kept.
 *
 * <p>A released array is overwritten, so that a use after its release fails at once, in the simulation too.
 */
public final class ChunkPool {
    private static final long INITIAL_LIMIT_BYTES = 1 << 20;
    private static final byte RELEASED = -1;

    private final Map<Integer, Deque<byte[]>> chunks = new TreeMap<>();
    private final Map<Integer, Deque<long[]>> slots = new TreeMap<>();
    private long limitBytes = INITIAL_LIMIT_BYTES;
    private long freeBytes;

    /** Returns the least power of two that is at least this length. */
    public static int rounded(int length) {
        return Integer.highestOneBit(2 * length - 1);
    }

    /** Returns an array with arbitrary contents. */
    public byte[] chunk(int length) {
        byte[] reused = take(chunks, length, length);
        return reused == null ? new byte[length] : reused;
    }

    /** Returns an array of zeros. */
    long[] slots(int length) {
        long[] reused = take(slots, length, (long) length * Long.BYTES);
        return reused == null ? new long[length] : reused;
    }

    public void release(byte[] chunk) {
        Arrays.fill(chunk, RELEASED);
        keep(chunks, chunk, chunk.length, chunk.length);
    }

    void release(long[] array) {
        Arrays.fill(array, 0);
        keep(slots, array, array.length, (long) array.length * Long.BYTES);
    }

    /** Limits the size of the unused arrays. */
    public void limit(long bytes) {
        limitBytes = bytes;
        shrink(chunks, 1);
        shrink(slots, Long.BYTES);
    }

    private <T> void shrink(Map<Integer, Deque<T>> free, long elementBytes) {
        free.forEach((length, arrays) -> {
            while (freeBytes > limitBytes && arrays.pollLast() != null) {
                freeBytes -= length * elementBytes;
            }
        });
    }

    private <T> @Nullable T take(Map<Integer, Deque<T>> free, int length, long bytes) {
        Deque<T> arrays = free.get(length);
        T array = arrays == null ? null : arrays.pollFirst();
        freeBytes -= array == null ? 0 : bytes;
        return array;
    }

    private <T> void keep(Map<Integer, Deque<T>> free, T array, int length, long bytes) {
        if (Integer.bitCount(length) == 1 && freeBytes + bytes <= limitBytes) {
            freeBytes += bytes;
            free.computeIfAbsent(length, _ -> new ArrayDeque<>()).addFirst(array);
        }
    }
}
