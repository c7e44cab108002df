package io.quorate.core.wire;

import static io.quorate.core.key.StoredText.prefixOf;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Publication;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.RetryRecord;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The formats of Redis commands at the leader. */
final class RedisSamples {

    private static final Bytes KEY = Bytes.utf8("key");
    private static final Optional<Publication.Predecessor> AFTER = Optional.of(new Publication.Predecessor(5, 300));

    private static final List<Reply> REPLIES = List.of(
            Reply.OK,
            new Reply.ErrorReply("ERR no"),
            new Reply.Int(-7),
            new Reply.Bulk(KEY),
            new Reply.Verbatim("é"),
            Reply.NULL,
            new Reply.NullArray(),
            new Reply.Bool(true),
            new Reply.DoubleReply("1.5"),
            new Reply.BigNumber("99999999999999999999"),
            new Reply.Array(List.of(Reply.ONE, new Reply.Array(List.of()))),
            new Reply.SetReply(List.of(Reply.ZERO)),
            new Reply.Push(List.of(Reply.NULL)),
            new Reply.MapReply(List.of(Map.entry(Reply.OK, Reply.ONE))));

    private static final List<Reply> PAIRS = List.of(
            new Reply.PairArray(List.of(Map.entry(Reply.ZERO, Reply.ONE))),
            new Reply.NestedMap(List.of(Map.entry(Reply.ONE, Reply.ZERO))));

    private static final List<Reply> VERSIONED = List.of(new Reply.Versioned(Reply.ONE, Reply.NULL));

    private RedisSamples() {}

    static List<Format<?>> formats() {
        Map<String, Message> messages = messages();
        return List.of(
                new Format<>(
                        "redis-message",
                        messages,
                        values -> List.copyOf(messages.values()).get(values.below(messages.size())),
                        MessageCodecV1::encode,
                        MessageCodecV1::decode),
                new Format<>(
                        "redis-log-record",
                        new TreeMap<>(Map.of(
                                "publish",
                                published(KEY, true),
                                "collection",
                                collection(KEY),
                                "document",
                                document())),
                        values -> values.anyBoolean()
                                ? published(values.key(), values.anyBoolean())
                                : collection(values.key()),
                        Format::encodeLogRecord,
                        LogRecordCodecV1::decode),
                new Format<>(
                        "slot-record",
                        new TreeMap<>(Map.of(
                                "all-types",
                                new RetryRecord(900, true, false, REPLIES),
                                "pairs",
                                new RetryRecord(900, true, false, PAIRS),
                                "versioned",
                                new RetryRecord(900, true, false, VERSIONED))),
                        values -> new RetryRecord(
                                values.below(1 << 30),
                                values.anyBoolean(),
                                values.anyBoolean(),
                                values.anyBoolean()
                                        ? (values.anyBoolean() ? PAIRS : VERSIONED)
                                        : REPLIES.subList(values.below(REPLIES.size()), REPLIES.size())),
                        RedisCodecV1::encode,
                        RedisCodecV1::decodeRetryRecord),
                new Format<>(
                        "notification-setting",
                        Map.of("expired", new KeyspaceEvents("gxE", 1_700_000_000_000L)),
                        values -> new KeyspaceEvents("K", values.below(1 << 30)),
                        PubSubCodecV1.EVENTS::encode,
                        PubSubCodecV1.EVENTS::decode));
    }

    private static LogRecord published(Bytes message, boolean isShard) {
        Value slot = Value.raw(RedisCodecV1.encode(new RetryRecord(1, false, true, List.of(Reply.ONE))), "");
        List<Change> changes = List.of(
                new Change.Publish(new Publication(KEY, message, isShard, AFTER)),
                new Change.Publish(new Publication(Bytes.EMPTY, Bytes.EMPTY, false, Optional.empty())),
                new Change.PutSystem(
                        SystemKeys.ofRetry(-2, 3, 4), Record.of(slot, new Revision(2, 9), 1_000, 601_000)));
        return new LogRecord.EntryWritten(3, new Entry(2, 9, 2, 1_000, 8, changes));
    }

    private static LogRecord document() {
        Record record = Record.of(Value.document("[1]"), new Revision(2, 9), 1_000, Record.NEVER);
        return new LogRecord.EntryWritten(3, new Entry(2, 9, 2, 1_000, 8, List.of(new Change.Put(KEY, record))));
    }

