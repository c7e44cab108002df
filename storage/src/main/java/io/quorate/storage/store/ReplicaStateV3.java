package io.quorate.storage.store;

import io.quorate.api.Bytes;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.MalformedException;

/**
 * Version 3 of a replica's meta record, which adds the clock offset.
 * <pre>
 * offset  size  field
 *      0     1  version
 *      1     8  clock offset in milliseconds
 *      9     1  length of the next field (54)
 *     10    54  the {@link ReplicaStateV2} record
 *     64     4  CRC32C of all preceding bytes
 * </pre>
 *
 * <p>A replica without an offset is written in version 2.
 */
public final class ReplicaStateV3 {
    private static final int VERSION = 3;
    private static final int SIZE_BYTES = 68;

    private ReplicaStateV3() {}

    public static Bytes encode(ReplicaState state) {
        ClockOffset offset = state.meta().clockOffset();
        if (offset.isNone()) {
            return ReplicaStateV2.encode(state);
        }
        ByteWriter writer = new ByteWriter(SIZE_BYTES, SIZE_BYTES);
        writer.u8(VERSION);
        writer.fixed64(offset.millis());
        writer.bytes(ReplicaStateV2.encode(state), SIZE_BYTES);
        return Checksum.append(writer);
    }

    /** Reads versions 1 to 3; throws {@link MalformedException}. */
    public static ReplicaState decode(Bytes encoded) {
        if (encoded.isEmpty() || Byte.toUnsignedInt(encoded.at(0)) < VERSION) {
            return ReplicaStateV2.decode(encoded);
        }
        ByteReader reader = new ByteReader(encoded);
        reader.version("the replica meta record", VERSION);
        Checksum.check(encoded);
        ClockOffset offset = new ClockOffset(reader.fixed64());
        ReplicaState state = ReplicaStateV2.decode(reader.bytes(SIZE_BYTES));
        reader.fixed32();
        reader.end();
        return new ReplicaState(state.meta().with(offset), state.keyGeneration());
    }
}
