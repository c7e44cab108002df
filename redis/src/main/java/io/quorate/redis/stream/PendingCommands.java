package io.quorate.redis.stream;

import io.quorate.api.Bytes;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.Elements;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/** XACK, XNACK and XPENDING. */
final class PendingCommands {

    /** @param deliveries changes the count of an entry's deliveries */
    private record Release(List<StreamId> ids, LongUnaryOperator deliveries, boolean isForced) {}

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
        long acknowledged = Elements.countIf(StreamId.parseAll(arguments.from(3)), group.get()::acknowledge);
        stream.save();
        return new Reply.Int(acknowledged);
    }

    static Reply release(Arguments arguments, Keyspace keyspace) throws CommandException {
        StoredStream stream = StoredStream.open(keyspace, arguments.at(1));
        ConsumerGroup group = group(arguments, stream);
        Release release = parseRelease(arguments);
        long released = Elements.countIf(release.ids(), id -> {
            Optional<ConsumerGroup.Pending> before = group.pending(id);
            boolean applies =
                    before.isPresent() || (release.isForced() && stream.find(id).isPresent());
            if (applies) {
                long deliveries = before.map(ConsumerGroup.Pending::deliveries).orElse(0L);
                group.release(id, release.deliveries().applyAsLong(deliveries));
            }
            return applies;
        });
        stream.save();
        return new Reply.Int(released);
    }

    private static Release parseRelease(Arguments arguments) throws CommandException {
        LongUnaryOperator deliveries = switch (arguments.keyword(3)) {
            case "SILENT" -> count -> Math.max(0, count - 1);
            case "FAIL" -> count -> count;
            case "FATAL" -> _ -> Long.MAX_VALUE;
            default -> throw new CommandException("ERR mode must be SILENT, FAIL, or FATAL");
        };
        List<Bytes> ids = List.of();
        boolean isForced = false;
        for (int index = 4; index < arguments.count(); index++) {
            String option = arguments.keyword(index);
            boolean hasValue = index + 1 < arguments.count();
            if (hasValue && option.equals("IDS")) {
                ids = StreamId.counted(
                        arguments,
                        index + 1,
                        "numids must be a positive integer",
                        "number of IDs doesn't match numids");
                index += 1 + ids.size();
            } else if (hasValue && option.equals("RETRYCOUNT")) {
                long count = arguments.integerAtLeast(++index, 0, "ERR Invalid RETRYCOUNT value, must be >= 0");
                deliveries = _ -> count;
            } else if (option.equals("FORCE")) {
                isForced = true;
            } else {
                throw new CommandException(
                        "ERR Unrecognized XNACK option '" + Errors.abbreviate(arguments.at(index)) + "'");
            }
        }
        if (ids.isEmpty()) {
            throw new CommandException("ERR syntax error, expected IDS keyword");
        }
        return new Release(StreamId.parseAll(ids), deliveries, isForced);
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
                    .filter(pending -> pending.isIdleFor(minIdleMillis, keyspace.nowMillis()))
                    .limit(limit - replies.size())
                    .forEach(pending -> replies.add(Reply.array(
                            pending.id().reply(),
                            new Reply.Bulk(pending.consumer()),
                            new Reply.Int(pending.isReleased() ? -1 : pending.idleMillis(keyspace.nowMillis())),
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
            return Reply.array(Reply.ZERO, Reply.NULL, Reply.NULL, new Reply.NullArray());
        }
        List<Reply> owners = new ArrayList<>();
        PageUnavailable.forEach(group.consumers(), consumer -> {
            long owned = group.pendingCount(consumer.name());
            if (owned > 0) {
                owners.add(Reply.array(new Reply.Bulk(consumer.name()), Reply.bulk(Long.toString(owned))));
            }
        });
        StreamId first =
                group.pending(null, StreamId.MIN, StreamId.MAX, 1).getFirst().id();
        return Reply.array(
                new Reply.Int(count), first.reply(), group.lastPendingId().reply(), new Reply.Array(owners));
    }
}
