package io.quorate.server.log;

import java.io.IOException;

/** The work behind the writer: it recycles old segments and makes the next one ready. */
final class SegmentMaintenance {
    /** The result of a step. */
    enum Result {
        /** Something was done; there may be more. */
        PROGRESSED,
        /** There is nothing to do. */
        IDLE,
        /** There is something to do, but it is not possible now, as on a full disk. */
        BLOCKED
    }

    private final SegmentCatalog catalog;
    private final SegmentAllocator allocator;
    private final LogCounters counters;
    private final Runnable segmentReady;

    SegmentMaintenance(
            SegmentCatalog catalog, SegmentAllocator allocator, LogCounters counters, Runnable segmentReady) {
        this.catalog = catalog;
        this.allocator = allocator;
        this.counters = counters;
        this.segmentReady = segmentReady;
    }

    /** Does one thing. Segments go first: they may be the room that the next one needs. */
    Result step() {
        SegmentInfo old = catalog.releasable();
        if (old == null && !allocator.isEmpty()) {
            return Result.IDLE;
        }
        try {
            if (old != null) {
                allocator.recycle(old.segmentId());
                catalog.released();
            } else {
                allocator.prepare();
                segmentReady.run();
            }
            return Result.PROGRESSED;
        } catch (IOException e) {
            counters.preparationFailures.incrementAndGet();
            return old != null && allocator.isEmpty() ? prepareAfterFailedRecycle() : Result.BLOCKED;
        }
    }

    private Result prepareAfterFailedRecycle() {
        try {
            allocator.prepare();
            segmentReady.run();
        } catch (IOException e) {
            counters.preparationFailures.incrementAndGet();
        }
        return Result.BLOCKED;
    }
}
