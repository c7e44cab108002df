package io.quorate.redis.stream;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.Elements;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The subcommands of XINFO. */
final class InfoCommands {

    private static final int DEFAULT_COUNT = 10;

    private static final String HELP = """
        XINFO <subcommand> [<arg> ...]. Subcommands are:
        STREAM <key> [FULL [COUNT <count>]]
            Describes a stream. FULL adds its entries, groups, consumers and pending entries.
        GROUPS <key>
            Describes the consumer groups of a stream.
        CONSUMERS <key> <group>
            Describes the consumers of a group.
        HELP
            Prints this help.
        """;

    /** Builds a map with named fields. */
    private static final class Fields {
        private final List<Map.Entry<Reply, Reply>> pairs = new ArrayList<>();

        Fields with(String name, Reply value) {
            pairs.add(Map.entry(Reply.bulk(name), value));
            return this;
        }

        Fields with(String name, long number) {
            return with(name, new Reply.Int(number));
        }

        Reply reply() {
            return new Reply.MapReply(pairs);
        }
    }

    private InfoCommands() {}

    static Reply run(Arguments arguments, Keyspace keyspace) throws CommandException {
        String subcommand = arguments.keyword(1);
        int arity = switch (subcommand) {
            case "STREAM" -> -3;
            case "GROUPS" -> 3;
            case "CONSUMERS" -> 4;
            case "HELP" -> 2;
            default -> throw Errors.subcommand("XINFO", arguments.at(1));
        };
        Replies.checkSubcommandArity(arguments, arity);
        if (subcommand.equals("HELP")) {
            return Replies.help(HELP);
        }
        StoredStream stream = StoredStream.openExisting(keyspace, arguments.at(2));
        return switch (subcommand) {
            case "STREAM" -> arguments.count() == 3 ? brief(stream) : full(stream, parseLimit(arguments));
            case "GROUPS" -> describe(ConsumerGroup.all(stream), InfoCommands::group);
            default ->
                consumers(
                        ConsumerGroup.find(stream, arguments.at(3)).orElseThrow(() -> Replies.noGroup(arguments)),
                        keyspace.nowMillis());
        };
    }

    private static long parseLimit(Arguments arguments) throws CommandException {
        boolean hasCount = arguments.count() == 6 && arguments.keyword(4).equals("COUNT");
        if (!arguments.keyword(3).equals("FULL") || (arguments.count() != 4 && !hasCount)) {
            throw Replies.subcommandSyntax(arguments);
        }
        long count = hasCount ? arguments.integer(5) : DEFAULT_COUNT;
        return count < 0 ? DEFAULT_COUNT : count == 0 ? Long.MAX_VALUE : count;
    }

    private static <T> Reply describe(List<T> items, Function<T, Fields> fields) {
        return new Reply.Array(Elements.map(items, item -> fields.apply(item).reply()));
    }

    /** There is no radix tree; its fields are estimates for clients that require them. */
    private static Fields counters(StoredStream stream) {
        long batches = Math.ceilDiv(stream.length(), Trimming.NODE_ENTRIES);
        return new Fields()
                .with("length", stream.length())
                .with("radix-tree-keys", batches)
                .with("radix-tree-nodes", batches + 1)
                .with("last-generated-id", stream.lastId().reply())
                .with("max-deleted-entry-id", stream.maxDeletedId().reply())
                .with("entries-added", stream.entriesAdded())
                .with("recorded-first-entry-id", stream.firstId().reply());
    }

    private static Reply brief(StoredStream stream) {
        return counters(stream)
                .with("groups", ConsumerGroup.count(stream))
                .with("first-entry", firstOf(stream.range(StreamId.MIN, StreamId.MAX, 1)))
                .with("last-entry", firstOf(stream.reverseRange(StreamId.MIN, StreamId.MAX, 1)))
                .reply();
    }

    private static Reply firstOf(List<StoredStream.Entry> entries) {
        return entries.isEmpty() ? Reply.NULL : entries.getFirst().reply();
    }

    private static Reply full(StoredStream stream, long limit) {
        List<StoredStream.Entry> entries = stream.range(StreamId.MIN, StreamId.MAX, limit);
        return counters(stream)
                .with("entries", Reply.array(entries, StoredStream.Entry::reply))
                .with("groups", describe(ConsumerGroup.all(stream), group -> fullGroup(group, limit)))
                .reply();
    }

    private static Fields named(Bytes name) {
        return new Fields().with("name", new Reply.Bulk(name));
    }

    private static Fields group(ConsumerGroup group) {
        return withProgress(
                named(group.name).with("consumers", group.consumerCount()).with("pending", group.pendingCount(null)),
                group);
    }

    private static Fields withProgress(Fields fields, ConsumerGroup group) {
        long read = group.entriesRead();
        OptionalLong lag = group.lag();
        return fields.with("last-delivered-id", group.lastId().reply())
                .with("entries-read", read == StoredStream.UNKNOWN ? Reply.NULL : new Reply.Int(read))
                .with("lag", lag.isEmpty() ? Reply.NULL : new Reply.Int(lag.getAsLong()));
    }

    private static Fields fullGroup(ConsumerGroup group, long limit) {
        return withPending(withProgress(named(group.name), group), group, null, limit)
                .with("consumers", describe(group.consumers(), consumer -> fullConsumer(group, consumer, limit)));
    }

    private static Fields fullConsumer(ConsumerGroup group, ConsumerGroup.Consumer consumer, long limit) {
        Fields fields = named(consumer.name())
                .with("seen-time", consumer.seenMillis())
                .with("active-time", consumer.activeMillis());
        return withPending(fields, group, consumer.name(), limit);
    }

    private static Fields withPending(Fields fields, ConsumerGroup group, @Nullable Bytes consumer, long limit) {
        Reply entries = Reply.array(group.pending(consumer, StreamId.MIN, StreamId.MAX, limit), pending -> {
            Reply delivered = new Reply.Int(pending.deliveredMillis());
            Reply deliveries = new Reply.Int(pending.deliveries());
            return consumer == null
                    ? Reply.array(pending.id().reply(), new Reply.Bulk(pending.consumer()), delivered, deliveries)
                    : Reply.array(pending.id().reply(), delivered, deliveries);
        });
        return fields.with("pel-count", group.pendingCount(consumer)).with("pending", entries);
    }

    private static Reply consumers(ConsumerGroup group, long nowMillis) {
        return describe(group.consumers(), consumer -> {
            long active = consumer.activeMillis();
            return named(consumer.name())
                    .with("pending", group.pendingCount(consumer.name()))
                    .with("idle", Math.max(0, nowMillis - consumer.seenMillis()))
                    .with("inactive", active == ConsumerGroup.NEVER ? active : Math.max(0, nowMillis - active));
        });
    }
}
