package io.quorate.storage.log;

import io.quorate.storage.log.block.BlockBuffer;
import io.quorate.storage.log.disk.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Writes pending blocks sequentially, each after the previous one is durable. Used by one thread. */
final class LogWriter {
    enum Step {
        /** A block was made durable. */
        WROTE,
        /** Nothing is pending. */
        IDLE,
        /** A block is pending but no segment is ready for it. */
        STARVED
    }

    private final PendingRecords pending;
    private final SegmentAllocator allocator;
    private final SegmentCatalog catalog;
    private final Runnable maintenanceDue;
    private final long logId;
    private OpenSegment segment;
    private long durableNumber;
    private volatile long durableSequence;
    private @Nullable BlockBuffer next;

    // Statistics, which any thread may read.
    private final AtomicLong recordsWritten = new AtomicLong();
    private final AtomicLong bytesWritten = new AtomicLong();
    private final AtomicLong syncs = new AtomicLong();
    private final AtomicLong syncNanosTotal = new AtomicLong();

    /** When the running sync began; 0 if there is none. */
    volatile long syncStartNanos;

    LogWriter(SharedLog.Start start, PendingRecords pending, SegmentCatalog catalog, Runnable maintenanceDue) {
        this.pending = pending;
        this.catalog = catalog;
        this.maintenanceDue = maintenanceDue;
        allocator = start.allocator();
        logId = start.logId();
        segment = start.segment();
        durableNumber = start.durableNumber();
        durableSequence = start.info().lastSequence();
    }

    long durableSequence() {
        return durableSequence;
    }

    LogStats stats() {
        return new LogStats(
                recordsWritten.get(), bytesWritten.get(), syncs.get(), syncNanosTotal.get(), pending.pendingBytes());
    }

    /** Writes the next block, if any. After an exception the on-disk state is unknown. */
    Step step() throws IOException {
        if (next == null) {
            next = pending.poll();
        }
        if (next == null) {
            return Step.IDLE;
        }
        if (!segment.hasSpaceFor(next.blockBytes()) && !roll()) {
            return Step.STARVED;
        }
        BlockBuffer block = next;
        next = null;
        write(block);
        pending.written(block);
        return Step.WROTE;
    }

    /**
     * Appends an empty block to prove that the last block with records was durable, so that its corruption is not
     * mistaken for a torn write. Skipped if no segment has space.
     */
    void close() throws IOException {
        BlockBuffer last = new BlockBuffer(SegmentFile.ALIGNMENT_BYTES);
        last.reset(durableSequence + 1);
        if (segment.hasSpaceFor(last.blockBytes()) || roll()) {
            write(last);
        }
        segment.close();
    }

    private boolean roll() throws IOException {
        OpenSegment following = allocator.take();
        if (following == null) {
            return false;
        }
        segment.close();
        segment = following;
        catalog.rolled(segment.segmentId, segment.sizeBytes);
        maintenanceDue.run();
        return true;
    }

    private void write(BlockBuffer block) throws IOException {
        ByteBuffer bytes = block.seal(segment.segmentId, logId, durableNumber + 1, durableNumber);
        int length = bytes.remaining();
        long startNanos = System.nanoTime();
        syncStartNanos = startNanos;
        segment.write(bytes);
        syncStartNanos = 0;
        syncNanosTotal.addAndGet(System.nanoTime() - startNanos);
        syncs.incrementAndGet();
        bytesWritten.addAndGet(length);
        recordsWritten.addAndGet(block.recordCount());
        durableNumber++;
        durableSequence = block.lastSequence();
        if (catalog.wrote(durableSequence)) {
            maintenanceDue.run();
        }
    }
}
