package io.quorate.core.wire;

import io.quorate.api.Bytes;
import java.util.List;

/**
 * One step in the transfer of a large message between workers. Its frame has the checksum.
 *
 * <pre>
 * packet = 0x81 kind:u8 transfer:fixed64 requestId:fixed64 number data:bytes
 * </pre>
 *
 * <p>The first byte is the version with the highest bit set, which distinguishes a packet from a whole message.
 *
 * @param transfer chosen by the sender of the message
 * @param requestId the forwarded request that the message contains or answers
 */
public record TransferPacketV1(Kind kind, long transfer, long requestId, long number, Bytes data) {

    /** The order is part of the format. */
    public enum Kind {
        /** Sender → receiver: the decoded message takes {@code number} bytes of memory. */
        OFFER,
        /** Sender → receiver: the fragment with that {@code number}, counted from 0. */
        FRAGMENT,
        /** Receiver → sender: the fragments below {@code number} may be sent. It is 0 while the receiver waits for memory. */
        CREDIT,
        /** Receiver → sender: the message exceeds the receiver's limit of {@code number} bytes. */
        REFUSAL
    }

    private static final int VERSION = 0x81;
    private static final int MAX_HEADER_BYTES = 32;
    private static final List<Kind> KINDS = List.of(Kind.values());

    public static boolean isPacket(Bytes payload) {
        return !payload.isEmpty() && payload.at(0) < 0;
    }

    public Bytes encode() {
        ByteWriter writer = new ByteWriter(MAX_HEADER_BYTES + data.length(), WireLimits.MAX_ENCODED_BYTES);
        writer.u8(VERSION);
        writer.u8(KINDS.indexOf(kind));
        writer.fixed64(transfer);
        writer.fixed64(requestId);
        writer.nonNegative(number);
        writer.bytes(data, WireLimits.MAX_ENCODED_BYTES);
        return writer.finish();
    }

    public static TransferPacketV1 decode(Bytes payload) {
        ByteReader reader = new ByteReader(payload);
        reader.version("a transfer packet", VERSION);
        int kind = reader.u8();
        if (kind >= KINDS.size()) {
            throw reader.unknown("packet kind", kind);
        }
        var packet = new TransferPacketV1(
                KINDS.get(kind),
                reader.fixed64(),
                reader.fixed64(),
                reader.nonNegative(),
                reader.bytes(WireLimits.MAX_ENCODED_BYTES));
        reader.end();
        return packet;
    }
}
