package io.quorate.redis.collection;

import static io.quorate.redis.command.CommandFamily.ZSET;

import io.quorate.api.Bytes;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.StoredSortedSet.Entry;
import io.quorate.redis.command.CommandSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The commands on sorted sets. A blocking command replies as if it had timed out at once; its caller does the waiting. */
public final class SortedSetCommands {

    private SortedSetCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return Stream.of(onMembers(), pops(), SortedSetRanges.all(), SortedSetOperations.all())
                .flatMap(List::stream)
                .toList();
    }

    private static List<CommandSpec<LeaderCommand>> onMembers() {
        return List.of(
                ZSET.writes("ZADD", -4, "Adds members, or updates their scores.", SortedSetAddition::run),
                ZSET.writes(
                        "ZINCRBY",
                        4,
                        "Increments the score of a member.",
                        (arguments, keyspace) ->
                                SortedSetAddition.run(arguments, keyspace, SortedSetAddition.Option.INCR)),
                ZSET.removes("ZREM", -3, "Removes members of a sorted set.", SortedSetCommands::remove),
                ZSET.reads("ZCARD", 2, "Counts the members of a sorted set.", Elements.length(CollectionType.ZSET)),
                ZSET.reads(
                        "ZSCORE",
                        3,
                        "Returns the score of a member.",
                        (arguments, keyspace) ->
                                score(StoredSortedSet.open(keyspace, arguments.at(1)), arguments.at(2))),
                ZSET.reads("ZMSCORE", -3, "Returns the scores of members.", SortedSetCommands::scores),
                ZSET.reads("ZRANK", -3, "Returns a member's position from the lowest score.", rank(false)),
                ZSET.reads("ZREVRANK", -3, "Returns a member's position from the highest score.", rank(true)),
                ZSET.reads(
                        "ZRANDMEMBER",
                        -2,
                        "Returns random members.",
                        RandomSample.command(
                                CollectionType.ZSET,
                                Optional.of("WITHSCORES"),
                                value -> Scores.reply(StoredSortedSet.decode(value)))),
                ZSET.reads(
                        "ZSCAN",
                        -3,
                        "Iterates over a sorted set with a cursor.",
                        DictionaryScan.command(CollectionType.ZSET)));
    }

    private static List<CommandSpec<LeaderCommand>> pops() {
        return List.of(
                ZSET.removes("ZPOPMIN", -2, "Removes the members with the lowest scores.", pop(true)),
                ZSET.removes("ZPOPMAX", -2, "Removes the members with the highest scores.", pop(false)),
                ZSET.removes("ZMPOP", -4, "Pops from the first sorted set that exists.", multiPop(false))
                        .withCountedKeys(1),
                ZSET.removes("BZPOPMIN", -3, "Waits for a member, and pops the lowest.", blockingPop(true))
                        .withKeys(1, -2, 1)
                        .withFlags(CommandSpec.WRITE, CommandSpec.BLOCKING),
                ZSET.removes("BZPOPMAX", -3, "Waits for a member, and pops the highest.", blockingPop(false))
                        .withKeys(1, -2, 1)
                        .withFlags(CommandSpec.WRITE, CommandSpec.BLOCKING),
                ZSET.removes("BZMPOP", -5, "Waits for a sorted set, and pops from it.", multiPop(true))
                        .withFlags(CommandSpec.WRITE, CommandSpec.BLOCKING)
                        .withCountedKeys(2));
    }

    private static Reply remove(Arguments arguments, Keyspace keyspace) throws CommandException {
        StoredSortedSet set = StoredSortedSet.open(keyspace, arguments.at(1));
        long removed = set.removeAll(arguments.from(2));
        if (removed > 0) {
            keyspace.save(arguments.at(1), set.stored(), "zrem");
        }
        return new Reply.Int(removed);
    }

    private static Reply scores(Arguments arguments, Keyspace keyspace) throws CommandException {
        StoredSortedSet set = StoredSortedSet.open(keyspace, arguments.at(1));
        return new Reply.Array(Elements.map(arguments.from(2), member -> score(set, member)));
    }

    private static Reply score(StoredSortedSet set, Bytes member) {
        return set.score(member).map(Scores::reply).orElse(Reply.NULL);
    }

    private static LeaderCommand rank(boolean isReversed) {
        return (arguments, keyspace) -> {
            boolean withScore = arguments.count() > 3;
            if (arguments.count() > 4) {
                throw Errors.arity(arguments.name());
            }
            if (withScore && !arguments.keyword(3).equals("WITHSCORE")) {
                throw Errors.syntax();
            }
            StoredSortedSet set = StoredSortedSet.open(keyspace, arguments.at(1));
            Optional<Double> score = set.score(arguments.at(2));
            if (score.isEmpty()) {
                return withScore ? new Reply.NullArray() : Reply.NULL;
            }
            long below = set.rank(new Entry(arguments.at(2), score.get()));
            Reply rank = new Reply.Int(isReversed ? set.size() - 1 - below : below);
            return withScore ? new Reply.Array(List.of(rank, Scores.reply(score.get()))) : rank;
        };
    }

    private static LeaderCommand pop(boolean isLowest) {
        return (arguments, keyspace) -> {
            if (arguments.count() > 3) {
                throw Errors.syntax();
            }
            boolean hasCount = arguments.count() == 3;
            List<Entry> popped =
                    pop(keyspace, arguments.at(1), isLowest, hasCount ? Elements.count(arguments.at(2)) : 1);
            return hasCount
                    ? new Reply.PairArray(Entry.pairs(popped))
                    : new Reply.Array(Reply.flattened(Entry.pairs(popped)));
        };
    }

    private static LeaderCommand blockingPop(boolean isLowest) {
        return (arguments, keyspace) -> popFirst(
                MultiPop.ofOne(arguments, isLowest, keyspace),
                keyspace,
                (key, popped) -> List.of(
                        key,
                        new Reply.Bulk(popped.getFirst().member()),
                        Scores.reply(popped.getFirst().score())));
    }

    private static LeaderCommand multiPop(boolean hasTimeout) {
        return (arguments, keyspace) -> popFirst(
                MultiPop.of(arguments, hasTimeout, "MIN", "MAX", keyspace),
                keyspace,
                (key, popped) -> List.of(key, new Reply.Array(Reply.nested(Entry.pairs(popped)))));
    }

    private static Reply popFirst(MultiPop pop, Keyspace keyspace, BiFunction<Reply, List<Entry>, List<Reply>> format)
            throws CommandException {
        for (Bytes key : pop.keys()) {
            List<Entry> popped = pop(keyspace, key, pop.isStart(), pop.count());
            if (!popped.isEmpty()) {
                return new Reply.Array(format.apply(new Reply.Bulk(key), popped));
            }
        }
        return new Reply.NullArray();
    }

    private static List<Entry> pop(Keyspace keyspace, Bytes key, boolean isLowest, long count) throws CommandException {
        StoredSortedSet set = StoredSortedSet.open(keyspace, key);
        IndexRange range = IndexRange.atEnd(isLowest, count, set.size());
        List<Entry> popped = set.range(range.from(), range.to());
        if (!popped.isEmpty()) {
            keyspace.save(key, set.without(range, popped, keyspace), isLowest ? "zpopmin" : "zpopmax");
        }
        return isLowest ? popped : popped.reversed();
    }
}
