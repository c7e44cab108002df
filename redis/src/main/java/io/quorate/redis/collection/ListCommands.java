package io.quorate.redis.collection;

import static io.quorate.redis.command.CommandFamily.LIST;

import io.quorate.api.Bytes;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.PackedStrings;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.collection.Tree;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.SpaceUse;
import io.quorate.redis.command.CommandSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The commands on lists. A blocking command does not wait here: its gateway sends it again. */
public final class ListCommands {

    private ListCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                LIST.writes("LPUSH", -3, "Prepends elements to a list.", push(true, true)),
                LIST.writes("RPUSH", -3, "Appends elements to a list.", push(false, true)),
                LIST.writes("LPUSHX", -3, "Prepends elements to a list that exists.", push(true, false)),
                LIST.writes("RPUSHX", -3, "Appends elements to a list that exists.", push(false, false)),
                LIST.removes("LPOP", -2, "Removes and returns the first elements.", pop(true)),
                LIST.removes("RPOP", -2, "Removes and returns the last elements.", pop(false)),
                LIST.removes("LMPOP", -4, "Pops from the first list that exists.", multiPop(false))
                        .withCountedKeys(1),
                LIST.writes("LMOVE", 5, "Moves an element to another list.", move(true, false))
                        .with(SpaceUse.CONSUMES)
                        .withKeys(1, 2, 1),
                LIST.writes("RPOPLPUSH", 3, "Moves the last element to the start of a list.", move(false, false))
                        .with(SpaceUse.CONSUMES)
                        .withKeys(1, 2, 1),
                blocking("BLPOP", -3, "LPOP", popAny(true))
                        .with(SpaceUse.REMOVES)
                        .withKeys(1, -2, 1),
                blocking("BRPOP", -3, "RPOP", popAny(false))
                        .with(SpaceUse.REMOVES)
                        .withKeys(1, -2, 1),
                blocking("BLMPOP", -5, "LMPOP", multiPop(true))
                        .with(SpaceUse.REMOVES)
                        .withCountedKeys(2),
                blocking("BLMOVE", 6, "LMOVE", move(true, true))
                        .with(SpaceUse.CONSUMES)
                        .withKeys(1, 2, 1),
                blocking("BRPOPLPUSH", 4, "RPOPLPUSH", move(false, true))
                        .with(SpaceUse.CONSUMES)
                        .withKeys(1, 2, 1),
                LIST.reads("LLEN", 2, "Returns the length of a list.", Elements.length(CollectionType.LIST)),
                LIST.reads("LINDEX", 3, "Returns the element at an index.", ListCommands::get),
                LIST.reads("LRANGE", 4, "Returns a range of elements.", ListCommands::range),
                LIST.writes("LSET", 4, "Replaces the element at an index.", ListCommands::set),
                LIST.removes("LTRIM", 4, "Removes the elements outside a range.", ListCommands::trim),
                LIST.reads("LPOS", -3, "Returns the indexes of an element.", ListSearches::positions),
                LIST.writes("LINSERT", 5, "Inserts an element next to another.", ListSearches::insert),
                LIST.removes("LREM", 4, "Removes occurrences of an element.", ListSearches::remove));
    }

    private static CommandSpec<LeaderCommand> blocking(String name, int arity, String like, LeaderCommand command) {
        return LIST.writes(name, arity, "Like " + like + ", but waits for an element.", command)
                .withFlags(CommandSpec.WRITE, CommandSpec.BLOCKING);
    }

    private static StoredCollection open(Bytes key, Keyspace keyspace) throws CommandException {
        return keyspace.collectionOrEmpty(key, CollectionType.LIST);
    }

    private static LeaderCommand push(boolean isLeft, boolean creates) {
        return (arguments, keyspace) -> {
            StoredCollection list = open(arguments.at(1), keyspace);
            if (creates || list.length() > 0) {
                Elements.checkLengths(arguments.from(2), keyspace);
                list.primary().push(isLeft, arguments.from(2));
                keyspace.save(arguments.at(1), list, pushEvent(isLeft));
            }
            return new Reply.Int(list.length());
        };
    }

    private static String pushEvent(boolean isLeft) {
        return isLeft ? "lpush" : "rpush";
    }

    private static String popEvent(boolean isLeft) {
        return isLeft ? "lpop" : "rpop";
    }

    /** Removes elements from one end, and returns the outermost first. */
    private static List<Item> take(StoredCollection list, boolean isLeft, long count) {
        IndexRange range = IndexRange.atEnd(isLeft, count, list.length());
        List<Item> items = list.primary().range(range.from(), range.to());
        list.primary().removeRange(range.from(), range.to());
        return isLeft ? items : items.reversed();
    }

    private static List<Reply> pop(Bytes key, boolean isLeft, long count, Keyspace keyspace) throws CommandException {
        StoredCollection list = open(key, keyspace);
        List<Item> items = take(list, isLeft, count);
        if (!items.isEmpty()) {
            keyspace.save(key, list, popEvent(isLeft));
        }
        return Elements.bulks(items, Item::value);
    }

    private static LeaderCommand pop(boolean isLeft) {
        return (arguments, keyspace) -> {
            if (arguments.count() > 3) {
                throw Errors.arity(arguments.name());
            }
            boolean hasCount = arguments.count() == 3;
            long count = hasCount ? Elements.count(arguments.at(2)) : 1;
            if (!keyspace.exists(arguments.at(1))) {
                return hasCount ? new Reply.NullArray() : Reply.NULL;
            }
            List<Reply> popped = pop(arguments.at(1), isLeft, count, keyspace);
            return hasCount ? new Reply.Array(popped) : popped.getFirst();
        };
    }

    private static LeaderCommand popAny(boolean isLeft) {
        return (arguments, keyspace) -> popFirst(MultiPop.ofOne(arguments, isLeft, keyspace), List::getFirst, keyspace);
    }

    private static LeaderCommand multiPop(boolean hasTimeout) {
        return (arguments, keyspace) ->
                popFirst(MultiPop.of(arguments, hasTimeout, "LEFT", "RIGHT", keyspace), Reply.Array::new, keyspace);
    }

    private static Reply popFirst(MultiPop pop, Function<List<Reply>, Reply> format, Keyspace keyspace)
            throws CommandException {
        for (Bytes key : pop.keys()) {
            if (keyspace.exists(key)) {
                return Reply.array(new Reply.Bulk(key), format.apply(pop(key, pop.isStart(), pop.count(), keyspace)));
            }
        }
        return new Reply.NullArray();
    }

    private static LeaderCommand move(boolean hasSides, boolean hasTimeout) {
        return (arguments, keyspace) -> {
            boolean isFromLeft = hasSides && Elements.isFirst(arguments, 3, "LEFT", "RIGHT");
            boolean isToLeft = !hasSides || Elements.isFirst(arguments, 4, "LEFT", "RIGHT");
            if (hasTimeout) {
                Timeout.millis(arguments.argv().getLast(), keyspace.nowMillis());
            }
            StoredCollection source = open(arguments.at(1), keyspace);
            if (source.length() == 0) {
                return Reply.NULL;
            }
            boolean rotates = arguments.at(1).equals(arguments.at(2));
            StoredCollection destination = rotates ? source : open(arguments.at(2), keyspace);
            Bytes element = take(source, isFromLeft, 1).getFirst().value();
            destination.primary().push(isToLeft, List.of(element));
            keyspace.save(arguments.at(2), destination, pushEvent(isToLeft));
            keyspace.save(arguments.at(1), source, popEvent(isFromLeft));
            return new Reply.Bulk(element);
        };
    }

    /** Returns the position that the second argument names; empty if it is outside the list. */
    private static Optional<Long> position(Arguments arguments, StoredCollection list) throws CommandException {
        long index = arguments.integer(2);
        return Optional.of(index < 0 ? index + list.length() : index).filter(at -> at >= 0 && at < list.length());
    }

    private static Reply get(Arguments arguments, Keyspace keyspace) throws CommandException {
        StoredCollection list = open(arguments.at(1), keyspace);
        return list.length() == 0
                ? Reply.NULL
                : Elements.bulkOrNull(position(arguments, list)
                        .map(at -> list.primary().get(at).value()));
    }

    private static Reply set(Arguments arguments, Keyspace keyspace) throws CommandException {
        StoredCollection list = open(arguments.at(1), keyspace);
        if (list.length() == 0) {
            throw new CommandException("ERR no such key");
        }
        long position = position(arguments, list).orElseThrow(() -> new CommandException("ERR index out of range"));
        Elements.checkLengths(arguments.from(3), keyspace);
        list.primary().set(position, new Item(Bytes.EMPTY, arguments.at(3)));
        keyspace.save(arguments.at(1), list, "lset");
        return Reply.OK;
    }

    private static Reply range(Arguments arguments, Keyspace keyspace) throws CommandException {
        long first = arguments.integer(2);
        long last = arguments.integer(3);
        Tree elements = open(arguments.at(1), keyspace).primary();
        IndexRange range = IndexRange.of(first, last, elements.size());
        PackedStrings values = new PackedStrings();
        elements.read(range.from(), range.to(), (_, value) -> values.add(value));
        return Elements.array(values);
    }

    /** As in Redis, it counts as a change even if it removes nothing. */
    private static Reply trim(Arguments arguments, Keyspace keyspace) throws CommandException {
        long first = arguments.integer(2);
        long last = arguments.integer(3);
        StoredCollection list = open(arguments.at(1), keyspace);
        if (list.length() > 0) {
            IndexRange kept = IndexRange.of(first, last, list.length());
            if (kept.size() == 0) {
                list = keyspace.newCollection(CollectionType.LIST);
            }
            list.primary().removeRange(kept.to(), list.length());
            list.primary().removeRange(0, kept.from());
            keyspace.save(arguments.at(1), list, "ltrim");
        }
        return Reply.OK;
    }
}
