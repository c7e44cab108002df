package io.quorate.core.redis.stream;

import io.quorate.api.Bytes;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** XACK and XPENDING. */
final class PendingCommands {

    private PendingCommands() {}

    /** Returns the group that the argument after the key names. */
    static ConsumerGroup group(Arguments arguments, StoredStream stream) throws CommandException {
        return ConsumerGroup.find(stream, arguments.at(2))
                .orElseThrow(() -> Replies.noKeyOrGroup(arguments.at(1), arguments.at(2), ""));
    }

    static Reply acknowledge(Arguments arguments, Keyspace keyspace) throws CommandException {
        StoredStream stream = StoredStream.open(keyspace, arguments.at(1));
        Optional<ConsumerGroup> group = ConsumerGroup.find(stream, arguments.at(2));
        if (group.isEmpty()) {
            return Reply.ZERO;
        }
        List<StreamId> acknowledged = new ArrayList<>();
        PageUnavailable.forEach(StreamId.parseAll(arguments.from(3)), id -> {
            if (group.get().acknowledge(id)) {
                acknowledged.add(id);
            }
        });
        stream.save();
        return new Reply.Int(acknowledged.size());
    }

    static Reply pending(Arguments arguments, Keyspace keyspace) throws CommandException {
        if (arguments.count() == 3) {
            return summary(group(arguments, StoredStream.open(keyspace, arguments.at(1))));
        }
        if (arguments.count() < 6 || arguments.count() > 9) {
            throw Errors.syntax();
        }
        boolean hasIdle = arguments.keyword(3).equals("IDLE");
        long minIdleMillis = hasIdle ? arguments.integer(4) : 0;
        int first = hasIdle ? 5 : 3;
        if (arguments.count() < first + 3) {
            throw Errors.syntax();
        }
        long limit = arguments.integer(first + 2);
        Optional<StreamId> start = Optional.of(StreamId.parseStart(arguments.at(first)));
        StreamId end = StreamId.parseEnd(arguments.at(first + 1));
        Bytes consumer = arguments.count() > first + 3 ? arguments.at(first + 3) : null;
        ConsumerGroup group = group(arguments, StoredStream.open(keyspace, arguments.at(1)));
        List<Reply> replies = new ArrayList<>();
        // The batches double, so that a search for idle entries finds its missing pages in few rounds.
        for (long size = limit; replies.size() < limit && start.isPresent(); size *= 2) {
            List<ConsumerGroup.Pending> batch = group.pending(consumer, start.get(), end, size);
            batch.stream()
                    .filter(pending -> pending.idleMillis(keyspace.nowMillis()) >= minIdleMillis)
                    .limit(limit - replies.size())
                    .forEach(pending -> replies.add(Replies.array(
                            pending.id().reply(),
                            new Reply.Bulk(pending.consumer()),
                            new Reply.Int(pending.idleMillis(keyspace.nowMillis())),
                            new Reply.Int(pending.deliveries()))));
            start = batch.size() < size
                    ? Optional.empty()
                    : batch.getLast().id().next();
        }
        return new Reply.Array(replies);
    }

    private static Reply summary(ConsumerGroup group) {
        long count = group.pendingCount(null);
        if (count == 0) {
            return Replies.array(Reply.ZERO, Reply.NULL, Reply.NULL, new Reply.NullArray());
        }
        List<Reply> owners = new ArrayList<>();
        PageUnavailable.forEach(group.consumers(), consumer -> {
            long owned = group.pendingCount(consumer.name());
            if (owned > 0) {
                owners.add(Replies.array(new Reply.Bulk(consumer.name()), Reply.bulk(Long.toString(owned))));
            }
        });
        StreamId first =
                group.pending(null, StreamId.MIN, StreamId.MAX, 1).getFirst().id();
        return Replies.array(
                new Reply.Int(count), first.reply(), group.lastPendingId().reply(), new Reply.Array(owners));
    }
}
