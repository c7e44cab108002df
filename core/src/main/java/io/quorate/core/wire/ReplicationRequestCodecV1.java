package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.message.Replication;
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
            case Replication.SnapshotChunk chunk -> {
                head(writer, chunk.clockOffset().isNone() ? SNAPSHOT_CHUNK : OFFSET_SNAPSHOT_CHUNK, request, members);
                writeChunk(writer, chunk);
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
            case SNAPSHOT_CHUNK -> readChunk(reader, partition, term, leader, ClockOffset.NONE);
            case OFFSET_SNAPSHOT_CHUNK ->
                readChunk(reader, partition, term, leader, ClusterCodecV1.readClockOffset(reader));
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

    private static void writeChunk(ByteWriter writer, Replication.SnapshotChunk chunk) {
        if (!chunk.clockOffset().isNone()) {
            writer.zigzag(chunk.clockOffset().millis());
        }
        writer.varint(chunk.transfer());
        ClusterCodecV1.writePosition(writer, chunk.position());
        writer.zigzag(chunk.logTimeMillis());
        writer.nonNegative(chunk.idempotencyRecords());
        writer.nonNegative(chunk.sequence());
        writer.flag(chunk.last());
        writer.flag(chunk.forced());
        writer.bytes(chunk.data(), WireLimits.MAX_ENCODED_BYTES);
    }

    private static Replication.Request readChunk(
            ByteReader reader, int partition, long term, Member leader, ClockOffset offset) {
        long transfer = reader.varint();
        LogPosition position = ClusterCodecV1.readPosition(reader);
        long logTimeMillis = reader.zigzag();
        int idempotencyRecords = reader.nonNegativeInt();
        int sequence = reader.nonNegativeInt();
        boolean last = reader.flag();
        boolean forced = reader.flag();
        Bytes data = reader.bytes(WireLimits.MAX_ENCODED_BYTES);
        return new Replication.SnapshotChunk(
                partition,
                term,
                leader,
                transfer,
                position,
                logTimeMillis,
                offset,
                idempotencyRecords,
                sequence,
                last,
                forced,
                data);
    }

    private static void head(ByteWriter writer, int kind, Replication.Request request, MemberTable members) {
        writer.u8(kind);
        ClusterCodecV1.writePartition(writer, request.partition());
        writer.nonNegative(request.term());
        members.writeInline(writer, request.leader());
    }
}
