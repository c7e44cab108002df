package io.quorate.storage.log.block;

import io.quorate.api.Bytes;
import io.quorate.storage.log.disk.SegmentFile;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Version 1 of the log block format. Integers are big-endian.
 * <pre>
 * offset  size  field
 *      0    20  {@link BlockPrefix}
 *     20     8  log ID
 *     28     8  block number
 *     36     8  number of the last durable block
 *     44     8  sequence number of the first record
 *     52     4  record count
 *     56     4  payload length
 *     60     4  CRC32C of the payload
 *     64     4  CRC32C of bytes 0 to 63
 *     68        payload: for each record, its length (4) and its bytes
 *               zero padding to a multiple of 4 KiB
 * </pre>
 *
 * <p>The header has its own checksum and fits in one sector, so a block with a lost payload still proves that the
 * blocks before it were durable.
 */
public final class BlockFormatV1 {
    public static final int VERSION = 1;
    public static final int HEADER_BYTES = 68;
    public static final int FRAME_BYTES = 4;
    public static final int MAX_RECORD_BYTES = 4 << 20;
    static final int MAX_PAYLOAD_BYTES = SegmentFile.aligned(MAX_RECORD_BYTES + SegmentFile.ALIGNMENT_BYTES);

    private static final int LOG_ID = 20;
    private static final int NUMBER = 28;
    private static final int DURABLE_NUMBER = 36;
    private static final int FIRST_SEQUENCE = 44;
    private static final int RECORD_COUNT = 52;
    private static final int PAYLOAD_BYTES = 56;
    private static final int PAYLOAD_CHECKSUM = 60;
    private static final int HEADER_CHECKSUM = 64;

    private BlockFormatV1() {}

    /** The on-disk size of a block with a single record. */
    public static int blockBytesFor(int recordBytes) {
        return SegmentFile.aligned(HEADER_BYTES + FRAME_BYTES + recordBytes);
    }

    static void writeHeader(BlockHeader header, ByteBuffer block) {
        new BlockPrefix(VERSION, header.segmentId()).write(block, 0);
        block.putLong(LOG_ID, header.logId());
        block.putLong(NUMBER, header.number());
        block.putLong(DURABLE_NUMBER, header.durableNumber());
        block.putLong(FIRST_SEQUENCE, header.firstSequence());
        block.putInt(RECORD_COUNT, header.recordCount());
        block.putInt(PAYLOAD_BYTES, header.payloadBytes());
        block.putInt(PAYLOAD_CHECKSUM, header.payloadChecksum());
        block.putInt(HEADER_CHECKSUM, BlockPrefix.checksum(block, 0, HEADER_CHECKSUM));
    }

    /** Fills the target with an unpadded block of one record. It is in no segment, so its ID and its numbers are 0. */
    public static void writeSingle(long logId, long sequence, ByteBuffer record, ByteBuffer block) {
        writeRecord(record, block.position(HEADER_BYTES));
        int payloadBytes = FRAME_BYTES + record.remaining();
        int checksum = BlockPrefix.checksum(block, HEADER_BYTES, payloadBytes);
        writeHeader(new BlockHeader(0, logId, 0, 0, sequence, 1, payloadBytes, checksum), block);
    }

    /** Returns the header at an offset, or null if it is absent, corrupt or of another version. */
    static @Nullable public BlockHeader readHeader(ByteBuffer source, int offset) {
        BlockPrefix prefix = BlockPrefix.read(source, offset);
        if (prefix == null
                || prefix.version() != VERSION
                || source.getInt(offset + HEADER_CHECKSUM) != BlockPrefix.checksum(source, offset, HEADER_CHECKSUM)) {
            return null;
        }
        BlockHeader header = new BlockHeader(
                prefix.segmentId(),
                source.getLong(offset + LOG_ID),
                source.getLong(offset + NUMBER),
                source.getLong(offset + DURABLE_NUMBER),
                source.getLong(offset + FIRST_SEQUENCE),
                source.getInt(offset + RECORD_COUNT),
                source.getInt(offset + PAYLOAD_BYTES),
                source.getInt(offset + PAYLOAD_CHECKSUM));
        return header.payloadBytes() >= 0 && header.payloadBytes() <= MAX_PAYLOAD_BYTES ? header : null;
    }

    /** Whether the payload of the block at an offset matches the checksum in its header. */
    public static boolean payloadIntact(BlockHeader header, ByteBuffer source, int offset) {
        return BlockPrefix.checksum(source, offset + HEADER_BYTES, header.payloadBytes()) == header.payloadChecksum();
    }

    static void writeRecord(ByteBuffer record, ByteBuffer payload) {
        payload.putInt(record.remaining());
        int start = record.position();
        payload.put(record);
        record.position(start);
    }

    /** Passes the records of a valid block to the visitor, in order. */
    public static void readRecords(BlockHeader header, ByteBuffer source, int offset, RecordVisitor visitor) {
        ByteBuffer payload = source.slice(offset + HEADER_BYTES, header.payloadBytes());
        for (int i = 0; i < header.recordCount(); i++) {
            byte[] record = new byte[payload.getInt()];
            payload.get(record);
            visitor.record(header.firstSequence() + i, Bytes.wrap(record));
        }
    }
}
