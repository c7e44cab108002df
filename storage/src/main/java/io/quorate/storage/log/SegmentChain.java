package io.quorate.storage.log;

import io.quorate.storage.log.SegmentReader.ReadWindow;
import io.quorate.storage.log.block.BlockHeader;
import io.quorate.storage.log.block.RecordVisitor;
import io.quorate.storage.log.disk.LogFiles;
import io.quorate.storage.log.disk.SegmentFile;
import io.quorate.storage.log.disk.SegmentNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the segments that have a valid first block as one sequence of blocks, and passes their records to a visitor. */
final class SegmentChain {

    /** The segment, byte offset and header of a block. */
    record BlockLocation(long segmentId, long offset, BlockHeader header) {}

    private final LogFiles files;
    private final ReadWindow window;
    private final RecordVisitor visitor;
    private final List<Start> starts;
    private final long logId;
    private final List<SegmentInfo> retained = new ArrayList<>();
    private final List<Long> superseded = new ArrayList<>();

    /** The block number that is expected next. */
    private long nextNumber;

    /** The record sequence number that is expected next. */
    private long nextSequence;

    private @Nullable BlockLocation lastRead;

    /** The header of a block that was written after the missing block was durable. */
    private @Nullable BlockHeader proof;

    SegmentChain(LogFiles files, ReadWindow window, RecordVisitor visitor, List<Start> starts) {
        this.files = files;
        this.window = window;
        this.visitor = visitor;
        this.starts = starts;
        BlockHeader first = firstBlock(starts.getFirst());
        logId = first.logId();
        nextNumber = first.number();
        nextSequence = first.firstSequence();
    }

    /** The last record that has been read. */
    long lastSequence() {
        return nextSequence - 1;
    }

    static BlockHeader firstBlock(Start start) {
        return Objects.requireNonNull(start.first());
    }

    /** Replays all records, then scans the tail and the unused segments for evidence of lost blocks. */
    ScanResult read(List<Start> unused) throws IOException {
        for (int i = 0; i < starts.size(); i++) {
            Start following = i + 1 < starts.size() ? starts.get(i + 1) : null;
            ScanResult.Unusable failure = readSegment(starts.get(i), following);
            if (failure != null) {
                return failure;
            }
        }
        for (Start start : unused) {
            try (SegmentReader segment = new SegmentReader(files, start.segmentId(), window)) {
                examineTail(segment, 0);
            }
        }
        BlockLocation last = Objects.requireNonNull(lastRead);
        if (proof != null) {
            long end = last.offset() + last.header().blockBytes();
            return ScanResult.corrupt(
                    SegmentNames.SEGMENT.of(last.segmentId()),
                    end,
                    lastSequence(),
                    proof.lastSequence(),
                    "block " + nextNumber + " is invalid, but block " + proof.number() + " shows that it was durable");
        }
        List<Long> unusedIds = unused.stream().map(Start::segmentId).toList();
        return new ScanResult.Intact(retained, superseded, unusedIds, last);
    }

    private ScanResult.@Nullable Unusable readSegment(Start start, @Nullable Start following) throws IOException {
        BlockHeader own = firstBlock(start);
        if (own.logId() != logId) {
            return ScanResult.corrupt(start.name(), 0, lastSequence(), 0, "the segment belongs to another log");
        }
        if (own.number() != nextNumber) {
            return gap(start, 0, own);
        }
        long before = following == null ? Long.MAX_VALUE : firstBlock(following).number();
        try (SegmentReader segment = new SegmentReader(files, start.segmentId(), window)) {
            long end = readBlocks(segment, start.segmentId(), before);
            if (following == null) {
                examineTail(segment, end);
            } else if (nextNumber < before) {
                return gap(start, end, firstBlock(following));
            }
        }
        if (own.number() < before) {
            retained.add(new SegmentInfo(start.segmentId(), own.firstSequence(), lastSequence(), start.sizeBytes()));
        } else {
            superseded.add(start.segmentId());
        }
        return null;
    }

    /** Reads a segment until block {@code beforeNumber} or the first invalid block, and returns the end offset. */
    private long readBlocks(SegmentReader segment, long segmentId, long beforeNumber) throws IOException {
        long offset = 0;
        while (nextNumber < beforeNumber && !segment.endsBefore(offset)) {
            BlockHeader header = segment.intactBlock(offset);
            if (header == null || header.logId() != logId || header.number() != nextNumber) {
                break;
            }
            if (header.firstSequence() != nextSequence) {
                throw new IllegalStateException("Block " + nextNumber + " in " + SegmentNames.SEGMENT.of(segmentId)
                        + " has valid checksums but starts at record " + header.firstSequence() + " instead of "
                        + nextSequence);
            }
            segment.records(header, offset, visitor);
            lastRead = new BlockLocation(segmentId, offset, header);
            nextNumber++;
            nextSequence = header.lastSequence() + 1;
            offset += header.blockBytes();
        }
        return offset;
    }

    /**
     * Examines the bytes after the last valid block, to distinguish a torn write from corruption. A later header that
     * records the missing block as durable proves corruption. Without such a header, the missing block and all later ones
     * were in flight together, and none was acknowledged. A header counts even
     * if its payload is lost.
     */
    private void examineTail(SegmentReader segment, long fromOffset) throws IOException {
        for (long at = fromOffset; !segment.endsBefore(at); at += SegmentFile.ALIGNMENT_BYTES) {
            BlockHeader header = segment.header(at);
            if (header != null && header.logId() == logId && header.durableNumber() >= nextNumber) {
                proof = header;
            }
        }
    }

    private ScanResult.Unusable gap(Start start, long offset, BlockHeader later) {
        return ScanResult.corrupt(
                start.name(),
                offset,
                lastSequence(),
                firstBlock(starts.getLast()).lastSequence(),
                "block " + nextNumber + " is invalid or is missing, but block " + later.number() + " exists");
    }

    /**
     * A segment file and its first block.
     *
     * @param first null if the block is invalid or left over from before the file was recycled
     */
    record Start(long segmentId, long sizeBytes, @Nullable BlockHeader first) {
        String name() {
            return SegmentNames.SEGMENT.of(segmentId);
        }
    }
}
