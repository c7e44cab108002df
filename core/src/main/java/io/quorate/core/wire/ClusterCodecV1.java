package io.quorate.core.wire;

import io.quorate.api.Limits;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;

/** Encodes the partition numbers, log positions and clock offsets that several formats share. */
final class ClusterCodecV1 {
    private ClusterCodecV1() {}

    static void writePartition(ByteWriter writer, int partition) {
        if (partition >= Limits.MAX_PARTITIONS) {
            throw new IllegalArgumentException("invalid partition " + partition);
        }
        writer.nonNegative(partition);
    }

    static int readPartition(ByteReader reader) {
        int partition = reader.nonNegativeInt();
        if (partition >= Limits.MAX_PARTITIONS) {
            throw reader.malformed("invalid partition " + partition);
        }
        return partition;
    }

    /** Writes a number of partitions that no reader uses. Release 0.6.0 requires it to be valid. */
    static void writeUnusedPartitions(ByteWriter writer) {
        writer.nonNegative(1);
    }

    static void writePosition(ByteWriter writer, LogPosition position) {
        writer.nonNegative(position.term());
        writer.nonNegative(position.index());
    }

    static LogPosition readPosition(ByteReader reader) {
        return new LogPosition(reader.nonNegative(), reader.nonNegative());
    }

    /** Reads a clock offset, which is written only if it is not zero. */
    static ClockOffset readClockOffset(ByteReader reader) {
        ClockOffset offset = new ClockOffset(reader.zigzag());
        if (offset.isNone()) {
            throw reader.malformed("explicit clock offset of 0");
        }
        return offset;
    }
}
