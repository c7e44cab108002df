package io.quorate.redis.collection;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.PackedStrings;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget.Usage;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.PackedReplies;
import io.quorate.core.redis.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Arguments, replies and steps that the commands of several collection types have in common. */
public final class Elements {
    /** The heap memory of a position that a command has found or picked, with its part of the reply. */
    static final long POSITION_BYTES = 96;

    private Elements() {}

    /** Rejects fields, members or values that are too long to be stored. */
    public static void checkLengths(List<Bytes> elements, Keyspace keyspace) throws CommandException {
        for (Bytes element : elements) {
            keyspace.checkLength(element.length());
        }
    }

    /** Parses an integer. The message is the error both for a smaller number and for anything else. */
    public static long atLeast(long min, Bytes given, String message) throws CommandException {
        return Arguments.number(given)
                .filter(number -> number >= min)
                .orElseThrow(() -> new CommandException("ERR " + message));
    }

    /** Parses the number of elements to pop. */
    static long count(Bytes given) throws CommandException {
        return atLeast(0, given, "value is out of range, must be positive");
    }

    /** Parses an integer whose sign selects a mode, so that it must have an absolute value. */
    static long signed(Arguments arguments, int index) throws CommandException {
        long number = arguments.integer(index);
        if (number == Long.MIN_VALUE) {
            throw new CommandException(
                    "ERR value is out of range, value must between " + -Long.MAX_VALUE + " and " + Long.MAX_VALUE);
        }
        return number;
    }

    /** Returns whether an argument is the first of two keywords, and rejects any third. */
    static boolean isFirst(Arguments arguments, int index, String first, String second) throws CommandException {
        String keyword = arguments.keyword(index);
        if (!keyword.equals(first) && !keyword.equals(second)) {
            throw Errors.syntax();
        }
        return keyword.equals(first);
    }

    public static Reply bulkOrNull(Optional<Bytes> element) {
        return element.<Reply>map(Reply.Bulk::new).orElse(Reply.NULL);
    }

    static Reply array(PackedStrings strings) {
        return new Reply.Array(PackedReplies.bulks(strings));
    }

    static List<Reply> bulks(List<Item> items, Function<Item, Bytes> part) {
        return map(items, item -> new Reply.Bulk(part.apply(item)));
    }

    static long bytes(List<Item> items) {
        return items.stream()
                .mapToLong(item -> (long) item.key().length() + item.value().length())
                .sum();
    }

    /** Applies a function to every element; see {@link PageUnavailable#forEach}. */
    public static <T, R> List<R> map(Collection<T> elements, Function<T, R> function) {
        List<R> results = new ArrayList<>(elements.size());
        PageUnavailable.forEach(elements, element -> results.add(function.apply(element)));
        return results;
    }

    /** Counts the elements for which an action returns true; see {@link PageUnavailable#forEach}. */
    public static <T> long countIf(Collection<T> elements, Predicate<T> action) {
        long[] count = {0};
        PageUnavailable.forEach(elements, element -> count[0] += action.test(element) ? 1 : 0);
        return count[0];
    }

    /** Converts the value of each field. It stops early if repeated fields add up to more than a command may read. */
    public static List<Reply> lookUp(
            Function<Bytes, Optional<Bytes>> values,
            List<Bytes> fields,
            Keyspace keyspace,
            Function<Optional<Bytes>, Reply> format) {
        long[] bytes = {0};
        return map(fields, field -> {
            Optional<Bytes> value = keyspace.budget().isExceeded() ? Optional.empty() : values.apply(field);
            keyspace.budget().hold(value.orElse(Bytes.EMPTY).length());
            bytes[0] += value.orElse(Bytes.EMPTY).length();
            keyspace.budget().admit(Usage.READ_BYTES, bytes[0]);
            return format.apply(value);
        });
    }

    /** The command that returns the length of a collection. */
    static LeaderCommand length(CollectionType type) {
        return (arguments, keyspace) -> new Reply.Int(keyspace.collection(arguments.at(1), type)
                .map(StoredCollection::length)
                .orElse(0L));
    }

    /** Replaces a key of any type, and its TTL, with a new collection. Replies with the length. */
    static Reply store(Keyspace keyspace, Bytes key, StoredCollection result, String event) {
        if (result.length() == 0) {
            keyspace.save(key, result);
        } else {
            // Deleting the key instead would publish a "new" keyspace event.
            keyspace.put(key, Value.raw(Bytes.EMPTY, Value.OCTET_STREAM), Lifetime.FOREVER);
            keyspace.save(key, result, event);
        }
        return new Reply.Int(result.length());
    }
}
