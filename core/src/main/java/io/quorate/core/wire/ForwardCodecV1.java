package io.quorate.core.wire;

import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.backup.RoundId;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.transaction.TransactionReply;

/**
 * Encodes forwarded requests and their replies. This is on the hot path, so it is written by hand. {@link
 * ControlCodecV1} describes the bodies of scans, counts, watches and feeds, which have the other kinds.
 * <pre>
 * request = kind:u8 requestId partition remainingMillis:zigzag mapVersion body
 * body    = WRITE: write | WRITE_WITH_OPTIONS: acks explain:flag write | READ, READ_LOCAL: key
 *         | RUN: request | TRANSACT: unused acks explain:flag write | STEP: round step
 * reply   = kind:u8 requestId (NOT_LEADER: term | BUSY: isRunning:flag | others: outcome)
 * </pre>
 */
final class ForwardCodecV1 {
    private static final int WRITE = 1;
    private static final int READ = 2;
    private static final int WRITE_WITH_OPTIONS = 5;
    private static final int READ_LOCAL = 6;
    private static final int RUN = 7;
    private static final int TRANSACT = 9;
    private static final int STEP = 10;

    private static final int WRITTEN = 1;
    private static final int READ_REPLY = 2;
    private static final int NOT_LEADER = 3;
    private static final int RAN = 6;
    private static final int STEPPED = 8;
    private static final int BUSY = 10;

    private ForwardCodecV1() {}

    static void writeRequest(ByteWriter writer, ForwardedRequest request) {
        switch (request.request()) {
            case ClientRequest.Write(WriteRequest write) -> {
                boolean hasOptions = write.acks() != WriteRequest.AS_THE_CLUSTER || write.explain();
                head(writer, hasOptions ? WRITE_WITH_OPTIONS : WRITE, request);
                if (hasOptions) {
                    writeOptions(writer, write);
                }
                CommandCodecV1.writeRequest(writer, write);
            }
            case ClientRequest.Transact(WriteRequest write) -> {
                head(writer, TRANSACT, request);
                ClusterCodecV1.writeUnusedPartitions(writer);
                writeOptions(writer, write);
                CommandCodecV1.writeRequest(writer, write);
            }
            case ClientRequest.Step step -> {
                head(writer, STEP, request);
                TransactionCodecV1.ROUND.write(writer, step.round());
                TransactionCodecV1.REQUEST.write(writer, step.request());
            }
            case ClientRequest.Read(ReadRequest read) -> {
                head(writer, read.consistency() == Consistency.LOCAL ? READ_LOCAL : READ, request);
                KeyCodecV1.write(writer, read.key());
            }
            case ClientRequest.Redis(RedisBatch batch) -> {
                head(writer, RUN, request);
                RedisCodecV1.writeRequest(writer, batch);
            }
            case ClientRequest.Scan _, ClientRequest.Count _, ClientRequest.Watch _, ClientRequest.Feed _ ->
                ControlCodecV1.forwardedRequest(request.partition())
                        .write(writer, request.request(), new MemberTable(), kind -> head(writer, kind, request));
        }
    }

    private static void writeOptions(ByteWriter writer, WriteRequest write) {
        writer.nonNegative(write.acks());
        writer.flag(write.explain());
    }

    private static WriteRequest readWithOptions(ByteReader reader) {
        int acks = reader.nonNegativeInt();
        boolean explain = reader.flag();
        return CommandCodecV1.readRequest(reader).withAcks(acks).explained(explain);
    }

    static ForwardedRequest readRequest(ByteReader reader) {
        int kind = reader.u8();
        long requestId = reader.varint();
        int partition = ClusterCodecV1.readPartition(reader);
        long remainingMillis = reader.zigzag();
        long mapVersion = reader.nonNegative();
        return new ForwardedRequest(
                requestId, partition, remainingMillis, mapVersion, readRequest(reader, kind, partition));
    }

