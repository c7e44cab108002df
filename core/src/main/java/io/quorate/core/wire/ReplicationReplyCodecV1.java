package io.quorate.core.wire;

import io.quorate.core.cluster.Member;
import io.quorate.core.message.Replication;
import java.util.List;

/**
 * Encodes a batch of replication replies. This is on the hot path, so it is written by hand.
 * <pre>
 * batch = count (kind:u8 partition term from:member body)...
 * body  = APPENDED: index (index - appliedIndex):zigzag | MISMATCH: hint | DEPOSED, NO_REPLICA: empty
 *       | LEASE_GRANTED: sentNanos:fixed64 | SNAPSHOT_ACK: transfer sequence:zigzag
 *       | CHECKSUM_REPLY: comparison index digest:fixed64 | TRACED: index onDiskNanos appliedNanos
 *       | BACKLOG: percent:u8 | WRITTEN, from feature level 8: index
 * </pre>
 */
final class ReplicationReplyCodecV1 {
    private static final int APPENDED = 1;
    private static final int MISMATCH = 2;
    private static final int DEPOSED = 3;
    private static final int NO_REPLICA = 4;
    private static final int LEASE_GRANTED = 5;
    private static final int SNAPSHOT_ACK = 6;
    private static final int CHECKSUM_REPLY = 7;
    private static final int TRACED = 8;
    private static final int BACKLOG = 9;
    private static final int WRITTEN = 10;

    private static final int MIN_BYTES = 4;

    private ReplicationReplyCodecV1() {}

    static void write(ByteWriter writer, List<Replication.Reply> replies) {
        MemberTable members = new MemberTable();
        writer.list(replies, WireLimits.MAX_BATCH, (into, reply) -> writeReply(into, reply, members));
    }

    static List<Replication.Reply> read(ByteReader reader) {
        MemberTable members = new MemberTable();
        return reader.list(WireLimits.MAX_BATCH, MIN_BYTES, from -> readReply(from, members));
    }

    private static void writeReply(ByteWriter writer, Replication.Reply reply, MemberTable members) {
        switch (reply) {
            case Replication.Appended appended -> {
                head(writer, APPENDED, reply, members);
                writer.nonNegative(appended.index());
                writer.below(appended.index(), appended.appliedIndex());
            }
            case Replication.Mismatch mismatch -> {
                head(writer, MISMATCH, reply, members);
                writer.nonNegative(mismatch.hint());
            }
            case Replication.Deposed deposed -> head(writer, DEPOSED, deposed, members);
            case Replication.NoReplica none -> head(writer, NO_REPLICA, none, members);
            case Replication.LeaseGranted granted -> {
                head(writer, LEASE_GRANTED, reply, members);
                writer.fixed64(granted.sentNanos());
            }
            case Replication.SnapshotAck ack -> {
                head(writer, SNAPSHOT_ACK, reply, members);
                writer.varint(ack.transfer());
                writer.zigzag(ack.sequence());
            }
            case Replication.ChecksumReply checksum -> {
                head(writer, CHECKSUM_REPLY, reply, members);
                writer.varint(checksum.comparison());
                writer.nonNegative(checksum.index());
                writer.fixed64(checksum.digest());
            }
            case Replication.Backlog backlog -> {
                head(writer, BACKLOG, reply, members);
                writer.u8(backlog.percent());
            }
            case Replication.Written written -> {
                head(writer, WRITTEN, reply, members);
                writer.nonNegative(written.index());
            }
            case Replication.Traced traced -> {
                head(writer, TRACED, reply, members);
                writer.nonNegative(traced.index());
                writer.nonNegative(traced.onDiskNanos());
                writer.nonNegative(traced.appliedNanos());
            }
        }
    }

    private static Replication.Reply readReply(ByteReader reader, MemberTable members) {
        int kind = reader.u8();
        int partition = ClusterCodecV1.readPartition(reader);
        long term = reader.nonNegative();
        Member from = members.readInline(reader);
        return switch (kind) {
            case APPENDED -> readAppended(reader, partition, term, from);
            case MISMATCH -> new Replication.Mismatch(partition, term, from, reader.nonNegative());
            case DEPOSED -> new Replication.Deposed(partition, term, from);
            case NO_REPLICA -> new Replication.NoReplica(partition, term, from);
            case LEASE_GRANTED -> new Replication.LeaseGranted(partition, term, from, reader.fixed64());
            case SNAPSHOT_ACK ->
                new Replication.SnapshotAck(partition, term, from, reader.varint(), reader.zigzagInt());
            case TRACED ->
                new Replication.Traced(
                        partition, term, from, reader.nonNegative(), reader.nonNegative(), reader.nonNegative());
            case CHECKSUM_REPLY ->
                new Replication.ChecksumReply(
                        partition, term, from, reader.varint(), reader.nonNegative(), reader.fixed64());
            case BACKLOG -> new Replication.Backlog(partition, term, from, reader.u8());
            case WRITTEN -> new Replication.Written(partition, term, from, reader.nonNegative());
            default -> throw reader.unknown("replication reply kind", kind);
        };
    }

    private static Replication.Reply readAppended(ByteReader reader, int partition, long term, Member from) {
        long index = reader.nonNegative();
        return new Replication.Appended(partition, term, from, index, reader.below(index));
    }

    private static void head(ByteWriter writer, int kind, Replication.Reply reply, MemberTable members) {
        writer.u8(kind);
        ClusterCodecV1.writePartition(writer, reply.partition());
        writer.nonNegative(reply.term());
        members.writeInline(writer, reply.from());
    }
}
