package io.quorate.core.replica.table;

import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.PlainChanges;

/** What the tables of one worker share: reusable arrays, and the limit of their {@link ReadCache}s. */
public final class TableMemory {
    /** The read caches get the memory for tables divided by this. */
    private static final int CACHE_DIVISOR = 4;

    /** The garbage collector traces each of their records. The store has a larger cache outside the heap. */
    private static final long MAX_CACHE_BYTES = 32L << 20;

    public final ChunkPool pool = new ChunkPool();
    public final CacheClock caches = new CacheClock();

    /** A scratch buffer for encoding. */
    final ByteWriter writer = new ByteWriter();

    final PlainChanges cursor = new PlainChanges();

    /** @param usedBytes what the tables hold now */
    public void limit(long tableBytes, long usedBytes) {
        caches.limit(Math.min(MAX_CACHE_BYTES, tableBytes / CACHE_DIVISOR));
        pool.limit(tableBytes, usedBytes);
    }
}
