package io.quorate.core.wire;

import io.quorate.api.Bytes;
import java.util.List;

/**
 * One step in the transfer of a large message between workers. Its frame has the checksum.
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
    private static final Codec<TransferPacketV1> FIELDS = Codec.record(f -> new TransferPacketV1(
            f.field(Codec.enumeration("packet kind", 0, List.of(Kind.values())), TransferPacketV1::kind),
            f.field(Codecs.FIXED64, TransferPacketV1::transfer),
            f.field(Codecs.FIXED64, TransferPacketV1::requestId),
            f.field(Codecs.LONG, TransferPacketV1::number),
            f.field(Codecs.bytes(WireLimits.MAX_ENCODED_BYTES), TransferPacketV1::data)));
    private static final Codec<TransferPacketV1> PACKET = Codec.versioned("a transfer packet", VERSION, FIELDS);

    public static boolean isPacket(Bytes payload) {
        return !payload.isEmpty() && payload.at(0) < 0;
    }

    public Bytes encode() {
        return PACKET.encode(this);
    }

    public static TransferPacketV1 decode(Bytes payload) {
        return PACKET.decode(payload);
    }
}
