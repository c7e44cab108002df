package io.quorate.server.log;

import io.quorate.api.Bytes;
import io.quorate.server.log.block.BlockFormatV1;
import io.quorate.server.log.disk.LogFiles;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a worker's records become durable: one owner thread appends, one writer thread does the writing.
 *
 * <p>Records are opaque. What arrives while a block is being written goes into the next block, so batches grow with the
 * load and nothing waits for a timer. Only {@link #append} is bound to the owner thread; every other method may be
 * called from any thread.
 */
public final class SharedLog implements AutoCloseable {
    /** The longest record, in bytes; {@link LogSettings} may set less. */
    public static final int MAX_RECORD_BYTES = BlockFormatV1.MAX_RECORD_BYTES;

    private final LogSettings settings;
    private final LogFiles files;
    private final LogListener listener;
    private final LogCounters counters;
    private final SegmentCatalog catalog;
    private final PendingRecords pending;
    private final LogFailure failure;
    private final LogWriter writer;
    private final SegmentMaintenance maintenance;
    private final SegmentAllocator allocator;
    private final Wakeup writerWakeup = new Wakeup();
    private final Wakeup maintenanceWakeup = new Wakeup();
    private @Nullable LogThreads threads;

    SharedLog(Start start, LogFiles files, LogSettings settings, LogListener listener) {
        this.settings = settings;
        this.files = files;
        this.listener = listener;
        counters = start.counters();
        allocator = start.allocator();
        catalog = new SegmentCatalog(start.older(), start.info());
        pending = new PendingRecords(settings, start.info().lastSequence() + 1, writerWakeup::signal);
        failure = new LogFailure(pending, listener);
        writer = new LogWriter(start, pending, catalog, maintenanceWakeup::signal);
        maintenance = new SegmentMaintenance(catalog, allocator, counters, writerWakeup::signal);
    }

    void start() {
        threads = LogThreads.start(this, failure, writerWakeup, maintenanceWakeup);
    }

    /** One step of the writer: writes a block if there is one, and tells the listener. */
    LogWriter.Step writeOnce() throws IOException {
        LogWriter.Step step = writer.step();
        if (step == LogWriter.Step.WROTE) {
            listener.durable(writer.durableSequence());
        }
        return step;
    }

    /** One step of the work behind the writer. */
    SegmentMaintenance.Result maintainOnce() {
        return maintenance.step();
    }

    /** Writes the last block; called once nothing is pending. */
    void writeEnd() throws IOException {
        writer.close();
    }

    /**
     * Takes a record of 1 to {@link LogSettings#maxRecordBytes()} bytes and returns its sequence number: 1, 2, 3 and so
     * on without a gap, also across restarts. Returns at once; {@link #write} has the record written, and it is durable
     * when {@link #durableSequence()} has reached its number.
     *
     * @throws IllegalArgumentException when the record is empty or too long
     * @throws IllegalStateException when the log has failed or was closed
     */
    public long append(Bytes record) {
        if (pending.pendingBytes() > settings.pendingLimitBytes()) {
            failure.report(new IOException("the log has " + pending.pendingBytes()
                    + " bytes waiting for the disk, more than " + settings.pendingLimitBytes()));
        }
        return pending.append(record);
    }

    /** Has the writer begin with what was appended. One call after several records puts them into one block. */
    public void write() {
        pending.wakeWriterIfIdle();
    }

    /**
     * Whether further client writes should be let in: false while more than {@link LogSettings#maxPendingBytes()} wait
     * for the disk. Records of the protocol may be appended all the same, up to
     * {@link LogSettings#PENDING_LIMIT_FACTOR} times as much; beyond that the log fails.
     */
    public boolean hasCapacity() {
        return pending.hasCapacity();
    }

    /** The greatest sequence number that is on disk together with everything before it; 0 when nothing is. */
    public long durableSequence() {
        return writer.durableSequence();
    }

    /** The segments that hold the log, oldest first; the last one is being written to. */
    public List<SegmentInfo> segments() {
        return catalog.segments();
    }

    /**
     * Everything below the sequence number may be forgotten. Whole segments are recycled behind the scenes, oldest
     * first; a smaller number than before changes nothing.
     */
    public void release(long belowSequence) {
        if (catalog.release(belowSequence)) {
            maintenanceWakeup.signal();
        }
    }

    /** Counters since the log was opened. */
    public LogStats stats() {
        return counters.read(pending.pendingBytes());
    }

    /** The bytes that the log's file system still has for this process, or -1 when it does not say. */
    public long freeBytes() {
        return files.freeBytes();
    }

    /**
     * Writes what is pending and stops. Returns after the last write; if a full disk keeps the last records from being
     * written for {@link LogSettings#CLOSE_TIMEOUT_MILLIS}, the log fails instead and they were never reported durable.
     */
    @Override
    public void close() {
        pending.rejectAppends("the log is closed");
        if (threads != null) {
            threads.stop();
        }
        OpenSegment unused = allocator.take();
        if (unused != null) {
            unused.closeQuietly();
        }
    }

    /**
     * Where a log goes on after it was opened.
     *
     * @param logId the random number that its blocks carry
     * @param durableNumber the number of the last block, which is the only one in the segment
     * @param segment the segment to write to
     * @param info the same segment for the catalog
     * @param older the segments before it
     * @param allocator where further segments come from
     * @param counters what is counted
     */
    record Start(
            long logId,
            long durableNumber,
            OpenSegment segment,
            SegmentInfo info,
            List<SegmentInfo> older,
            SegmentAllocator allocator,
            LogCounters counters) {}
}
