package io.quorate.redis.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.Scores;
import io.quorate.redis.collection.StoredHash;
import io.quorate.redis.collection.StoredSortedSet;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.stream.StreamCommands;
import java.util.List;
import java.util.Optional;

/** Replaces or removes one element, provided that it is still as it was read. Other elements may have changed. */
public final class ElementEdit {
    static final CommandSpec<LeaderCommand> SPEC = CommandFamily.KEY.writes("QUORATE.EDIT", 4, "", ElementEdit::run);

    /** In place of an index: a field or member is edited whatever its value or score is now. Not for a list. */
    public static final int FORCED = -1;

    private ElementEdit() {}

    /**
     * Returns an atomic command whose reply is OK, an error, or {@link TransferCommands#CONDITION_FAILED}.
     *
     * @param index the position of the element in a list, or {@link #FORCED}
     * @param elements the element, and its replacement unless it is removed
     */
    public static AtomicCommand of(Bytes key, long index, List<Element> elements) {
        return TransferCommands.command(SPEC, key, index, Elements.pack(elements));
    }

    private static Reply run(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes key = arguments.at(1);
        List<Element> elements = Elements.unpack(arguments.at(3));
        Element old = elements.getFirst();
        List<Element> added = elements.subList(1, elements.size());
        CollectionType type = Elements.typeOf(old);
        if (type != Elements.typeOf(elements.getLast())) {
            throw new CommandException("ERR the elements belong to different types of collections");
        }
        if (!keyspace.stored(key).flatMap(CollectionType::of).equals(Optional.of(type))) {
            return TransferCommands.CONDITION_FAILED;
        }
        if (old.kind() == Element.Kind.ENTRY && added.isEmpty()) {
            Reply removed =
                    StreamCommands.delete(new Arguments(List.of(arguments.at(0), key, old.part("id"))), keyspace);
            return removed.equals(Reply.ONE) ? Reply.OK : TransferCommands.CONDITION_FAILED;
        }
        StoredCollection collection = keyspace.collectionOrEmpty(key, type);
        long index = arguments.integer(2);
        if (!remove(collection, old, index)) {
            return TransferCommands.CONDITION_FAILED;
        }
        long length = collection.length();
        if (type == CollectionType.LIST) {
            added.forEach(element -> collection.primary().insert(index, new Item(Bytes.EMPTY, element.part("value"))));
        } else {
            Elements.append(collection, added, keyspace);
        }
        if (collection.length() < length + added.size()) {
            throw new CommandException("ERR the collection already has an element of the new name");
        }
        keyspace.save(key, collection);
        return Reply.OK;
    }

    private static boolean remove(StoredCollection collection, Element old, long index) throws CommandException {
        Bytes first = old.parts().getFirst();
        return switch (collection.type()) {
            case HASH -> {
                StoredHash hash = StoredHash.timeless(collection);
                Optional<Element> now = hash.get(first).map(value -> Elements.field(hash, new Item(first, value)));
                yield (index == FORCED || now.equals(Optional.of(old))) && hash.remove(first);
            }
            case SET -> collection.dictionary().remove(first).isPresent();
            case ZSET -> {
                var set = new StoredSortedSet(collection);
                double score = Scores.parse(old.part("score"), Errors.NOT_A_FLOAT);
                yield (index == FORCED || set.score(first).equals(Optional.of(score)))
                        && set.removeAll(List.of(first)) > 0;
            }
            case LIST -> {
                boolean isThere = index < collection.length()
                        && collection.primary().get(index).value().equals(first);
                if (isThere) {
                    collection.primary().removeRange(index, index + 1);
                }
                yield isThere;
            }
            case STREAM, STRING ->
                throw new CommandException("ERR a stream or string cannot be edited, except by removing an entry");
        };
    }
}
