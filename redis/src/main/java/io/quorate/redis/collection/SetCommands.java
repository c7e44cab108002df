package io.quorate.redis.collection;

import static io.quorate.redis.command.CommandFamily.SET;

import io.quorate.api.Bytes;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Dictionary;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.PackedStrings;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget.Usage;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.PackedReplies;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The commands on sets. */
public final class SetCommands {

    /** The size up to which Redis keeps a set of integers in ascending order. */
    private static final int MAX_SORTED = 512;

    /** What a member takes in a page in addition to its bytes. It lets an oversized result fail before it is built. */
    private static final long MEMBER_OVERHEAD_BYTES = 7;

    private SetCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                SET.writes("SADD", -3, "Adds members to a set.", SetCommands::add),
                SET.removes("SREM", -3, "Removes members from a set.", SetCommands::remove),
                SET.removes("SPOP", -2, "Removes and returns random members.", SetCommands::pop),
                SET.rearranges("SMOVE", 4, "Moves a member to another set.", SetCommands::move)
                        .withKeys(1, 2, 1),
                SET.reads("SCARD", 2, "Counts the members of a set.", Elements.length(CollectionType.SET)),
                SET.reads(
                        "SISMEMBER",
                        3,
                        "Returns whether a set has a member.",
                        (arguments, keyspace) -> Reply.flag(open(arguments.at(1), keyspace)
                                .dictionary()
                                .get(arguments.at(2))
                                .isPresent())),
                SET.reads(
                        "SMISMEMBER", -3, "Returns whether a set has each of several members.", SetCommands::contains),
                SET.reads("SMEMBERS", 2, "Returns all members.", SetCommands::members),
                SET.reads(
                        "SRANDMEMBER",
                        -2,
                        "Returns random members.",
                        RandomSample.command(CollectionType.SET, Optional.empty(), Reply.Bulk::new)),
                SET.reads(
                        "SSCAN", -3, "Iterates over a set with a cursor.", DictionaryScan.command(CollectionType.SET)),
                SET.reads("SUNION", -2, "Returns the union of sets.", combine(SetOperations::union))
                        .withKeys(1, -1, 1),
                SET.reads("SINTER", -2, "Returns the intersection of sets.", combine(SetOperations::intersection))
                        .withKeys(1, -1, 1),
                SET.reads("SDIFF", -2, "Returns the difference of sets.", combine(SetOperations::difference))
                        .withKeys(1, -1, 1),
                SET.reads("SINTERCARD", -3, "Counts the members of an intersection.", SetCommands::countCommon)
                        .withCountedKeys(1),
                store("SUNIONSTORE", "Stores the union of sets.", SetOperations::union),
                store("SINTERSTORE", "Stores the intersection of sets.", SetOperations::intersection),
                store("SDIFFSTORE", "Stores the difference of sets.", SetOperations::difference));
    }

    private static StoredCollection open(Bytes key, Keyspace keyspace) throws CommandException {
        return keyspace.collectionOrEmpty(key, CollectionType.SET);
    }

    private static List<Dictionary> open(List<Bytes> keys, Keyspace keyspace) throws CommandException {
        List<Dictionary> sets = new ArrayList<>();
        Map<Bytes, Dictionary> opened = new LinkedHashMap<>();
        for (Bytes key : keys) {
            Dictionary set = opened.get(key);
            if (set == null) {
                set = open(key, keyspace).dictionary();
                opened.put(key, set);
            }
            sets.add(set);
        }
        return sets;
    }

    private static Reply members(Arguments arguments, Keyspace keyspace) throws CommandException {
        Dictionary set = open(arguments.at(1), keyspace).dictionary();
        return new Reply.SetReply(ordered(SetOperations.range(set, 0, set.size())));
    }

    /** Sorts a few integers, as Redis does. */
    static List<Reply> ordered(PackedStrings members) {
        boolean isSorted = members.size() <= MAX_SORTED;
        for (int index = 0; isSorted && index < members.size(); index++) {
            isSorted = Arguments.number(members.get(index)).isPresent();
        }
        return isSorted
                ? members.stream()
                        .sorted(Comparator.comparing(
                                member -> Arguments.number(member).orElseThrow()))
                        .<Reply>map(Reply.Bulk::new)
                        .toList()
                : PackedReplies.bulks(members);
    }

    private static Reply add(Arguments arguments, Keyspace keyspace) throws CommandException {
        StoredCollection set = open(arguments.at(1), keyspace);
        Elements.checkLengths(arguments.from(2), keyspace);
        long before = set.length();
        set.dictionary().putAll(arguments.from(2), member -> new Item(member, Bytes.EMPTY), (_, _) -> {});
        long added = set.length() - before;
        if (added > 0) {
            keyspace.save(arguments.at(1), set, "sadd");
        }
        return new Reply.Int(added);
    }

    private static Reply remove(Arguments arguments, Keyspace keyspace) throws CommandException {
        StoredCollection set = open(arguments.at(1), keyspace);
        long before = set.length();
        set.dictionary().removeAll(arguments.from(2), (_, _) -> {});
        long removed = before - set.length();
        if (removed > 0) {
            keyspace.save(arguments.at(1), set, "srem");
        }
        return new Reply.Int(removed);
    }

    private static Reply contains(Arguments arguments, Keyspace keyspace) throws CommandException {
        Dictionary set = open(arguments.at(1), keyspace).dictionary();
        return new Reply.Array(
                Elements.lookUp(set::get, arguments.from(2), keyspace, found -> Reply.flag(found.isPresent())));
    }

    private static Reply pop(Arguments arguments, Keyspace keyspace) throws CommandException {
        if (arguments.count() > 3) {
            throw Errors.syntax();
        }
        boolean hasCount = arguments.count() == 3;
        long count = hasCount ? Elements.count(arguments.at(2)) : 1;
        StoredCollection set = open(arguments.at(1), keyspace);
        PackedStrings popped;
        if (count >= set.length()) {
            popped = SetOperations.range(set.dictionary(), 0, set.length());
            set = keyspace.newCollection(CollectionType.SET);
        } else if (Rebuilding.isCheaper(set, count, keyspace.budget())) {
            PackedStrings members = new PackedStrings();
            popped = RandomSample.extract(
                    SetOperations.range(set.dictionary(), 0, set.length()), count, members, keyspace);
            StoredCollection rest = keyspace.newCollection(CollectionType.SET);
            rest.dictionary().orderLike(set.dictionary());
            rest.dictionary().fill(members, member -> member, _ -> Bytes.EMPTY);
            set = rest;
        } else {
            Dictionary members = set.dictionary();
            popped = new PackedStrings();
            for (Item picked : RandomSample.pick(set, count, keyspace)) {
                popped.add(picked.key());
            }
            members.removeAll(popped, (_, _) -> {});
        }
        if (!popped.isEmpty()) {
            keyspace.save(arguments.at(1), set, "spop");
        }
        return hasCount
                ? new Reply.SetReply(ordered(popped))
                : popped.isEmpty()
                        ? Reply.NULL
                        : new Reply.Bulk(popped.getFirst().compact());
    }

    private static Reply move(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes member = arguments.at(3);
        StoredCollection source = open(arguments.at(1), keyspace);
        if (source.length() == 0 || arguments.at(1).equals(arguments.at(2))) {
            return Reply.flag(source.dictionary().get(member).isPresent());
        }
        StoredCollection destination = open(arguments.at(2), keyspace);
        if (source.dictionary().remove(member).isEmpty()) {
            return Reply.ZERO;
        }
        boolean isAdded = destination.dictionary().put(member, Bytes.EMPTY).isEmpty();
        keyspace.save(arguments.at(1), source, "srem");
        if (isAdded) {
            keyspace.save(arguments.at(2), destination, "sadd");
        }
        return Reply.ONE;
    }

    private static LeaderCommand combine(Function<List<Dictionary>, PackedStrings> operation) {
        return (arguments, keyspace) -> new Reply.SetReply(ordered(operation.apply(open(arguments.from(1), keyspace))));
    }

    private static CommandSpec<LeaderCommand> store(
            String name, String summary, Function<List<Dictionary>, PackedStrings> operation) {
        LeaderCommand command = (arguments, keyspace) -> {
            PackedStrings members = operation.apply(open(arguments.from(2), keyspace));
            long bytes = members.bytes() + MEMBER_OVERHEAD_BYTES * members.size();
            if (!keyspace.budget().admit(Usage.SET_BYTES, bytes)) {
                return Reply.NULL;
            }
            StoredCollection result = keyspace.newCollection(CollectionType.SET);
            result.dictionary().fill(members, member -> member, _ -> Bytes.EMPTY);
            return Elements.store(keyspace, arguments.at(1), result, arguments.name());
        };
        return SET.writes(name, -3, summary, command).withKeys(1, -1, 1).withDestination(1);
    }

    private static Reply countCommon(Arguments arguments, Keyspace keyspace) throws CommandException {
        long keys = Elements.atLeast(1, arguments.at(1), "numkeys should be greater than 0");
        if (keys > arguments.count() - 2) {
            throw new CommandException("ERR Number of keys can't be greater than number of args");
        }
        int end = 2 + (int) keys;
        long limit = 0;
        for (int index = end; index < arguments.count(); index += 2) {
            if (index + 1 == arguments.count() || !arguments.keyword(index).equals("LIMIT")) {
                throw Errors.syntax();
            }
            limit = Elements.atLeast(0, arguments.at(index + 1), "LIMIT can't be negative");
        }
        List<Dictionary> sets = open(arguments.argv().subList(2, end), keyspace);
        long wanted = limit == 0 ? Long.MAX_VALUE : limit;
        return new Reply.Int(
                Math.min(wanted, SetOperations.intersection(sets, wanted).size()));
    }
}
