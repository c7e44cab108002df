package io.quorate.server.store;

import io.quorate.api.Bytes;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.MalformedException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.CRC32C;

/** The stores' checksums: the trailing CRC32C of their metadata records, and SHA-256. */
public final class Checksum {
    private static final int SIZE_BYTES = Integer.BYTES;

    private Checksum() {}

    /** Returns the written bytes followed by their checksum. */
    static Bytes append(ByteWriter writer) {
        writer.fixed32(of(writer.asBuffer()));
        return writer.toBytes();
    }

    /** Verifies the trailing four-byte checksum; throws {@link MalformedException}. */
    static void check(Bytes encoded) {
        int end = encoded.length() - SIZE_BYTES;
        if (end < 0 || of(encoded.asBuffer().limit(end)) != encoded.asBuffer().getInt(end)) {
            throw new MalformedException("checksum mismatch");
        }
    }

    public static int of(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
