package io.quorate.storage.log;

import io.quorate.storage.log.ChainReader.BlockLocation;
import io.quorate.storage.log.SegmentReader.ReadWindow;
import io.quorate.storage.log.block.BlockHeader;
import io.quorate.storage.log.disk.LogFiles;
import io.quorate.storage.log.disk.SegmentNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the segments that have a valid first block as one sequence of blocks. */
final class SegmentChain {
    private final LogFiles files;
    private final ReadWindow window;
    private final ChainReader chain;
    private final List<Start> starts;
    private final LogTail tail;
    private final List<SegmentInfo> retained = new ArrayList<>();
    private final List<Long> superseded = new ArrayList<>();

    SegmentChain(LogFiles files, ReadWindow window, ChainReader chain, List<Start> starts) {
        this.files = files;
        this.window = window;
        this.chain = chain;
        this.starts = starts;
        tail = new LogTail(firstBlock(starts.getFirst()).logId(), chain);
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
                tail.examine(segment, 0);
            }
        }
        BlockLocation last = Objects.requireNonNull(chain.last());
        BlockHeader proof = tail.proof();
        if (proof != null) {
            long end = last.offset() + last.header().blockBytes();
            return ScanResult.corrupt(
                    SegmentNames.SEGMENT.of(last.segmentId()),
                    end,
                    chain,
                    proof.lastSequence(),
                    "block " + chain.nextNumber() + " is invalid, but block " + proof.number()
                            + " shows that it was durable");
        }
        List<Long> unusedIds = unused.stream().map(Start::segmentId).toList();
        return new ScanResult.Intact(retained, superseded, unusedIds, last, tail.tornBytes());
    }

    private ScanResult.@Nullable Unusable readSegment(Start start, @Nullable Start following) throws IOException {
        BlockHeader own = firstBlock(start);
        if (own.logId() != firstBlock(starts.getFirst()).logId()) {
            return ScanResult.corrupt(start.name(), 0, chain, 0, "the segment belongs to another log");
        }
        if (own.number() != chain.nextNumber()) {
            return gap(start, 0, own);
        }
        long before = following == null ? Long.MAX_VALUE : firstBlock(following).number();
        try (SegmentReader segment = new SegmentReader(files, start.segmentId(), window)) {
            long end = chain.read(segment, start.segmentId(), before);
            if (following == null) {
                tail.examine(segment, end);
            } else if (chain.nextNumber() < before) {
                return gap(start, end, firstBlock(following));
            }
        }
        if (own.number() < before) {
            retained.add(new SegmentInfo(
                    start.segmentId(), own.firstSequence(), chain.nextSequence() - 1, start.sizeBytes()));
        } else {
            superseded.add(start.segmentId());
        }
        return null;
    }

    private ScanResult.Unusable gap(Start start, long offset, BlockHeader later) {
        return ScanResult.corrupt(
                start.name(),
                offset,
                chain,
                firstBlock(starts.getLast()).lastSequence(),
                "block " + chain.nextNumber() + " is invalid or is missing, but block " + later.number() + " exists");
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
