package io.quorate.storage.log;

import io.quorate.storage.log.block.BlockBuffer;
import io.quorate.storage.log.block.BlockFormatV1;
import io.quorate.storage.log.block.BlockHeader;
import io.quorate.storage.log.block.BlockPrefix;
import io.quorate.storage.log.block.RecordVisitor;
import io.quorate.storage.log.disk.LogFiles;
import io.quorate.storage.log.disk.SegmentFile;
import io.quorate.storage.log.disk.SegmentNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads the blocks of one segment. Only one reader at a time may use a {@link ReadWindow}. */
final class SegmentReader implements AutoCloseable {
    private static final int READ_AHEAD_BYTES = 1 << 20;

    private final long segmentId;
    private final SegmentFile file;
    final long sizeBytes;
    private final ReadWindow window;

    /** The range of the file that the window holds. */
    private long start;

    private long end;

    SegmentReader(LogFiles files, long segmentId, ReadWindow window) throws IOException {
        this.segmentId = segmentId;
        this.window = window;
        file = files.open(SegmentNames.SEGMENT.of(segmentId));
        sizeBytes = file.sizeBytes();
    }

    boolean hasAlignedSize() {
        return sizeBytes > 0 && sizeBytes % SegmentFile.ALIGNMENT_BYTES == 0;
    }

    boolean endsBefore(long offset) {
        return offset + SegmentFile.ALIGNMENT_BYTES > sizeBytes;
    }

    /** Returns the version-independent block prefix at an offset, or null if there is none. */
    @Nullable BlockPrefix prefix(long offset) throws UnreadableException {
        int index = load(offset, SegmentFile.ALIGNMENT_BYTES);
        return BlockPrefix.read(window.bytes, index);
    }

    /** Returns the block header at an offset, or null if there is none with this segment's ID. */
    @Nullable BlockHeader header(long offset) throws UnreadableException {
        int index = load(offset, SegmentFile.ALIGNMENT_BYTES);
        BlockHeader header = BlockFormatV1.readHeader(window.bytes, index);
        return header != null && header.segmentId() == segmentId ? header : null;
    }

    /** Returns the block header at an offset if both header and payload are valid, otherwise null. */
    @Nullable BlockHeader intactBlock(long offset) throws UnreadableException {
        BlockHeader header = header(offset);
        if (header == null || offset + header.blockBytes() > sizeBytes) {
            return null;
        }
        int index = load(offset, header.blockBytes());
        return BlockFormatV1.payloadIntact(header, window.bytes, index) ? header : null;
    }

    /** Passes the records of a valid block to the visitor. */
    void records(BlockHeader header, long offset, RecordVisitor visitor) throws UnreadableException {
        int index = load(offset, header.blockBytes());
        BlockFormatV1.readRecords(header, window.bytes, index, visitor);
    }

    /** Copies the records of a valid block into a buffer that is at least as large. */
    void copy(BlockHeader header, long offset, BlockBuffer target) throws UnreadableException {
        int index = load(offset, header.blockBytes());
        target.copyPayload(header, window.bytes, index + BlockFormatV1.HEADER_BYTES);
    }

    /** Whether the 4 KiB at an offset are all zeros. */
    boolean isZeroed(long offset) throws UnreadableException {
        int index = load(offset, SegmentFile.ALIGNMENT_BYTES);
        ByteBuffer bytes = window.bytes;
        for (int i = 0; i < SegmentFile.ALIGNMENT_BYTES; i += Long.BYTES) {
            if (bytes.getLong(index + i) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Loads a range of the file unless it is already in the window, and returns its index there. */
    private int load(long offset, int length) throws UnreadableException {
        if (offset < start || offset + length > end) {
            end = start;
            int loading = (int) Math.min(Math.max(length, READ_AHEAD_BYTES), sizeBytes - offset);
            if (loading > window.bytes.capacity()) {
                window.bytes = SegmentFile.buffer(loading);
            }
            try {
                file.read(window.bytes.clear().limit(loading), offset);
            } catch (IOException e) {
                throw new UnreadableException(SegmentNames.SEGMENT.of(segmentId), offset, e);
            }
            window.bytes.clear();
            start = offset;
            end = offset + loading;
        }
        return (int) (offset - start);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** An I/O error at a known offset of a segment. */
    static final class UnreadableException extends IOException {
        final String segment;
        final long offsetBytes;

        UnreadableException(String segment, long offsetBytes, IOException cause) {
            super("cannot be read: " + cause.getMessage(), cause);
            this.segment = segment;
            this.offsetBytes = offsetBytes;
        }
    }

    /** A read-ahead buffer, shared by the readers of consecutive segments. */
    static final class ReadWindow {
        private ByteBuffer bytes = SegmentFile.buffer(SegmentFile.ALIGNMENT_BYTES);
    }
}
