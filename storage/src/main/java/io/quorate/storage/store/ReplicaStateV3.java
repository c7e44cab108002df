package io.quorate.storage.store;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.MalformedException;

/**
 * A replica's metadata (meta) record. Integers are big-endian. A replica without a clock offset is written in version 2:
 * <pre>
 * offset  size  field
 *      0     1  version
 *      1     4  partition
 *      5     4  key generation
 *      9     4  generation
 *     13     1  present
 *     14     8  term
 *     22    16  term and index of the last applied entry
 *     38     8  log time in milliseconds
 *     46     4  number of idempotency records (absent in version 1, read as 0)
 *     50     4  CRC32C of all preceding bytes
 * </pre>
 *
 * <p>Version 3 adds the clock offset:
 * <pre>
 *      0     1  version
 *      1     8  clock offset in milliseconds
 *      9     1  length of the next field (54)
 *     10    54  the record in version 2
 *     64     4  CRC32C of all preceding bytes
 * </pre>
 */
public final class ReplicaStateV3 {
    private static final int FIRST_VERSION = 1;
    private static final int VERSION_WITHOUT_OFFSET = 2;
    private static final int VERSION = 3;
    private static final int SIZE_BYTES = 68;

    private ReplicaStateV3() {}

    public static Bytes encode(ReplicaState state) {
        ReplicaMeta meta = state.meta();
        ByteWriter writer = new ByteWriter(SIZE_BYTES, SIZE_BYTES);
        if (meta.clockOffset().isNone()) {
            writer.u8(VERSION_WITHOUT_OFFSET);
            writer.fixed32(meta.partition());
            writer.fixed32(state.keyGeneration());
            writer.fixed32(meta.generation());
            writer.flag(meta.present());
            writer.fixed64(meta.term());
            writer.fixed64(meta.applied().term());
            writer.fixed64(meta.applied().index());
            writer.fixed64(meta.logTimeMillis());
            writer.fixed32(meta.idempotencyRecords());
        } else {
            writer.u8(VERSION);
            writer.fixed64(meta.clockOffset().millis());
            writer.bytes(encode(new ReplicaState(meta.with(ClockOffset.NONE), state.keyGeneration())), SIZE_BYTES);
        }
        return Checksum.append(writer);
    }

    /** Reads versions 1 to 3; throws {@link MalformedException}. */
    public static ReplicaState decode(Bytes encoded) {
        return decode(encoded, VERSION, ClockOffset.NONE);
    }

    private static ReplicaState decode(Bytes encoded, int lastVersion, ClockOffset offset) {
        ByteReader reader = new ByteReader(encoded);
        int version = reader.version("the replica meta record", FIRST_VERSION, lastVersion);
        Checksum.check(encoded);
        ReplicaState state;
        if (version == VERSION) {
            ClockOffset stored = new ClockOffset(reader.fixed64());
            state = decode(reader.bytes(SIZE_BYTES), VERSION_WITHOUT_OFFSET, stored);
        } else {
            int partition = reader.fixed32();
            int keyGeneration = reader.fixed32();
            ReplicaMeta meta = new ReplicaMeta(
                    partition,
                    reader.fixed32(),
                    reader.flag(),
                    reader.fixed64(),
                    new LogPosition(reader.fixed64(), reader.fixed64()),
                    reader.fixed64(),
                    offset,
                    version == FIRST_VERSION ? 0 : reader.fixed32());
            state = new ReplicaState(meta, keyGeneration);
        }
        reader.fixed32();
        reader.end();
        return state;
    }
}
