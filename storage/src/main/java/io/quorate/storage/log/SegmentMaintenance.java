package io.quorate.storage.log;

import java.io.IOException;

/** Recycles released segments and preallocates files, off the writer thread. */
record SegmentMaintenance(
        SegmentCatalog catalog, SegmentAllocator allocator, UnsyncedRecords unsynced, Runnable segmentReady) {
    enum Result {
        /** There may be more work. */
        PROGRESSED,
        IDLE,
        /** Work is due but failed, for example because the disk is full. */
        BLOCKED
    }

    /** Performs one task. Recycling comes first because it may free the space for the next segment. */
    Result step() {
        SegmentInfo old = catalog.releasable();
        if (old == null && !allocator.isEmpty() && !allocator.hasExcessSpare() && !unsynced.lacksFile()) {
            return Result.IDLE;
        }
        try {
            if (old != null) {
                allocator.recycle(old.segmentId());
                catalog.released();
            } else if (allocator.isEmpty()) {
                allocator.prepare();
                segmentReady.run();
            } else if (allocator.hasExcessSpare()) {
                allocator.deleteSpare();
            } else if (unsynced.lacksFile()) {
                unsynced.attach(allocator.createUnsynced());
            }
            return Result.PROGRESSED;
        } catch (IOException e) {
            return old != null && allocator.isEmpty() ? prepareAfterFailedRecycle() : Result.BLOCKED;
        }
    }

    private Result prepareAfterFailedRecycle() {
        try {
            allocator.prepare();
            segmentReady.run();
        } catch (IOException e) {
            // The next step tries again.
        }
        return Result.BLOCKED;
    }
}
