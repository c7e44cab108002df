package io.quorate.server.log.block;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The first 20 bytes of a block, the same in every version of the format: magic (4), version (1), zeros (3), use number
 * (8), CRC32C of these (4), big-endian. They tell a block of another version from damage.
 *
 * @param version the version of the format of the whole block
 * @param segmentId the use of the segment in which it was written
 */
public record BlockPrefix(int version, long segmentId) {
    static final int BYTES = 20;

    private static final int MAGIC = 0x514C_4F47; // QLOG
    private static final int CHECKED_BYTES = 16;

    public void write(ByteBuffer target, int offset) {
        target.putInt(offset, MAGIC);
        target.putInt(offset + 4, version << 24);
        target.putLong(offset + 8, segmentId);
        target.putInt(offset + CHECKED_BYTES, checksum(target, offset, CHECKED_BYTES));
    }

    /** Reads the prefix at an offset, or null when no block begins there. */
    static @Nullable public BlockPrefix read(ByteBuffer source, int offset) {
        if (source.getInt(offset) != MAGIC
                || source.getInt(offset + CHECKED_BYTES) != checksum(source, offset, CHECKED_BYTES)) {
            return null;
        }
        return new BlockPrefix(source.get(offset + 4) & 0xFF, source.getLong(offset + 8));
    }

    /** The CRC32C of a part of a buffer, without moving its position. */
    static int checksum(ByteBuffer source, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(source.slice(offset, length));
        return (int) crc.getValue();
    }
}
