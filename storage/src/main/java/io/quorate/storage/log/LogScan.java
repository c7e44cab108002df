package io.quorate.storage.log;

import io.quorate.platform.files.IoErrors;
import io.quorate.storage.log.SegmentReader.ReadWindow;
import io.quorate.storage.log.SegmentReader.UnreadableException;
import io.quorate.storage.log.block.BlockFormatV1;
import io.quorate.storage.log.block.BlockPrefix;
import io.quorate.storage.log.block.RecordVisitor;
import io.quorate.storage.log.disk.LogFiles;
import io.quorate.storage.log.disk.SegmentFile;
import io.quorate.storage.log.disk.SegmentNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log directory and checks that the log is intact.
 *
 * <p>A segment's first block gives its position in the block sequence, and supersedes blocks with the same or a higher
 * number in older segments. Segments without a valid first block are preallocated ones and may only come last.
 */
final class LogScan {
    private final LogFiles files;
    private final RecordVisitor visitor;
    private final ReadWindow window;
    private @Nullable SegmentChain chain;

    LogScan(LogFiles files, RecordVisitor visitor, ReadWindow window) {
        this.files = files;
        this.visitor = visitor;
        this.window = window;
    }

    /** Passes every record to the visitor. The caller must discard the records unless the log is intact. */
    ScanResult scan() throws IOException {
        try {
            List<String> names = files.names();
            List<SegmentChain.Start> starts = new ArrayList<>();
            for (long segmentId : SegmentNames.SEGMENT.ids(names)) {
                try (SegmentReader segment = new SegmentReader(files, segmentId, window)) {
                    ScanResult.Unusable unusable = check(segment, segmentId);
                    if (unusable != null) {
                        return unusable;
                    }
                    starts.add(new SegmentChain.Start(segmentId, segment.sizeBytes, segment.intactBlock(0)));
                }
            }
            return starts.isEmpty() ? withoutSegments(names) : withSegments(starts);
        } catch (UnreadableException e) {
            if (IoErrors.isEnvironmental(e)) {
                throw new IOException(e.segment + " " + e.getMessage(), e);
            }
            long last = chain == null ? 0 : chain.lastSequence();
            return ScanResult.corrupt(e.segment, e.offsetBytes, last, 0, String.valueOf(e.getMessage()));
        }
    }

    private static ScanResult.@Nullable Unusable check(SegmentReader segment, long segmentId)
            throws UnreadableException {
        String name = SegmentNames.SEGMENT.of(segmentId);
        if (!segment.hasAlignedSize()) {
            return ScanResult.corrupt(name, segment.sizeBytes, 0, 0, "the file is truncated");
        }
        BlockPrefix prefix = segment.prefix(0);
        if (prefix != null && prefix.segmentId() == segmentId && prefix.version() != BlockFormatV1.VERSION) {
            return ScanResult.unsupportedVersion(name, prefix.version());
        }
        return null;
    }

    private ScanResult withoutSegments(List<String> names) {
        List<Long> spares = SegmentNames.SPARE.ids(names);
        return spares.isEmpty()
                ? new ScanResult.New(List.of())
                : ScanResult.corrupt(SegmentNames.SPARE.of(spares.getLast()), 0, 0, 0, "all segments are missing");
    }

    private ScanResult withSegments(List<SegmentChain.Start> starts) throws IOException {
        List<SegmentChain.Start> written =
                starts.stream().filter(start -> start.first() != null).toList();
        List<SegmentChain.Start> unused = starts.subList(written.size(), starts.size());
        if (written.isEmpty()) {
            return scanUnwritten(unused);
        }
        if (!written.equals(starts.subList(0, written.size()))) {
            SegmentChain.Start corrupted = starts.stream()
                    .filter(start -> start.first() == null)
                    .findFirst()
                    .orElseThrow();
            long known = SegmentChain.firstBlock(written.getLast()).lastSequence();
            return ScanResult.corrupt(corrupted.name(), 0, 0, known, "the first block of the segment is invalid");
        }
        chain = new SegmentChain(files, window, visitor, written);
        return chain.read(unused);
    }

    /** Without any valid block, the log is new only if nothing but a torn first block (4 KiB) was ever written. */
    private ScanResult scanUnwritten(List<SegmentChain.Start> unused) throws IOException {
        for (SegmentChain.Start start : unused) {
            try (SegmentReader segment = new SegmentReader(files, start.segmentId(), window)) {
                long at = segment.header(0) == null ? SegmentFile.ALIGNMENT_BYTES : 0;
                while (!segment.endsBefore(at) && segment.isZeroed(at)) {
                    at += SegmentFile.ALIGNMENT_BYTES;
                }
                if (!segment.endsBefore(at)) {
                    return ScanResult.corrupt(start.name(), at, 0, 0, "no segment has a valid first block");
                }
            }
        }
        return new ScanResult.New(
                unused.stream().map(SegmentChain.Start::segmentId).toList());
    }
}
