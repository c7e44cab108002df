package io.quorate.storage.log.block;

import io.quorate.core.Checksums;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The first 20 bytes of a block. They are the same in every format version, so that an unsupported version can be
 * distinguished from corruption. Integers are big-endian.
 * <pre>
 * offset  size  field
 *      0     4  magic "QLOG"
 *      4     1  format version of the block
 *      5     3  zero
 *      8     8  segment ID
 *     16     4  CRC32C of bytes 0 to 15
 * </pre>
 */
public record BlockPrefix(int version, long segmentId) {
    private static final int MAGIC = 0x514C_4F47; // QLOG
    private static final int CHECKED_BYTES = 16;

    public void write(ByteBuffer target, int offset) {
        target.putInt(offset, MAGIC);
        target.putInt(offset + 4, version << 24);
        target.putLong(offset + 8, segmentId);
        target.putInt(offset + CHECKED_BYTES, checksum(target, offset, CHECKED_BYTES));
    }

    /** Returns the prefix at an offset, or null if no block starts there. */
    static @Nullable public BlockPrefix read(ByteBuffer source, int offset) {
        if (source.getInt(offset) != MAGIC
                || source.getInt(offset + CHECKED_BYTES) != checksum(source, offset, CHECKED_BYTES)) {
            return null;
        }
        return new BlockPrefix(source.get(offset + 4) & 0xFF, source.getLong(offset + 8));
    }

    /** Returns the CRC32C of a range without moving the buffer's position. */
    static int checksum(ByteBuffer source, int offset, int length) {
        return Checksums.crc32c(source.slice(offset, length));
    }
}
