package io.quorate.core.wire;

import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.message.ClientAnswer;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;

/** The forms of forwarded requests with their commands, and of the replies. */
final class ForwardCodecV1 {
    private static final int WRITE = 1;
    private static final int READ = 2;
    private static final int SCAN = 3;
    private static final int WATCH = 4;
    private static final int WRITE_WITH_TERMS = 5;
    private static final int READ_LOCAL = 6;

    private static final int WRITTEN = 1;
    private static final int READ_ANSWERED = 2;
    private static final int NOT_LEADER = 3;
    private static final int SCANNED = 4;
    private static final int WATCHED = 5;

    private ForwardCodecV1() {}

    static void writeRequest(ByteWriter writer, ForwardedRequest request) {
        switch (request.request()) {
            case ClientRequest.Write(WriteRequest write) -> {
                boolean terms = write.acks() != WriteRequest.AS_THE_CLUSTER || write.explain();
                head(writer, terms ? WRITE_WITH_TERMS : WRITE, request);
                if (terms) {
                    writer.nonNegative(write.acks());
                    writer.flag(write.explain());
                }
                CommandCodecV1.writeRequest(writer, write);
            }
            case ClientRequest.Read(ReadRequest read) -> {
                head(writer, read.consistency() == Consistency.LOCAL ? READ_LOCAL : READ, request);
                KeyCodecV1.write(writer, read.key());
            }
            case ClientRequest.Scan(ScanRequest scan) -> {
                head(writer, SCAN, request);
                ScanCodecV1.writeRequest(writer, scan);
            }
            case ClientRequest.Watch(WatchRequest watch) -> {
                head(writer, WATCH, request);
                WatchCodecV1.writeRequest(writer, watch);
            }
        }
    }

    static ForwardedRequest readRequest(ByteReader reader) {
        int kind = reader.u8();
        long ticket = reader.varint();
        int partition = ClusterCodecV1.readPartition(reader);
        long remainingMillis = reader.zigzag();
        long mapVersion = reader.nonNegative();
        return new ForwardedRequest(
                ticket, partition, remainingMillis, mapVersion, readRequest(reader, kind, partition));
    }

    private static ClientRequest readRequest(ByteReader reader, int kind, int partition) {
        return switch (kind) {
            case WRITE -> new ClientRequest.Write(CommandCodecV1.readRequest(reader));
            case WRITE_WITH_TERMS -> {
                int acks = reader.nonNegativeInt();
                boolean explain = reader.flag();
                yield new ClientRequest.Write(
                        CommandCodecV1.readRequest(reader).withAcks(acks).explained(explain));
            }
            case READ -> new ClientRequest.Read(ReadRequest.linearizable(KeyCodecV1.read(reader)));
            case READ_LOCAL -> new ClientRequest.Read(ReadRequest.local(KeyCodecV1.read(reader)));
            case SCAN -> new ClientRequest.Scan(ScanCodecV1.readRequest(reader, partition));
            case WATCH -> new ClientRequest.Watch(WatchCodecV1.readRequest(reader, partition));
            default -> throw reader.unknown("kind of forwarded request", kind);
        };
    }

    static void writeReply(ByteWriter writer, ForwardedReply reply) {
        switch (reply) {
            case ForwardedReply.Answered(long ticket, ClientAnswer answer) -> writeAnswer(writer, ticket, answer);
            case ForwardedReply.NotLeader(long ticket, long term) -> {
                replyHead(writer, NOT_LEADER, ticket);
                writer.nonNegative(term);
            }
        }
    }

    private static void writeAnswer(ByteWriter writer, long ticket, ClientAnswer answer) {
        switch (answer) {
            case ClientAnswer.Written(Outcome outcome) -> {
                replyHead(writer, WRITTEN, ticket);
                OutcomeCodecV1.write(writer, outcome);
            }
            case ClientAnswer.Read(ReadOutcome outcome) -> {
                replyHead(writer, READ_ANSWERED, ticket);
                ReadOutcomeCodecV1.write(writer, outcome);
            }
            case ClientAnswer.Scanned(ScanOutcome outcome) -> {
                replyHead(writer, SCANNED, ticket);
                ScanCodecV1.writeOutcome(writer, outcome);
            }
            case ClientAnswer.Watched(WatchOutcome outcome) -> {
                replyHead(writer, WATCHED, ticket);
                WatchCodecV1.writeOutcome(writer, outcome);
            }
        }
    }

    static ForwardedReply readReply(ByteReader reader) {
        int kind = reader.u8();
        long ticket = reader.varint();
        return kind == NOT_LEADER
                ? new ForwardedReply.NotLeader(ticket, reader.nonNegative())
                : new ForwardedReply.Answered(ticket, readAnswer(reader, kind));
    }

    private static ClientAnswer readAnswer(ByteReader reader, int kind) {
        return switch (kind) {
            case WRITTEN -> new ClientAnswer.Written(OutcomeCodecV1.read(reader));
            case READ_ANSWERED -> new ClientAnswer.Read(ReadOutcomeCodecV1.read(reader));
            case SCANNED -> new ClientAnswer.Scanned(ScanCodecV1.readOutcome(reader));
            case WATCHED -> new ClientAnswer.Watched(WatchCodecV1.readOutcome(reader));
            default -> throw reader.unknown("kind of forwarded reply", kind);
        };
    }

    private static void head(ByteWriter writer, int kind, ForwardedRequest request) {
        writer.u8(kind);
        writer.varint(request.ticket());
        ClusterCodecV1.writePartition(writer, request.partition());
        writer.zigzag(request.remainingMillis());
        writer.nonNegative(request.mapVersion());
    }

    private static void replyHead(ByteWriter writer, int kind, long ticket) {
        writer.u8(kind);
        writer.varint(ticket);
    }
}
