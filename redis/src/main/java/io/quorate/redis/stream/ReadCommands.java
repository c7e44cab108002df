package io.quorate.redis.stream;

import io.quorate.api.Bytes;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.Elements;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** XREAD and XREADGROUP. They never wait: without entries they reply with a null array, whatever BLOCK says. */
final class ReadCommands {

    /** @param after for a group, {@link StreamId#MAX} selects the entries that it has not delivered yet */
    private record Source(
            Bytes key, StoredStream stream, @Nullable ConsumerGroup group, StreamId after) {}

    /** Pending entries are not indexed by time, so CLAIM examines at most this many, with the lowest IDs. */
    private static final int MAX_CLAIM_CANDIDATES = 10_000;

    private ReadCommands() {}

    static Reply read(Arguments arguments, Keyspace keyspace) throws CommandException {
        ReadRequest request = ReadRequest.parse(arguments);
        Map<Bytes, Source> opened = new LinkedHashMap<>();
        List<Source> sources = new ArrayList<>();
        for (int index = 0; index < request.keys().size(); index++) {
            Bytes key = request.keys().get(index);
            Source first = opened.containsKey(key) ? opened.get(key) : open(request, keyspace, key);
            opened.put(key, first);
            sources.add(new Source(
                    key, first.stream(), first.group(), parseId(request.ids().get(index), first)));
        }
        List<Map.Entry<Reply, Reply>> replies = new ArrayList<>();
        PageUnavailable.forEach(
                sources,
                source -> read(request, source)
                        .ifPresent(entries -> replies.add(Map.entry(new Reply.Bulk(source.key()), entries))));
        opened.values().forEach(source -> source.stream().save());
        return replies.isEmpty() ? new Reply.NullArray() : new Reply.NestedMap(replies);
    }

    private static Source open(ReadRequest request, Keyspace keyspace, Bytes key) throws CommandException {
        StoredStream stream = StoredStream.open(keyspace, key);
        ConsumerGroup group = null;
        if (request.reader().isPresent()) {
            Bytes name = request.reader().get().group();
            group = ConsumerGroup.find(stream, name)
                    .orElseThrow(() -> Replies.noKeyOrGroup(key, name, " in XREADGROUP with GROUP option"));
            ConsumerGroup.checkName(request.reader().get().consumer());
        }
        return new Source(key, stream, group, stream.lastId());
    }

    private static StreamId parseId(Bytes given, Source source) throws CommandException {
        if (StreamId.is(given, '$') || StreamId.is(given, '+')) {
            if (source.group() != null) {
                throw new CommandException(
                        "ERR The " + given + " ID is meaningless in the context of XREADGROUP: you want to read"
                                + " the history of this consumer by specifying a proper ID, or use the > ID to get new"
                                + " messages. The " + given + " ID would just return an empty result set.");
            }
            return StreamId.is(given, '$')
                    ? source.stream().lastId()
                    : source.stream().beforeLastEntry();
        }
        if (StreamId.is(given, '>')) {
            if (source.group() == null) {
                throw new CommandException("ERR The > ID can be specified only when calling XREADGROUP using the GROUP"
                        + " <group> <consumer> option.");
            }
            return StreamId.MAX;
        }
        return StreamId.parse(given);
    }

    private static Optional<Reply> read(ReadRequest request, Source source) {
        ConsumerGroup group = source.group();
        if (group != null && !source.after().equals(StreamId.MAX)) {
            return Optional.of(redeliver(request, source, group));
        }
        List<Reply> replies = group != null
                ? deliver(request, source.stream(), group)
                : Elements.map(source.stream().after(source.after(), request.limit()), StoredStream.Entry::reply);
        return replies.isEmpty() ? Optional.empty() : Optional.of(new Reply.Array(replies));
    }

    /** Returns the entries that CLAIM takes over, and then those that are new to the group. */
    private static List<Reply> deliver(ReadRequest request, StoredStream stream, ConsumerGroup group) {
        ReadRequest.Reader reader = request.reader().orElseThrow();
        boolean claims = reader.minIdleMillis().isPresent();
        List<Reply> replies = claims ? claim(reader, request.limit(), stream, group) : new ArrayList<>();
        boolean hasClaimed = !replies.isEmpty();
        List<StoredStream.Entry> entries = stream.after(group.lastId(), request.limit() - replies.size());
        long now = stream.keyspace.nowMillis();
        group.advance(entries);
        if (reader.acknowledges()) {
            PageUnavailable.forEach(
                    entries, entry -> group.assign(new ConsumerGroup.Pending(entry.id(), reader.consumer(), now, 1)));
        }
        group.touch(reader.consumer(), hasClaimed || (reader.acknowledges() && !entries.isEmpty()));
        entries.forEach(entry -> replies.add(claims ? entry.reply(0, 0) : entry.reply()));
        return replies;
    }

    /** Takes the entries that have been idle for longest. As in Redis, deleted ones are skipped, and stay pending. */
    private static List<Reply> claim(ReadRequest.Reader reader, long limit, StoredStream stream, ConsumerGroup group) {
        long now = stream.keyspace.nowMillis();
        List<ConsumerGroup.Pending> idle =
                group.pending(null, stream.firstId(), StreamId.MAX, MAX_CLAIM_CANDIDATES).stream()
                        .filter(pending ->
                                pending.isIdleFor(reader.minIdleMillis().orElseThrow(), now))
                        .sorted(Comparator.comparingLong(ConsumerGroup.Pending::deliveredMillis))
                        .toList();
        List<Reply> replies = new ArrayList<>();
        for (int next = 0; next < idle.size() && replies.size() < limit; ) {
            List<ConsumerGroup.Pending> batch =
                    idle.subList(next, next + (int) Math.min(idle.size() - next, limit - replies.size()));
            next += batch.size();
            PageUnavailable.forEach(
                    batch,
                    pending -> stream.find(pending.id()).ifPresent(entry -> {
                        group.assign(new ConsumerGroup.Pending(
                                pending.id(), reader.consumer(), now, pending.nextDeliveries()));
                        replies.add(entry.reply(pending.idleMillis(now), pending.deliveries()));
                    }));
        }
        return replies;
    }

    /** Returns the consumer's pending entries. One that was deleted has no fields. */
    private static Reply redeliver(ReadRequest request, Source source, ConsumerGroup group) {
        Bytes consumer = request.reader().orElseThrow().consumer();
        long now = source.stream().keyspace.nowMillis();
        StreamId start = source.after().next().orElseThrow();
        List<Reply> replies = Elements.map(group.pending(consumer, start, StreamId.MAX, request.limit()), pending -> {
            Optional<StoredStream.Entry> entry = source.stream().find(pending.id());
            if (entry.isPresent()) {
                group.assign(new ConsumerGroup.Pending(pending.id(), consumer, now, pending.nextDeliveries()));
            }
            return entry.map(StoredStream.Entry::reply)
                    .orElseGet(() -> Reply.array(pending.id().reply(), new Reply.NullArray()));
        });
        group.touch(consumer, false);
        return new Reply.Array(replies);
    }
}
