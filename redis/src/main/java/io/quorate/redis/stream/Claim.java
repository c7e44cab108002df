package io.quorate.redis.stream;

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

/** One call of XCLAIM or XAUTOCLAIM, which assign pending entries to another consumer. */
final class Claim {

    private static final int DEFAULT_COUNT = 100;

    /** XAUTOCLAIM examines this many pending entries for each one that it may claim. */
    private static final int ATTEMPTS_PER_CLAIM = 10;

    /** The greatest COUNT that Redis accepts. */
    private static final long MAX_COUNT = Long.MAX_VALUE / StreamId.BYTES;

    private final Bytes consumer;
    private final long nowMillis;
    private final long minIdleMillis;
    private final List<Reply> claimed = new ArrayList<>();
    private final List<Reply> deleted = new ArrayList<>();
    private long deliveredMillis;

    /** The value of RETRYCOUNT; negative to count this delivery. */
    private long deliveries = -1;

    private boolean isForced;
    private boolean returnsOnlyIds;
    private int examined;

    private Claim(Arguments arguments, Keyspace keyspace) throws CommandException {
        consumer = arguments.at(3);
        nowMillis = keyspace.nowMillis();
        minIdleMillis = integer(arguments, 4, "min-idle-time");
        deliveredMillis = nowMillis;
        ConsumerGroup.checkName(consumer);
    }

    private static long integer(Arguments arguments, int index, String name) throws CommandException {
        return Arguments.number(arguments.at(index))
                .orElseThrow(
                        () -> new CommandException("ERR Invalid " + name + " argument for " + arguments.keyword(0)));
    }

    static Reply claim(Arguments arguments, Keyspace keyspace) throws CommandException {
        StoredStream stream = StoredStream.open(keyspace, arguments.at(1));
        ConsumerGroup group = PendingCommands.group(arguments, stream);
        Claim claim = new Claim(arguments, keyspace);
        List<StreamId> ids = arguments.from(5).stream()
                .map(given -> StreamId.tryParse(given, 0))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
        StreamId lastId = claim.parseOptions(arguments, 5 + ids.size());
        if (lastId.isAfter(group.lastId())) {
            group.moveTo(lastId, group.entriesRead());
        }
        PageUnavailable.forEach(ids, id -> claim.take(stream, group, id, group.pending(id)));
        claim.finish(stream, group);
        return new Reply.Array(claim.claimed);
    }

    /** Returns the value of LASTID. */
    private StreamId parseOptions(Arguments arguments, int first) throws CommandException {
        StreamId lastId = StreamId.MIN;
        for (int index = first; index < arguments.count(); index++) {
            String option = arguments.keyword(index);
            boolean hasValue = index + 1 < arguments.count();
            if (option.equals("FORCE")) {
                isForced = true;
            } else if (option.equals("JUSTID")) {
                returnsOnlyIds = true;
            } else if (hasValue && (option.equals("IDLE") || option.equals("TIME"))) {
                long given = integer(arguments, ++index, option + " option");
                long millis = option.equals("IDLE") ? nowMillis - given : given;
                deliveredMillis = millis < 0 || millis > nowMillis ? nowMillis : millis;
            } else if (hasValue && option.equals("RETRYCOUNT")) {
                deliveries = integer(arguments, ++index, option + " option");
            } else if (hasValue && option.equals("LASTID")) {
                lastId = StreamId.parse(arguments.at(++index));
            } else {
                throw new CommandException(
                        "ERR Unrecognized XCLAIM option '" + Errors.abbreviate(arguments.at(index)) + "'");
            }
        }
        return lastId;
    }

    static Reply autoClaim(Arguments arguments, Keyspace keyspace) throws CommandException {
        Claim claim = new Claim(arguments, keyspace);
        StreamId start = StreamId.parseStart(arguments.at(5));
        long count = claim.parseAutomaticOptions(arguments);
        StoredStream stream = StoredStream.open(keyspace, arguments.at(1));
        ConsumerGroup group = PendingCommands.group(arguments, stream);
        long attempts = count * ATTEMPTS_PER_CLAIM;
        Optional<StreamId> next = Optional.of(start);
        // Mostly the first entries are idle, and the others need not be read.
        for (long size = count; next.isPresent() && claim.wantsMore(count); size = attempts - claim.examined) {
            List<ConsumerGroup.Pending> candidates = group.pending(null, next.get(), StreamId.MAX, size + 1);
            int before = claim.examined;
            PageUnavailable.forEach(candidates.subList(0, (int) Math.min(size, candidates.size())), pending -> {
                if (claim.wantsMore(count)) {
                    claim.examined++;
                    claim.take(stream, group, pending.id(), Optional.of(pending));
                }
            });
            next = candidates.stream().skip(claim.examined - before).findFirst().map(ConsumerGroup.Pending::id);
        }
        claim.finish(stream, group);
        StreamId cursor = next.orElse(StreamId.MIN);
        return Reply.array(cursor.reply(), new Reply.Array(claim.claimed), new Reply.Array(claim.deleted));
    }

    private boolean wantsMore(long count) {
        return examined < count * ATTEMPTS_PER_CLAIM && claimed.size() + deleted.size() < count;
    }

    /** Returns the value of COUNT. */
    private long parseAutomaticOptions(Arguments arguments) throws CommandException {
        long count = DEFAULT_COUNT;
        for (int index = 6; index < arguments.count(); index++) {
            if (arguments.keyword(index).equals("COUNT") && index + 1 < arguments.count()) {
                count = Arguments.number(arguments.at(++index))
                        .filter(given -> given > 0 && given <= MAX_COUNT)
                        .orElseThrow(() -> new CommandException("ERR COUNT must be > 0"));
            } else if (arguments.keyword(index).equals("JUSTID")) {
                returnsOnlyIds = true;
            } else {
                throw Errors.syntax();
            }
        }
        return count;
    }

    /** Claims an entry if it is idle. One that is no longer in the stream stops being pending. */
    private void take(StoredStream stream, ConsumerGroup group, StreamId id, Optional<ConsumerGroup.Pending> before) {
        Optional<StoredStream.Entry> entry = stream.find(id);
        if (entry.isEmpty()) {
            if (group.acknowledge(id)) {
                deleted.add(id.reply());
            }
        } else if (before.map(pending -> pending.isIdleFor(minIdleMillis, nowMillis))
                .orElse(isForced)) {
            long counted = before.map(pending -> returnsOnlyIds ? pending.deliveries() : pending.nextDeliveries())
                    .orElse(returnsOnlyIds ? 1L : 2L);
            group.assign(
                    new ConsumerGroup.Pending(id, consumer, deliveredMillis, deliveries < 0 ? counted : deliveries));
            claimed.add(returnsOnlyIds ? id.reply() : entry.get().reply());
        }
    }

    private void finish(StoredStream stream, ConsumerGroup group) {
        group.touch(consumer, !claimed.isEmpty());
        stream.save();
    }
}
