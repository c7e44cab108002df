package io.quorate.core.wire;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.message.Replication;
import io.quorate.core.message.Replication.SnapshotChunk;
import java.util.List;

/**
 * Encodes a batch of replication requests. This is on the hot path, so it is written by hand.
 * <pre>
 * batch = count (kind:u8 partition term leader:member body)...
 * body  = APPEND: logTime:zigzag previous:position (previous.index - commitIndex):zigzag count entry...
 *       | SNAPSHOT_CHUNK: transfer position logTime:zigzag idempotencyRecords sequence last:flag forced:flag data:bytes
 *       | LEASE_REQUEST: sentNanos:fixed64 | CHECKSUM_REQUEST: comparison | REPAIR_REQUEST, TRACE: index
 * </pre>
 */
final class ReplicationRequestCodecV1 {
    private static final int LEASE_REQUEST = 2;
    private static final int SNAPSHOT_CHUNK = 3;
    private static final int CHECKSUM_REQUEST = 4;
    private static final int REPAIR_REQUEST = 5;
    private static final int TRACE = 6;

    private static final int APPEND = 7;

    /** A non-zero clock offset (zigzag), then the body of a snapshot chunk. */
    private static final int OFFSET_SNAPSHOT_CHUNK = 8;

    private static final int MIN_BYTES = 5;

    private ReplicationRequestCodecV1() {}

    static void write(ByteWriter writer, List<Replication.Request> requests) {
        MemberTable members = new MemberTable();
        writer.list(requests, WireLimits.MAX_BATCH, (into, request) -> writeRequest(into, request, members));
    }

    static List<Replication.Request> read(ByteReader reader) {
        MemberTable members = new MemberTable();
        return reader.list(WireLimits.MAX_BATCH, MIN_BYTES, from -> readRequest(from, members));
    }

    private static void writeRequest(ByteWriter writer, Replication.Request request, MemberTable members) {
        switch (request) {
            case Replication.Append append -> {
                head(writer, APPEND, request, members);
                writeAppend(writer, append);
            }
            case Replication.LeaseRequest lease -> {
                head(writer, LEASE_REQUEST, request, members);
                writer.fixed64(lease.sentNanos());
            }
            case SnapshotChunk chunk -> {
                boolean hasOffset = !chunk.clockOffset().isNone();
                head(writer, hasOffset ? OFFSET_SNAPSHOT_CHUNK : SNAPSHOT_CHUNK, request, members);
                chunk(chunk.partition(), chunk.term(), chunk.leader(), hasOffset)
                        .write(writer, chunk);
            }
            case Replication.ChecksumRequest checksum -> {
                head(writer, CHECKSUM_REQUEST, request, members);
                writer.varint(checksum.comparison());
            }
            case Replication.RepairRequest repair -> {
                head(writer, REPAIR_REQUEST, request, members);
                writer.nonNegative(repair.atLeastIndex());
            }
            case Replication.Trace trace -> {
                head(writer, TRACE, request, members);
                writer.nonNegative(trace.index());
            }
        }
    }

    private static Replication.Request readRequest(ByteReader reader, MemberTable members) {
        int kind = reader.u8();
        int partition = ClusterCodecV1.readPartition(reader);
        long term = reader.nonNegative();
        Member leader = members.readInline(reader);
        return switch (kind) {
            case APPEND -> readAppend(reader, partition, term, leader);
            case LEASE_REQUEST -> new Replication.LeaseRequest(partition, term, leader, reader.fixed64());
            case SNAPSHOT_CHUNK, OFFSET_SNAPSHOT_CHUNK ->
                chunk(partition, term, leader, kind == OFFSET_SNAPSHOT_CHUNK).read(reader);
            case CHECKSUM_REQUEST -> new Replication.ChecksumRequest(partition, term, leader, reader.varint());
            case TRACE -> new Replication.Trace(partition, term, leader, reader.nonNegative());
            case REPAIR_REQUEST -> new Replication.RepairRequest(partition, term, leader, reader.nonNegative());
            default -> throw reader.unknown("replication request kind", kind);
        };
    }

    private static void writeAppend(ByteWriter writer, Replication.Append append) {
        writer.zigzag(append.logTimeMillis());
        ClusterCodecV1.writePosition(writer, append.previous());
        writer.below(append.previous().index(), append.commitIndex());
        writer.list(append.entries(), WireLimits.MAX_ENTRIES, EntryCodecV1::write);
    }

    private static Replication.Request readAppend(ByteReader reader, int partition, long term, Member leader) {
        long logTimeMillis = reader.zigzag();
        LogPosition previous = ClusterCodecV1.readPosition(reader);
        long commitIndex = reader.below(previous.index());
        List<Entry> entries = reader.list(WireLimits.MAX_ENTRIES, EntryCodecV1.MIN_BYTES, EntryCodecV1::read);
        return new Replication.Append(partition, term, leader, previous, commitIndex, entries, logTimeMillis);
    }

    private static Codec<SnapshotChunk> chunk(int partition, long term, Member leader, boolean hasOffset) {
        return Codec.record(f -> {
            var offset = f.fieldIf(hasOffset, Codecs.NON_ZERO_OFFSET, SnapshotChunk::clockOffset, ClockOffset.NONE);
            return new SnapshotChunk(
                    partition,
                    term,
                    leader,
                    f.field(Codecs.UNSIGNED, SnapshotChunk::transfer),
                    f.field(Codecs.POSITION, SnapshotChunk::position),
                    f.field(Codecs.ZIGZAG, SnapshotChunk::logTimeMillis),
                    offset,
                    f.field(Codecs.INT, SnapshotChunk::idempotencyRecords),
                    f.field(Codecs.INT, SnapshotChunk::sequence),
                    f.field(Codecs.FLAG, SnapshotChunk::last),
                    f.field(Codecs.FLAG, SnapshotChunk::forced),
                    f.field(Codecs.bytes(WireLimits.MAX_ENCODED_BYTES), SnapshotChunk::data));
        });
    }

    private static void head(ByteWriter writer, int kind, Replication.Request request, MemberTable members) {
        writer.u8(kind);
        ClusterCodecV1.writePartition(writer, request.partition());
        writer.nonNegative(request.term());
        members.writeInline(writer, request.leader());
    }
}
