package io.quorate.storage.log;

import io.quorate.api.Bytes;
import io.quorate.storage.log.SegmentChain.BlockLocation;
import io.quorate.storage.log.SegmentReader.ReadWindow;
import io.quorate.storage.log.block.BlockBuffer;
import io.quorate.storage.log.block.BlockHeader;
import io.quorate.storage.log.block.RecordVisitor;
import io.quorate.storage.log.disk.DiskLogFiles;
import io.quorate.storage.log.disk.LogFiles;
import io.quorate.storage.log.disk.SegmentFile;
import io.quorate.storage.log.disk.SegmentNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Recovers the log in a directory: replays it, discards a torn tail, and starts a new segment.
 *
 * <p>The last valid block is copied to the start of the new segment. This makes it durable even if it was read from the
 * page cache, permanently supersedes the torn tail and any valid blocks in it before recovery is reported, and ensures that nothing is appended
 * to a segment from before the restart. Segments that hold only that block are recycled afterwards.
 *
 * <p>The {@link UnsyncedRecords} that continue the log are then appended to it, and replayed like the others.
 */
public final class LogOpener {
    private final LogFiles files;
    private final LogSettings settings;
    private final LogListener listener;
    private final LongSupplier newLogId;
    private final ReadWindow window = new ReadWindow();

    /** {@code newLogId} supplies the random ID of a new log. */
    LogOpener(LogFiles files, LogSettings settings, LogListener listener, LongSupplier newLogId) {
        this.files = files;
        this.settings = settings;
        this.listener = listener;
        this.newLogId = newLogId;
    }

    /**
     * Replays the log into the visitor and opens it for appends. Blocks until the replay is complete. The directory
     * need not exist; the caller must ensure that only one process uses it.
     *
     * @throws IOException on an I/O error; no record is lost
     */
    public static RecoveredLog open(Path directory, LogSettings settings, RecordVisitor visitor, LogListener listener)
            throws IOException {
        LogFiles files = DiskLogFiles.in(directory, settings.directWrites());
        try {
            return new LogOpener(files, settings, listener, new SecureRandom()::nextLong)
                    .open(visitor, SharedLog::start);
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Replays the log and, if it is intact, passes it to {@code starter}. */
    RecoveredLog open(RecordVisitor visitor, Consumer<SharedLog> starter) throws IOException {
        return switch (new LogScan(files, visitor, window).scan()) {
            case ScanResult.Unusable unusable -> unusable.outcome();
            case ScanResult.New created -> opened(create(created), 1, Map.of(), visitor, starter);
            case ScanResult.Intact intact -> {
                Map<Long, Bytes> unsynced =
                        UnsyncedRecords.read(files, intact.last().header().logId());
                yield opened(resume(intact), intact.segments().getFirst().firstSequence(), unsynced, visitor, starter);
            }
        };
    }

    private RecoveredLog opened(
            SharedLog.Start start,
            long firstSequence,
            Map<Long, Bytes> unsynced,
            RecordVisitor visitor,
            Consumer<SharedLog> starter)
            throws IOException {
        SharedLog log = new SharedLog(start, files, settings, listener);
        for (long next = log.durableSequence() + 1; unsynced.containsKey(next); next++) {
            Bytes record = unsynced.get(next);
            visitor.record(log.append(record.asBuffer()), record);
        }
        for (LogWriter.Step step = log.writeOnce(); step != LogWriter.Step.IDLE; step = log.writeOnce()) {
            if (step == LogWriter.Step.STARVED) {
                start.allocator().prepare();
            }
        }
        if (files.names().contains(UnsyncedRecords.NAME)) {
            files.delete(UnsyncedRecords.NAME);
            files.sync();
        }
        starter.accept(log);
        return new RecoveredLog.Clean(log, firstSequence, log.durableSequence());
    }

    private SharedLog.Start create(ScanResult.New created) throws IOException {
        for (long segmentId : created.unused()) {
            files.delete(SegmentNames.SEGMENT.of(segmentId));
        }
        BlockBuffer first = new BlockBuffer(SegmentFile.ALIGNMENT_BYTES);
        first.reset(1);
        return start(allocator(), first, newLogId.getAsLong(), 1, List.of());
    }

    private SharedLog.Start resume(ScanResult.Intact intact) throws IOException {
        BlockBuffer copy = copyOf(intact.last());
        sync(intact.last(), copy);
        SegmentAllocator allocator = allocator();
        for (long segmentId : intact.unused()) {
            allocator.recycle(segmentId);
        }
        List<SegmentInfo> older = new ArrayList<>(intact.segments());
        List<Long> superseded = new ArrayList<>(intact.superseded());
        SegmentInfo newest = older.removeLast();
        if (intact.last().offset() == 0) {
            superseded.add(newest.segmentId());
        } else {
            older.add(newest.withLastSequence(copy.firstSequence() - 1));
        }
        BlockHeader last = intact.last().header();
        SharedLog.Start start = start(allocator, copy, last.logId(), last.number(), older);
        for (long segmentId : superseded) {
            allocator.recycle(segmentId);
        }
        return start;
    }

    private BlockBuffer copyOf(BlockLocation last) throws IOException {
        int blockBytes = last.header().blockBytes();
        if (blockBytes > settings.segmentBytes()) {
            throw new IOException(
                    "The last block of the log has " + blockBytes + " bytes and does not fit in a segment of "
                            + settings.segmentBytes() + " bytes. Increase the segment size. Nothing was changed.");
        }
        BlockBuffer copy = new BlockBuffer(blockBytes);
        try (SegmentReader segment = new SegmentReader(files, last.segmentId(), window)) {
            segment.copy(last.header(), last.offset(), copy);
        }
        return copy;
    }

    /**
     * The blocks that were in flight may have been read from a cache. If one were lost after the next segment has started,
     * its segment would look corrupt. A segment's only block is also written again, because its sync may have failed.
     */
    private void sync(BlockLocation last, BlockBuffer copy) throws IOException {
        BlockHeader header = last.header();
        try (SegmentFile file = files.open(SegmentNames.SEGMENT.of(last.segmentId()))) {
            if (last.offset() == 0) {
                file.write(copy.seal(last.segmentId(), header.logId(), header.number(), header.durableNumber()), 0);
            }
            file.sync();
        }
    }

    private SegmentAllocator allocator() throws IOException {
        List<String> names = files.names();
        for (long segmentId : SegmentNames.FILLING.ids(names)) {
            files.delete(SegmentNames.FILLING.of(segmentId));
        }
        files.sync(); // make the previous process's renames durable before assigning new file names
        return new SegmentAllocator(files, settings, SegmentNames.nextSegmentId(names), SegmentNames.SPARE.ids(names));
    }

    private SharedLog.Start start(
            SegmentAllocator allocator, BlockBuffer first, long logId, long number, List<SegmentInfo> older)
            throws IOException {
        allocator.prepare();
        OpenSegment segment = Objects.requireNonNull(allocator.take());
        segment.write(first.seal(segment.segmentId, logId, number, number - 1), segment.reserve(first.blockBytes()));
        SegmentInfo info =
                new SegmentInfo(segment.segmentId, first.firstSequence(), first.lastSequence(), segment.sizeBytes);
        return new SharedLog.Start(logId, number, segment, info, older, allocator);
    }
}
