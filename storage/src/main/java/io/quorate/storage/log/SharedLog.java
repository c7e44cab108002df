package io.quorate.storage.log;

import io.quorate.storage.log.block.BlockFormatV1;
import io.quorate.storage.log.disk.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A worker's write-ahead log, shared by all its partitions so that one sync serves them all. Records are opaque.
 *
 * <p>These threads use it:
 * <ul>
 * <li>The event loop calls {@link #append}, which copies the record into {@link PendingRecords}, and {@link #write} at
 *     the end of each iteration. It never waits for the disk.
 * <li>A writer ({@link LogWriter}) writes and syncs a block, then notifies the {@link LogListener}. On a slow disk,
 *     several do so at once. Records that find no writer form the next block, so group commit needs no timer.
 * <li>The maintenance thread ({@link SegmentMaintenance}) recycles released segments and preallocates the next one, so
 *     that a block write never has to extend a file.
 * </ul>
 *
 * <p>Invariants: sequence numbers have no gaps, even across restarts. Each block names the last one that was durable
 * when its write began, which distinguishes the blocks that a crash has torn from corruption ({@link SegmentChain}). A
 * failed block write or sync is never retried; it fails the log permanently.
 *
 * <p>{@link LogOpener} recovers a log. Only {@link #append}, {@link #retainUnsynced} and {@link #writtenSequence} are
 * confined to one thread.
 */
public final class SharedLog implements AutoCloseable {
    /** The maximum record size; {@link LogSettings} may lower it. */
    public static final int MAX_RECORD_BYTES = BlockFormatV1.MAX_RECORD_BYTES;

    private static final int MAX_SPARES = 1_024;

    final LogWriter writer;
    final Wakeup writerWakeup = new Wakeup();
    final Wakeup maintenanceWakeup = new Wakeup();

    private final LogSettings settings;
    private final LogFiles files;
    private final LogListener listener;
    private final SegmentCatalog catalog;
    private final PendingRecords pending;
    private final UnsyncedRecords unsynced;
    private final SegmentMaintenance maintenance;
    private final SegmentAllocator allocator;
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    private @Nullable LogThreads threads;

    SharedLog(Start start, LogFiles files, LogSettings settings, LogListener listener) {
        this.settings = settings;
        this.files = files;
        this.listener = listener;
        allocator = start.allocator();
        catalog = new SegmentCatalog(start.older(), start.info());
        pending = new PendingRecords(settings, start.info().lastSequence() + 1, writerWakeup::signal);
        writer = new LogWriter(start, pending, catalog, maintenanceWakeup::signal, listener);
        unsynced = new UnsyncedRecords(start.logId(), start.info().lastSequence());
        maintenance = new SegmentMaintenance(catalog, allocator, unsynced, writerWakeup::signal);
    }

    void start() {
        threads = new LogThreads(this);
        threads.start();
    }

    /** Rejects further appends and notifies the listener, for the first fatal error only. Thread-safe. */
    void fail(Throwable cause) {
        if (hasFailed.compareAndSet(false, true)) {
            pending.rejectAppends("The log has failed and accepts no more records: " + cause.getMessage());
            listener.failed(cause);
        }
    }

    boolean hasFailed() {
        return hasFailed.get();
    }

    /** One writer step: writes the next block, if any, and notifies the listener. */
    LogWriter.Step writeOnce() throws IOException {
        return writer.step();
    }

    SegmentMaintenance.Result maintainOnce() {
        return maintenance.step();
    }

    /** Writes the closing block. Requires that nothing is pending. */
    void writeEnd() throws IOException {
        writer.close();
    }

    /**
     * Buffers a record of 1 to {@link LogSettings#maxRecordBytes()} bytes and returns its sequence number, starting at
     * 1. Does not block. The record is durable once {@link #durableSequence()} reaches that number; see {@link #write}.
     *
     * @throws IllegalArgumentException if the record is empty or too long
     * @throws IllegalStateException if the log has failed or is closed
     */
    public long append(ByteBuffer record) {
        if (pending.pendingBytes() > settings.pendingLimitBytes()) {
            fail(new IOException("The disk is not keeping up: " + pending.pendingBytes()
                    + " bytes of log records are pending, above the limit of " + settings.pendingLimitBytes()));
        }
        long sequence = pending.append(record);
        unsynced.add(sequence, record, durableSequence());
        return sequence;
    }

    /**
     * Sets whether {@link #append} also hands each record to the operating system. The file for that is created in the
     * background, once there is space, and stays until the log is opened again.
     */
    public void retainUnsynced(boolean retains) {
        if (unsynced.want(retains)) {
            maintenanceWakeup.signal();
        }
    }

    /**
     * The sequence number up to which all records survive the death of the process, though not a power failure. It never
     * decreases. It advances with {@link #append}, or with {@link #durableSequence} past a record that was not retained.
     */
    public long writtenSequence() {
        return unsynced.writtenSequence(durableSequence());
    }

    /**
     * Wakes a writer. Calling this once after several appends lets them share a block.
     *
     * @param isAwaited whether the pending records are worth a sync beside those in flight. Otherwise theirs follows those.
     */
    public void write(boolean isAwaited) {
        pending.wakeWriterIfIdle(isAwaited);
    }

    /**
     * The backpressure signal for client writes: false while more than {@link LogSettings#maxPendingBytes()} are
     * pending. Protocol records may still be appended, up to {@link LogSettings#PENDING_LIMIT_FACTOR} times that
     * amount; beyond that the log fails.
     */
    public boolean hasCapacity() {
        return pending.hasCapacity();
    }

    /** The sequence number up to which all records are durable, or 0. */
    public long durableSequence() {
        return writer.durableSequence();
    }

    /** The live segments, oldest first. The last one is being written. */
    public List<SegmentInfo> segments() {
        return catalog.segments();
    }

    /**
     * Allows records below the sequence number to be discarded. Whole segments are recycled in the background, oldest
     * first. A lower number than before has no effect.
     */
    public void release(long belowSequence) {
        if (catalog.release(belowSequence)) {
            maintenanceWakeup.signal();
        }
    }

    /**
     * Retains released segments for reuse up to this size, but at least {@link LogSettings#spareSegments()}. A new segment
     * would be written twice, because it is first filled with zeros.
     */
    public void retainSpares(long bytes) {
        if (allocator.limitSpares(Math.clamp(bytes / settings.segmentBytes(), settings.spareSegments(), MAX_SPARES))) {
            maintenanceWakeup.signal();
        }
    }

    /** Returns the age of the oldest sync in progress, or 0. */
    public long runningSyncNanos() {
        return writer.runningSyncNanos();
    }

    public LogStats stats() {
        return writer.stats();
    }

    /** The usable space of the log's file system, or -1 if unknown. */
    public long freeBytes() {
        return files.freeBytes();
    }

    /**
     * Writes the pending records and stops the threads. If a full disk blocks the writer for {@link
     * LogSettings#CLOSE_TIMEOUT_MILLIS}, the log fails instead and those records are never reported durable.
     */
    @Override
    public void close() {
        pending.rejectAppends("The log is closed");
        if (threads != null) {
            threads.stop();
        }
        OpenSegment unused = allocator.take();
        if (unused != null) {
            unused.closeQuietly();
        }
    }

    /**
     * The initial state of a recovered or new log.
     *
     * @param logId the random ID in every block header
     * @param durableNumber the number of the last block, which is the only one in {@code segment}
     * @param info the catalog entry for {@code segment}
     * @param older the earlier live segments
     */
    record Start(
            long logId,
            long durableNumber,
            OpenSegment segment,
            SegmentInfo info,
            List<SegmentInfo> older,
            SegmentAllocator allocator) {}
}