    private static LogRecord collection(Bytes content) {
        Revision revision = new Revision(2, 9);
        Bytes id = PageKeys.id(Bytes.utf8(prefixOf(1)), revision, 0);
        List<Change> changes = new ArrayList<>();
        // The golden bytes have the types up to streams. A later type needs a sample of its own.
        for (CollectionType type : EnumSet.range(CollectionType.HASH, CollectionType.STREAM)) {
            Value root = Value.raw(content, type.contentType());
            changes.add(new Change.Put(Bytes.utf8(type.label()), Record.of(root, revision, 1_000, Record.NEVER)));
        }
        changes.add(new Change.PutPage(
                PageKeys.page(id, 300), Record.of(Value.raw(content, ""), revision, 1_000, Record.NEVER)));
        changes.add(new Change.DeletePage(id));
        return new LogRecord.EntryWritten(3, new Entry(2, 9, 2, 1_000, 8, changes));
    }

    private static Map<String, Message> messages() {
        Arguments get = new Arguments(List.of(Bytes.utf8("GET"), KEY));
        List<AtomicCommand> atomicCommands =
                List.of(get, AtomicCommand.transaction(List.of(get, get), Map.of(KEY, new Revision(2, 9))));
        List<RedisBatch.Script> scripts = List.of(
                new RedisBatch.Script(Bytes.utf8("a1"), Optional.of(Bytes.utf8("return 1")), Optional.empty()),
                new RedisBatch.Script(Bytes.utf8("b2"), Optional.empty(), Optional.empty()));
        Map<String, Message> samples = new LinkedHashMap<>();
        samples.put("read", forward(new RedisBatch(3, 16, Database.SHARDED, 1 << 20, false, List.of(get))));
        samples.put(
                "retry",
                forward(new RedisBatch(
                        3,
                        16,
                        new Database(255),
                        1_000,
                        true,
                        atomicCommands,
                        scripts,
                        AFTER,
                        Optional.of(new RedisBatch.Attempt(-2, 3, 900, true)),
                        Optional.empty(),
                        false)));
        var numbered = new RedisBatch.Script(Bytes.utf8("c3"), Optional.empty(), Optional.of(new Numbering(16)));
        samples.put(
                "first-database",
                forward(new RedisBatch(
                        3,
                        16,
                        new Database(1),
                        1_000,
                        false,
                        List.of(get),
                        List.of(numbered),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        false)));
        samples.put("done", reply(new RedisOutcome.Done(REPLIES, 2, 300, true)));
        samples.put("released", reply(new RedisOutcome.Done(List.of(Reply.OK), 2, 0, false, 7, 0)));
        samples.put("not-served", reply(new RedisOutcome.NotServed(Problem.NO_QUORUM, "no quorum")));
        samples.put("unknown", reply(new RedisOutcome.Unknown()));
        samples.put("script-missing", reply(new RedisOutcome.ScriptMissing()));
        var pop = new RedisBatch(3, 16, Database.SHARDED, 1 << 20, true, List.of(get));
        samples.put("renew", forward(pop.as(new RedisBatch.Wait(RedisBatch.Wait.Step.RENEW, 76, 300))));
        samples.put("blocked", reply(new RedisOutcome.Blocked(300, get, true)));
        samples.put("woken", reply(new RedisOutcome.Woken()));
        addPubSub(samples);
        return samples;
    }

    private static void addPubSub(Map<String, Message> samples) {
        Publication publication = new Publication(KEY, Bytes.utf8("text"), true, AFTER);
        samples.put("poll", forward(new FeedRequest.Poll(3, 300, 10_000)));
        samples.put("changed-keys", forward(new FeedRequest.ChangedKeys(3, 300, 2_000)));
        samples.put("find-end", forward(new FeedRequest.FindEnd(3, 1_500)));
        samples.put(
                "messages",
                reply(new FeedOutcome.Messages(List.of(new FeedOutcome.Published(301, List.of(publication))), 302)));
        samples.put("end", reply(new FeedOutcome.End(301, 302)));
        samples.put("feed-not-served", reply(new FeedOutcome.NotServed(Problem.POSITION_GONE, "gone")));
        for (PeerQuery.Kind kind : PeerQuery.Kind.values()) {
            String name = kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
            samples.put("query-" + name, new Message.Query(9, new PeerQuery(kind, List.of(KEY, Bytes.EMPTY))));
        }
        samples.put("answer", new Message.QueryReply(9, new Reply.Bulk(KEY)));
    }

    private static Message forward(FeedRequest request) {
        return new Message.Forward(
                new ForwardedRequest(77, request.partition(), 1_000, 12, new ClientRequest.Feed(request)));
    }

    private static Message reply(FeedOutcome outcome) {
        return new Message.ForwardReply(new ForwardedReply.Replied(77, new ClientReply.Polled(outcome)));
    }

    private static Message forward(RedisBatch request) {
        return new Message.Forward(
                new ForwardedRequest(77, request.partition(), 30_000, 12, new ClientRequest.Redis(request)));
    }

    private static Message reply(RedisOutcome outcome) {
        return new Message.ForwardReply(new ForwardedReply.Replied(77, new ClientReply.Executed(outcome)));
    }
}
