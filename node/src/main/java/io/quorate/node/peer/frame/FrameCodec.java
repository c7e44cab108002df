package io.quorate.node.peer.frame;

import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The frame format. Integers are big-endian.
 * <pre>
 * offset  size  field
 *      0     4  payload length
 *      4     1  {@link Frame.Kind} code
 *      5     1  protocol version
 *      6     4  CRC32C of bytes 0 to 5 and the payload
 *     10        payload
 * </pre>
 */
public final class FrameCodec {
    public static final int HEADER_BYTES = 10;

    /** The only version of the protocol. New messages depend on the feature level instead. */
    public static final int VERSION = 1;

    static final int KIND_OFFSET = 4;
    static final int VERSION_OFFSET = 5;
    static final int CHECKSUM_OFFSET = 6;

    private FrameCodec() {}

    public static int sizeBytes(Frame frame) {
        return HEADER_BYTES + frame.payload().length();
    }

    public static int sizeBytes(List<Frame> frames) {
        int sizeBytes = 0;
        for (Frame frame : frames) {
            sizeBytes += sizeBytes(frame);
        }
        return sizeBytes;
    }

    public static void encode(Frame frame, ByteBuf out) {
        int length = frame.payload().length();
        out.ensureWritable(HEADER_BYTES + length);
        int start = out.writerIndex();
        out.writeInt(length);
        out.writeByte(frame.kind().code());
        out.writeByte(VERSION);
        int body = start + HEADER_BYTES;
        frame.payload().putTo(out.internalNioBuffer(body, length));
        CRC32C checksum = new CRC32C();
        checksum.update(out.internalNioBuffer(start, CHECKSUM_OFFSET));
        checksum.update(out.internalNioBuffer(body, length));
        out.writeInt((int) checksum.getValue());
        out.writerIndex(body + length);
    }

    static int checksum(byte[] header, byte[] payload) {
        CRC32C checksum = new CRC32C();
        checksum.update(header, 0, CHECKSUM_OFFSET);
        checksum.update(payload);
        return (int) checksum.getValue();
    }
}
