package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Revision;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.backup.RoundId;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.transaction.TransactionReply;
import java.util.List;

/**
 * Encodes forwarded requests and their replies. This is on the hot path, so it is written by hand.
 * <pre>
 * request = kind:u8 requestId partition remainingMillis:zigzag mapVersion body
 * body    = WRITE: write | WRITE_WITH_OPTIONS: acks explain:flag write | READ, READ_LOCAL: key | SCAN: scan | WATCH: watch
 *         | RUN: request | FEED: feed | TRANSACT: unused acks explain:flag write | STEP: round step
 *         | SCAN_WITHOUT_TRANSACTIONS: scan | COUNT: database awaitsLocks:flag | SCAN_MATCHING: scan pattern:bytes
 * reply   = kind:u8 requestId (NOT_LEADER: term | BUSY: isRunning:flag | WATCHED_WITH_ENTRIES: outcome entries | others: outcome)
 * </pre>
 */
final class ForwardCodecV1 {
    private static final int WRITE = 1;
    private static final int READ = 2;
    private static final int SCAN = 3;
    private static final int WATCH = 4;
    private static final int WRITE_WITH_OPTIONS = 5;
    private static final int READ_LOCAL = 6;
    private static final int RUN = 7;
    private static final int FEED = 8;
    private static final int TRANSACT = 9;
    private static final int STEP = 10;
    private static final int SCAN_WITHOUT_TRANSACTIONS = 11;
    private static final int COUNT = 12;
    private static final int SCAN_MATCHING = 13;

    private static final int WRITTEN = 1;
    private static final int READ_REPLY = 2;
    private static final int NOT_LEADER = 3;
    private static final int SCANNED = 4;
    private static final int WATCHED = 5;
    private static final int RAN = 6;
    private static final int FED = 7;
    private static final int STEPPED = 8;
    private static final int WATCHED_WITH_ENTRIES = 9;
    private static final int BUSY = 10;
    private static final int COUNTED = 11;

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
            case ClientRequest.Feed(FeedRequest feed) -> {
                head(writer, FEED, request);
                PubSubCodecV1.request(feed.partition()).write(writer, feed);
            }
            case ClientRequest.Scan scan
            when !scan.pattern().isEmpty() -> {
                head(writer, SCAN_MATCHING, request);
                ScanCodecV1.matching(scan.request().partition()).write(writer, scan);
            }
            case ClientRequest.Scan(ScanRequest scan, boolean avoidsTransactions, Bytes _) -> {
                head(writer, avoidsTransactions ? SCAN_WITHOUT_TRANSACTIONS : SCAN, request);
                ScanCodecV1.request(scan.partition()).write(writer, scan);
            }
            case ClientRequest.Count count -> {
                head(writer, COUNT, request);
                ScanCodecV1.count(count.partition()).write(writer, count);
            }
            case ClientRequest.Watch(WatchRequest watch) -> {
                head(writer, WATCH, request);
                WatchCodecV1.request(watch.partition()).write(writer, watch);
            }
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
            case FEED -> new ClientRequest.Feed(PubSubCodecV1.request(partition).read(reader));
            case SCAN, SCAN_WITHOUT_TRANSACTIONS ->
                new ClientRequest.Scan(ScanCodecV1.request(partition).read(reader), kind != SCAN);
            case SCAN_MATCHING -> ScanCodecV1.matching(partition).read(reader);
            case COUNT -> ScanCodecV1.count(partition).read(reader);
            case WATCH ->
                new ClientRequest.Watch(WatchCodecV1.request(partition).read(reader));
            default -> throw reader.unknown("forwarded request kind", kind);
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
            case ClientReply.Polled(FeedOutcome outcome) -> {
                replyHead(writer, FED, requestId);
                PubSubCodecV1.OUTCOME.write(writer, outcome);
            }
            case ClientReply.Scanned(ScanOutcome outcome) -> {
                replyHead(writer, SCANNED, requestId);
                ScanCodecV1.OUTCOME.write(writer, outcome);
            }
            case ClientReply.Counted counted -> {
                replyHead(writer, COUNTED, requestId);
                ScanCodecV1.COUNTED.write(writer, counted);
            }
            case ClientReply.Watched(WatchOutcome outcome, List<Revision> entries) -> {
                replyHead(writer, entries.isEmpty() ? WATCHED : WATCHED_WITH_ENTRIES, requestId);
                WatchCodecV1.OUTCOME.write(writer, outcome);
                if (!entries.isEmpty()) {
                    WatchCodecV1.ENTRIES.write(writer, entries);
                }
            }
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
            case FED -> new ClientReply.Polled(PubSubCodecV1.OUTCOME.read(reader));
            case SCANNED -> new ClientReply.Scanned(ScanCodecV1.OUTCOME.read(reader));
            case COUNTED -> ScanCodecV1.COUNTED.read(reader);
            case WATCHED -> new ClientReply.Watched(WatchCodecV1.OUTCOME.read(reader));
            case WATCHED_WITH_ENTRIES ->
                new ClientReply.Watched(WatchCodecV1.OUTCOME.read(reader), WatchCodecV1.ENTRIES.read(reader));
            default -> throw reader.unknown("forwarded reply kind", kind);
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
