package io.quorate.storage.log;

import io.quorate.storage.log.block.BlockBuffer;
import io.quorate.storage.log.disk.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Writes pending blocks to consecutive places of a segment, as many at a time as {@link SyncDepth} allows. A block counts as
 * durable once it and all earlier ones are synced. A new segment starts only when nothing is in flight, so a hole in any
 * but the last is corruption.
 *
 * <p>Each writer thread repeats {@link #step}. The lock is never held during a write, and the event loop never takes it.
 * A thread that finds no room can sleep, because the one that finishes the last block in flight takes the next.
 */
final class LogWriter {
    enum Step {
        /** A block was synced. */
        WROTE,
        /** Nothing is pending, or it must wait for the blocks in flight. */
        IDLE,
        /** A block is pending but no segment is ready for it. */
        STARVED
    }

    /** A block in flight. */
    static final class Write {
        private final BlockBuffer block;
        private final OpenSegment segment;
        private final long offset;
        private final long number;
        private final long durableNumber;
        private final long startNanos = System.nanoTime();

        /** Negative until the block is synced. */
        private long syncNanos = -1;

        private Write(BlockBuffer block, OpenSegment segment, long number, long durableNumber) {
            this.block = block;
            this.segment = segment;
            this.offset = segment.reserve(block.blockBytes());
            this.number = number;
            this.durableNumber = durableNumber;
        }
    }

    private final PendingRecords pending;
    private final SegmentAllocator allocator;
    private final SegmentCatalog catalog;
    private final Runnable maintenanceDue;
    private final LogListener listener;
    private final long logId;
    private final SyncDepth depth = new SyncDepth();
    private final ArrayDeque<Write> inFlight = new ArrayDeque<>();
    private OpenSegment segment;
    private long durableNumber;
    private volatile long durableSequence;
    private @Nullable BlockBuffer next;
    private long lastEndNanos = System.nanoTime();

    // Statistics, which any thread may read.
    private final AtomicLong recordsWritten = new AtomicLong();
    private final AtomicLong bytesWritten = new AtomicLong();
    private final AtomicLong syncs = new AtomicLong();
    private final AtomicLong syncNanosTotal = new AtomicLong();
    private volatile @Nullable Write oldest;

    LogWriter(
            SharedLog.Start start,
            PendingRecords pending,
            SegmentCatalog catalog,
            Runnable maintenanceDue,
            LogListener listener) {
        this.pending = pending;
        this.catalog = catalog;
        this.maintenanceDue = maintenanceDue;
        this.listener = listener;
        allocator = start.allocator();
        logId = start.logId();
        segment = start.segment();
        durableNumber = start.durableNumber();
        durableSequence = start.info().lastSequence();
    }

    long durableSequence() {
        return durableSequence;
    }

    long runningSyncNanos() {
        Write running = oldest;
        return running == null ? 0 : System.nanoTime() - running.startNanos;
    }

    LogStats stats() {
        return new LogStats(
                recordsWritten.get(), bytesWritten.get(), syncs.get(), syncNanosTotal.get(), pending.pendingBytes());
    }

    /** Writes the next block, if any. After an exception the on-disk state is unknown. */
    Step step() throws IOException {
        Write write;
        synchronized (this) {
            write = begin(segment.allowsOverlap() ? depth.depth() : 1);
            if (write == null) {
                return next != null && inFlight.isEmpty() ? Step.STARVED : Step.IDLE;
            }
        }
        finish(write);
        return Step.WROTE;
    }

    /** Assigns the next block its number and place, if there is a block and room for it. */
    synchronized @Nullable Write begin(int maxInFlight) throws IOException {
        if (inFlight.size() >= maxInFlight) {
            return null;
        }
        BlockBuffer block = next == null ? pending.poll(inFlight.size() + 1 < maxInFlight) : next;
        next = block;
        if (block == null || !(segment.hasSpaceFor(block.blockBytes()) || (inFlight.isEmpty() && roll()))) {
            return null;
        }
        next = null;
        Write write = new Write(block, segment, durableNumber + inFlight.size() + 1, durableNumber);
        inFlight.add(write);
        oldest = inFlight.peek();
        return write;
    }

    /** Writes and syncs a block. If that fails, it stays in flight, so no later block ever counts as durable. */
    void finish(Write write) throws IOException {
        ByteBuffer bytes = write.block.seal(write.segment.segmentId, logId, write.number, write.durableNumber);
        write.segment.write(bytes, write.offset);
        synced(write, System.nanoTime());
    }

    private synchronized void synced(Write write, long endNanos) {
        write.syncNanos = endNanos - write.startNanos;
        if (lastEndNanos - write.startNanos > 0) {
            depth.syncedBehindOthers(write.syncNanos, lastEndNanos - write.startNanos);
        } else if (inFlight.size() == 1) {
            depth.syncedAlone(write.syncNanos);
        }
        lastEndNanos = endNanos;
        if (write.number == durableNumber + 1) {
            while (!inFlight.isEmpty() && inFlight.element().syncNanos >= 0) {
                countDurable(inFlight.remove());
            }
            oldest = inFlight.peek();
            listener.durable(durableSequence);
        }
    }

    private void countDurable(Write write) {
        syncNanosTotal.addAndGet(write.syncNanos);
        syncs.incrementAndGet();
        bytesWritten.addAndGet(write.block.blockBytes());
        recordsWritten.addAndGet(write.block.recordCount());
        durableNumber++;
        durableSequence = write.block.lastSequence();
        pending.written(write.block);
        if (catalog.wrote(durableSequence)) {
            maintenanceDue.run();
        }
    }

    /**
     * Appends an empty block to prove that the blocks with records were durable, so that their corruption is not mistaken
     * for a torn write. Skipped if no segment has space. Requires that nothing is pending or in flight.
     */
    void close() throws IOException {
        next = new BlockBuffer(SegmentFile.ALIGNMENT_BYTES);
        next.reset(durableSequence + 1);
        Write last = begin(1);
        if (last != null) {
            finish(last);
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
}