    private static ClientRequest readRequest(ByteReader reader, int kind, int partition) {
        return switch (kind) {
            case WRITE -> new ClientRequest.Write(CommandCodecV1.readRequest(reader));
            case WRITE_WITH_OPTIONS -> new ClientRequest.Write(readWithOptions(reader));
            case TRANSACT -> {
                reader.nonNegativeInt();
                yield new ClientRequest.Transact(readWithOptions(reader));
            }
            case STEP ->
                new ClientRequest.Step(
                        partition, TransactionCodecV1.ROUND.read(reader), TransactionCodecV1.REQUEST.read(reader));
            case READ -> new ClientRequest.Read(ReadRequest.linearizable(KeyCodecV1.read(reader)));
            case READ_LOCAL -> new ClientRequest.Read(ReadRequest.local(KeyCodecV1.read(reader)));
            case RUN -> new ClientRequest.Redis(RedisCodecV1.readRequest(reader, partition));
            default -> ControlCodecV1.forwardedRequest(partition).read(kind, reader, new MemberTable());
        };
    }

    static void writeReply(ByteWriter writer, ForwardedReply reply) {
        switch (reply) {
            case ForwardedReply.Replied(long requestId, ClientReply result) ->
                writeClientReply(writer, requestId, result);
            case ForwardedReply.Busy(long requestId, boolean isRunning) -> {
                replyHead(writer, BUSY, requestId);
                writer.flag(isRunning);
            }
            case ForwardedReply.NotLeader(long requestId, long term) -> {
                replyHead(writer, NOT_LEADER, requestId);
                writer.nonNegative(term);
            }
        }
    }

    private static void writeClientReply(ByteWriter writer, long requestId, ClientReply result) {
        switch (result) {
            case ClientReply.Written(Outcome outcome) -> {
                replyHead(writer, WRITTEN, requestId);
                OutcomeCodecV1.write(writer, outcome);
            }
            case ClientReply.Read(ReadOutcome outcome) -> {
                replyHead(writer, READ_REPLY, requestId);
                ReadOutcomeCodecV1.write(writer, outcome);
            }
            case ClientReply.Executed(RedisOutcome outcome) -> {
                replyHead(writer, RAN, requestId);
                RedisCodecV1.writeOutcome(writer, outcome);
            }
            case ClientReply.Stepped(RoundId round, TransactionReply reply) -> {
                replyHead(writer, STEPPED, requestId);
                TransactionCodecV1.ROUND.write(writer, round);
                TransactionCodecV1.REPLY.write(writer, reply);
            }
            case ClientReply.Scanned _, ClientReply.Counted _, ClientReply.Watched _, ClientReply.Polled _ ->
                ControlCodecV1.FORWARDED_REPLY.write(
                        writer, result, new MemberTable(), kind -> replyHead(writer, kind, requestId));
        }
    }

    static ForwardedReply readReply(ByteReader reader) {
        int kind = reader.u8();
        long requestId = reader.varint();
        return switch (kind) {
            case NOT_LEADER -> new ForwardedReply.NotLeader(requestId, reader.nonNegative());
            case BUSY -> new ForwardedReply.Busy(requestId, reader.flag());
            default -> new ForwardedReply.Replied(requestId, readClientReply(reader, kind));
        };
    }

    private static ClientReply readClientReply(ByteReader reader, int kind) {
        return switch (kind) {
            case WRITTEN -> new ClientReply.Written(OutcomeCodecV1.read(reader));
            case READ_REPLY -> new ClientReply.Read(ReadOutcomeCodecV1.read(reader));
            case RAN -> new ClientReply.Executed(RedisCodecV1.readOutcome(reader));
            case STEPPED ->
                new ClientReply.Stepped(TransactionCodecV1.ROUND.read(reader), TransactionCodecV1.REPLY.read(reader));
            default -> ControlCodecV1.FORWARDED_REPLY.read(kind, reader, new MemberTable());
        };
    }

    private static void head(ByteWriter writer, int kind, ForwardedRequest request) {
        writer.u8(kind);
        writer.varint(request.requestId());
        ClusterCodecV1.writePartition(writer, request.partition());
        writer.zigzag(request.remainingMillis());
        writer.nonNegative(request.mapVersion());
    }

    private static void replyHead(ByteWriter writer, int kind, long requestId) {
        writer.u8(kind);
        writer.varint(requestId);
    }
}
