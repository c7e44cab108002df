package io.quorate.storage.log.block;

import io.quorate.storage.log.disk.SegmentFile;
import java.nio.ByteBuffer;

/** An aligned off-heap buffer in which one block is assembled. */
public final class BlockBuffer {
    private static final byte[] ZEROS = new byte[SegmentFile.ALIGNMENT_BYTES];

    private final ByteBuffer bytes;
    private long firstSequence;
    private int recordCount;

    public BlockBuffer(int capacityBytes) {
        bytes = SegmentFile.buffer(SegmentFile.aligned(capacityBytes));
        reset(0);
    }

    /** Empties the buffer; the next record gets {@code firstSequence}. */
    public void reset(long firstSequence) {
        this.firstSequence = firstSequence;
        recordCount = 0;
        bytes.clear().position(BlockFormatV1.HEADER_BYTES);
    }

    public boolean fits(int recordBytes) {
        return bytes.remaining() >= BlockFormatV1.FRAME_BYTES + recordBytes;
    }

    public void add(ByteBuffer record) {
        BlockFormatV1.writeRecord(record, bytes);
        recordCount++;
    }

    /** Replaces the content with the payload, at {@code offset}, of a block that was read from disk. */
    public void copyPayload(BlockHeader header, ByteBuffer source, int offset) {
        reset(header.firstSequence());
        bytes.put(source.slice(offset, header.payloadBytes()));
        recordCount = header.recordCount();
    }

    public boolean isEmpty() {
        return recordCount == 0;
    }

    public int recordCount() {
        return recordCount;
    }

    public long firstSequence() {
        return firstSequence;
    }

    public long lastSequence() {
        return firstSequence + recordCount - 1;
    }

    public int payloadBytes() {
        return bytes.position() - BlockFormatV1.HEADER_BYTES;
    }

    /** The length of the sealed block, padding included. */
    public int blockBytes() {
        return SegmentFile.aligned(bytes.position());
    }

    public int capacityBytes() {
        return bytes.capacity();
    }

    /** Writes the header and padding and returns the complete block, which is valid until the next reset. */
    public ByteBuffer seal(long segmentId, long logId, long number, long durableNumber) {
        int payloadBytes = payloadBytes();
        int checksum = BlockPrefix.checksum(bytes, BlockFormatV1.HEADER_BYTES, payloadBytes);
        BlockFormatV1.writeHeader(
                new BlockHeader(
                        segmentId, logId, number, durableNumber, firstSequence, recordCount, payloadBytes, checksum),
                bytes);
        ByteBuffer block = bytes.duplicate();
        block.limit(blockBytes());
        block.put(ZEROS, 0, block.remaining());
        return block.flip();
    }
}
