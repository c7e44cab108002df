package io.quorate.storage.store;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.MalformedException;

/**
 * Version 2 of a replica's metadata (meta) record. Integers are big-endian.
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
 */
public final class ReplicaStateV2 {
    static final int VERSION = 2;

    private static final int PREVIOUS_VERSION = 1;
    private static final int SIZE_BYTES = 54;

    private ReplicaStateV2() {}

    public static Bytes encode(ReplicaState state) {
        ReplicaMeta meta = state.meta();
        ByteWriter writer = new ByteWriter(SIZE_BYTES, SIZE_BYTES);
        writer.u8(VERSION);
        writer.fixed32(meta.partition());
        writer.fixed32(state.keyGeneration());
        writer.fixed32(meta.generation());
        writer.flag(meta.present());
        writer.fixed64(meta.term());
        writer.fixed64(meta.applied().term());
        writer.fixed64(meta.applied().index());
        writer.fixed64(meta.logTimeMillis());
        writer.fixed32(meta.idempotencyRecords());
        return Checksum.append(writer);
    }

    /** Reads versions 1 and 2; throws {@link MalformedException}. */
    public static ReplicaState decode(Bytes encoded) {
        boolean isPrevious = !encoded.isEmpty() && encoded.at(0) == PREVIOUS_VERSION;
        ByteReader reader = new ByteReader(encoded);
        reader.version("the replica meta record", isPrevious ? PREVIOUS_VERSION : VERSION);
        Checksum.check(encoded);
        int partition = reader.fixed32();
        int keyGeneration = reader.fixed32();
        int generation = reader.fixed32();
        boolean present = reader.flag();
        long term = reader.fixed64();
        LogPosition applied = new LogPosition(reader.fixed64(), reader.fixed64());
        long logTimeMillis = reader.fixed64();
        int idempotencyRecords = isPrevious ? 0 : reader.fixed32();
        reader.fixed32();
        reader.end();
        return new ReplicaState(
                new ReplicaMeta(partition, generation, present, term, applied, logTimeMillis, idempotencyRecords),
                keyGeneration);
    }
}
