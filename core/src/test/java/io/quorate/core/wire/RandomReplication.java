package io.quorate.core.wire;

import io.quorate.core.cluster.Member;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.message.Replication;

/** Random replication requests and replies. */
final class RandomReplication {
    private final RandomValues values;
    private final RandomLog log;

    RandomReplication(RandomValues values) {
        this.values = values;
        this.log = new RandomLog(values);
    }

    Replication.Request request() {
        int partition = values.partition();
        long term = values.number();
        Member leader = values.member();
        return switch (values.below(7)) {
            case 0 -> new Replication.LeaseRequest(partition, term, leader, values.anyLong());
            case 1 -> chunk(partition, term, leader);
            case 2 -> new Replication.ChecksumRequest(partition, term, leader, values.anyLong());
            case 3 -> new Replication.RepairRequest(partition, term, leader, values.number());
            case 4 -> new Replication.Trace(partition, term, leader, values.number());
            default ->
                new Replication.Append(
                        partition,
                        term,
                        leader,
                        values.position(),
                        values.number(),
                        values.several(values.below(4), log::entry),
                        values.anyLong());
        };
    }

    Replication.Reply reply() {
        int partition = values.partition();
        long term = values.number();
        Member from = values.member();
        return switch (values.below(10)) {
            case 0 -> new Replication.Mismatch(partition, term, from, values.number());
            case 1 -> new Replication.Deposed(partition, term, from);
            case 2 -> new Replication.NoReplica(partition, term, from);
            case 3 -> new Replication.LeaseGranted(partition, term, from, values.anyLong());
            case 4 -> new Replication.SnapshotAck(partition, term, from, values.anyLong(), values.intNumber() - 1);
            case 5 ->
                new Replication.ChecksumReply(
                        partition, term, from, values.anyLong(), values.number(), values.anyLong());
            case 6 -> new Replication.Traced(partition, term, from, values.number(), values.number(), values.number());
            case 7 -> new Replication.Backlog(partition, term, from, values.below(101));
            case 8 -> new Replication.Written(partition, term, from, values.number());
            default -> new Replication.Appended(partition, term, from, values.number(), values.number());
        };
    }

    private Replication.SnapshotChunk chunk(int partition, long term, Member leader) {
        return new Replication.SnapshotChunk(
                partition,
                term,
                leader,
                values.anyLong(),
                values.position(),
                values.anyLong(),
                values.anyBoolean() ? ClockOffset.NONE : new ClockOffset(values.anyLong()),
                values.intNumber(),
                values.intNumber(),
                values.anyBoolean(),
                values.anyBoolean(),
                values.bytes(100));
    }
}
