package io.quorate.platform.net;

import io.netty.buffer.ByteBuf;

/** Follows the boundaries of the TLS records in a connection's input (RFC 8446, section 5). */
final class TlsRecords {
    private static final int ALERT = 21;
    private static final int HANDSHAKE = 22;
    private static final int APPLICATION_DATA = 23;
    private static final int HEADER_BYTES = 5;

    /** TLS 1.3 encrypts the type of a record, so only its length shows an alert: two bytes, the type and the tag. */
    private static final int ALERT_BYTES = 19;

    /** The JDK adds 16 bytes of padding. */
    private static final int PADDED_ALERT_BYTES = ALERT_BYTES + 16;

    private int type = -1;
    private boolean isPlaintext;
    private boolean followsData;
    private int headerBytes;
    private int length;
    private int remaining;

    /** Takes the next input, and returns whether it ends with a record that may be a {@code close_notify} after data. */
    boolean mayEndWithCloseNotify(ByteBuf input) {
        int index = input.readerIndex();
        while (index < input.writerIndex() && !isPlaintext) {
            if (remaining > 0) {
                int skipped = Math.min(remaining, input.writerIndex() - index);
                remaining -= skipped;
                index += skipped;
            } else {
                readHeader(input.getUnsignedByte(index++));
            }
        }
        return input.isReadable()
                && followsData
                && remaining == 0
                && headerBytes == 0
                && (type == ALERT || length == ALERT_BYTES || length == PADDED_ALERT_BYTES);
    }

    private void readHeader(int next) {
        if (headerBytes == 0) {
            isPlaintext = type < 0 && next != HANDSHAKE;
            followsData |= type == APPLICATION_DATA;
            type = next;
        }
        length = (length << Byte.SIZE | next) & 0xffff;
        headerBytes = (headerBytes + 1) % HEADER_BYTES;
        remaining = headerBytes == 0 ? length : 0;
    }
}
