package io.quorate.node.metadata.disk;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Version 1 of the controller snapshot file. Integers are big-endian.
 * <pre>
 * offset  size  field
 *      0     6  magic "QRMETA"
 *      6     2  version
 *      8     8  epoch
 *     16     8  index
 *     24     4  state length n
 *     28     n  state
 *   28+n     4  CRC32C of all preceding bytes
 * </pre>
 */
public final class SnapshotFormatV1 {
    private static final byte[] MAGIC = "QRMETA".getBytes(StandardCharsets.US_ASCII);
    private static final short VERSION = 1;
    private static final int HEADER_BYTES = 6 + 2 + 8 + 8 + 4;
    private static final int CHECKSUM_BYTES = 4;

    private SnapshotFormatV1() {}

    /** The state after the entry with this epoch and index. */
    public record Snapshot(long epoch, long index, Bytes state) {}

    public static byte[] encode(Snapshot snapshot) {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + snapshot.state().length() + CHECKSUM_BYTES);
        out.put(MAGIC).putShort(VERSION).putLong(snapshot.epoch()).putLong(snapshot.index());
        out.putInt(snapshot.state().length());
        snapshot.state().putTo(out);
        return out.putInt(Checksums.crc32c(out.slice(0, out.position()))).array();
    }

    /** Fails with a message that names the file if the content is not a valid snapshot. */
    public static Snapshot decode(Path name, byte[] file) throws IOException {
        if (file.length < HEADER_BYTES + CHECKSUM_BYTES || !Arrays.equals(file, 0, 6, MAGIC, 0, 6)) {
            throw new IOException("Snapshot " + name + " is truncated or is not a metadata snapshot");
        }
        ByteBuffer in = ByteBuffer.wrap(file, 6, file.length - 6);
        short version = in.getShort();
        if (version != VERSION) {
            throw new IOException("Snapshot " + name + " has format version " + version
                    + ", but this release reads version " + VERSION + "; start the release that wrote it");
        }
        int checked = file.length - CHECKSUM_BYTES;
        if (Checksums.crc32c(ByteBuffer.wrap(file, 0, checked)) != in.getInt(checked)) {
            throw new IOException("Snapshot " + name + " is corrupt (checksum mismatch)");
        }
        long epoch = in.getLong();
        long index = in.getLong();
        int length = in.getInt();
        if (length != checked - HEADER_BYTES) {
            throw new IOException("Snapshot " + name + " is corrupt (length mismatch)");
        }
        return new Snapshot(epoch, index, Bytes.copyOf(file, HEADER_BYTES, length));
    }
}
