package io.quorate.storage.store;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.MalformedException;

/** The trailing CRC32C of the stores' metadata records. */
final class Checksum {
    private static final int SIZE_BYTES = Integer.BYTES;

    private Checksum() {}

    /** Returns the written bytes followed by their checksum. */
    static Bytes append(ByteWriter writer) {
        writer.fixed32(Checksums.crc32c(writer.asBuffer()));
        return writer.toBytes();
    }

    /** Verifies the trailing four-byte checksum; throws {@link MalformedException}. */
    static void check(Bytes encoded) {
        int end = encoded.length() - SIZE_BYTES;
        if (end < 0
                || Checksums.crc32c(encoded.asBuffer().limit(end))
                        != encoded.asBuffer().getInt(end)) {
            throw new MalformedException("checksum mismatch");
        }
    }
}
