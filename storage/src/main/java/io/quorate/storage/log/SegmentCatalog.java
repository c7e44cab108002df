package io.quorate.storage.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the live segments and decides when the oldest can be recycled. Thread-safe.
 *
 * <p>At least two blocks are always retained: if a single remaining block were corrupted, nothing would prove that a
 * log ever existed.
 */
final class SegmentCatalog {
    private static final int MIN_RETAINED_BLOCKS = 2;

    private final ArrayDeque<SegmentInfo> older;
    private SegmentInfo current;
    private int currentBlocks = 1;
    private long releasedBelow;

    /** The current segment initially holds one block. */
    SegmentCatalog(Collection<SegmentInfo> older, SegmentInfo current) {
        this.older = new ArrayDeque<>(older);
        this.current = current;
    }

    /** Records that the writer has rolled over to a new segment. */
    synchronized void rolled(long segmentId, long sizeBytes) {
        older.add(current);
        current = new SegmentInfo(segmentId, current.lastSequence() + 1, current.lastSequence(), sizeBytes);
        currentBlocks = 0;
    }

    /** Records a durable block and returns whether that made a segment recyclable. */
    synchronized boolean wrote(long lastSequence) {
        current = current.withLastSequence(lastSequence);
        currentBlocks++;
        return currentBlocks <= MIN_RETAINED_BLOCKS && releasable() != null;
    }

    /** Raises the release point and returns whether a segment is recyclable. */
    synchronized boolean release(long belowSequence) {
        releasedBelow = Math.max(releasedBelow, belowSequence);
        return releasable() != null;
    }

    /** Returns the oldest segment if all its records are released, otherwise null. */
    synchronized @Nullable SegmentInfo releasable() {
        SegmentInfo oldest = older.peek();
        int blocksElsewhere = Math.max(0, older.size() - 1);
        boolean releasable = oldest != null
                && currentBlocks > 0
                && currentBlocks + blocksElsewhere >= MIN_RETAINED_BLOCKS
                && oldest.lastSequence() < releasedBelow;
        return releasable ? oldest : null;
    }

    /** Removes the oldest segment after it was recycled. */
    synchronized void released() {
        older.remove();
    }

    synchronized List<SegmentInfo> segments() {
        List<SegmentInfo> all = new ArrayList<>(older);
        all.add(current);
        return List.copyOf(all);
    }
}
