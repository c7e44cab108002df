package io.quorate.server.log;

import io.quorate.server.log.ChainReader.BlockLocation;
import io.quorate.server.log.SegmentReader.ReadWindow;
import io.quorate.server.log.block.BlockBuffer;
import io.quorate.server.log.block.BlockHeader;
import io.quorate.server.log.block.RecordVisitor;
import io.quorate.server.log.disk.DiskLogFiles;
import io.quorate.server.log.disk.LogFiles;
import io.quorate.server.log.disk.SegmentFile;
import io.quorate.server.log.disk.SegmentNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Opens the log in a folder: reads it, cuts what a crash left unfinished, and begins a new segment.
 *
 * <p>The last block is written again as the first of the new segment. So it is on disk even if it was only in a cache
 * when it was read, the cut bytes behind it are superseded for good before anybody is told what survived, and no segment
 * of before a restart is ever written to again. Only then are segments recycled that hold nothing else.
 */
public final class LogOpener {
    private final LogFiles files;
    private final LogSettings settings;
    private final LogListener listener;
    private final LongSupplier newLogId;
    private final LogCounters counters = new LogCounters();
    private final ReadWindow window = new ReadWindow();

    /** {@code newIdentity} gives the random number of a log that is begun. */
    LogOpener(LogFiles files, LogSettings settings, LogListener listener, LongSupplier newLogId) {
        this.files = files;
        this.settings = settings;
        this.listener = listener;
        this.newLogId = newLogId;
    }

    /**
     * Reads the log in a folder, telling the visitor every record that survived, and opens it for appends. Blocks until
     * all is read. One process at a time may use the folder, which need not exist; seeing to that is the caller's task.
     *
     * @throws IOException when the folder or its disk does not allow it; the log on disk is as it was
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

    /** Tells the visitor every record, then hands the log, if it is whole, to {@code starting}. */
    RecoveredLog open(RecordVisitor visitor, Consumer<SharedLog> starter) throws IOException {
        return switch (new LogScan(files, visitor, window).scan()) {
            case ScanResult.Unusable unusable -> unusable.outcome();
            case ScanResult.New created -> opened(create(created), 1, 0, starter);
            case ScanResult.Intact intact ->
                opened(resume(intact), intact.segments().getFirst().firstSequence(), intact.tornBytes(), starter);
        };
    }

    private RecoveredLog opened(
            SharedLog.Start start, long firstSequence, long tornBytes, Consumer<SharedLog> starter) {
        SharedLog log = new SharedLog(start, files, settings, listener);
        starter.accept(log);
        return new RecoveredLog.Clean(log, firstSequence, start.info().lastSequence(), tornBytes);
    }

    private SharedLog.Start create(ScanResult.New created) throws IOException {
        for (long segmentId : created.unused()) {
            files.delete(SegmentNames.segment(segmentId));
        }
        BlockBuffer first = new BlockBuffer(SegmentFile.ALIGNMENT_BYTES);
        first.reset(1);
        return start(allocator(), first, newLogId.getAsLong(), 1, List.of());
    }

    private SharedLog.Start resume(ScanResult.Intact intact) throws IOException {
        BlockBuffer copy = copyOf(intact.last());
        if (intact.last().offset() == 0) {
            rewrite(intact.last(), copy);
        }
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
            throw new IOException("the log's last block takes " + blockBytes + " bytes, more than a segment of "
                    + settings.segmentBytes() + ": set a greater segment size. Nothing was changed");
        }
        BlockBuffer copy = new BlockBuffer(blockBytes);
        try (SegmentReader segment = new SegmentReader(files, last.segmentId(), window)) {
            segment.copy(last.header(), last.offset(), copy);
        }
        return copy;
    }

    /**
     * A segment's only block may have been read from a cache that does not survive. Were it lost once the next segment
     * has begun, its segment would look damaged until it is recycled.
     */
    private void rewrite(BlockLocation only, BlockBuffer copy) throws IOException {
        BlockHeader header = only.header();
        try (SegmentFile file = files.open(SegmentNames.segment(only.segmentId()))) {
            file.write(copy.seal(only.segmentId(), header.logId(), header.number(), header.durableNumber()), 0);
            file.sync();
        }
    }

    private SegmentAllocator allocator() throws IOException {
        List<String> names = files.names();
        for (long segmentId : SegmentNames.fillings(names)) {
            files.delete(SegmentNames.filling(segmentId));
        }
        files.sync(); // what an earlier process left undecided is decided before new files get names
        return new SegmentAllocator(
                files, settings, counters, SegmentNames.nextSegmentId(names), SegmentNames.spares(names));
    }

    private SharedLog.Start start(
            SegmentAllocator allocator, BlockBuffer first, long logId, long number, List<SegmentInfo> older)
            throws IOException {
        allocator.prepare();
        OpenSegment segment = Objects.requireNonNull(allocator.take());
        segment.write(first.seal(segment.segmentId(), logId, number, number - 1));
        SegmentInfo info =
                new SegmentInfo(segment.segmentId(), first.firstSequence(), first.lastSequence(), segment.sizeBytes());
        return new SharedLog.Start(logId, number, segment, info, older, allocator, counters);
    }
}
