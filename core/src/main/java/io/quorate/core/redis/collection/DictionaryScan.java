package io.quorate.core.redis.collection;

import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Dictionary;
import io.quorate.core.collection.Item;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** HSCAN, SSCAN and ZSCAN. */
final class DictionaryScan {
    private static final int DEFAULT_COUNT = 10;

    /** COUNT is a hint, so a larger one is reduced instead of exceeding the budget. */
    private static final int MAX_COUNT = 10_000;

    private DictionaryScan() {}

    /** @param format converts the matching items of the dictionary */
    static LeaderCommand command(CollectionType type, Function<List<Item>, List<Reply>> format) {
        return (arguments, keyspace) -> {
            long cursor = cursor(arguments.keyword(2));
            Dictionary dictionary =
                    keyspace.collectionOrEmpty(arguments.at(1), type).dictionary();
            Dictionary.Scanned found = dictionary.size() == 0
                    ? new Dictionary.Scanned(0, List.of())
                    : scan(dictionary, cursor, arguments, keyspace.budget());
            return new Reply.Array(
                    List.of(Reply.bulk(Long.toString(found.cursor())), new Reply.Array(format.apply(found.items()))));
        };
    }

    private static long cursor(String text) throws CommandException {
        try {
            return text.startsWith("-") ? Long.parseLong(text) : Long.parseUnsignedLong(text);
        } catch (NumberFormatException notANumber) {
            throw new CommandException("ERR invalid cursor");
        }
    }

    private static Dictionary.Scanned scan(Dictionary dictionary, long cursor, Arguments arguments, Budget budget)
            throws CommandException {
        Predicate<Item> filter = _ -> true;
        long count = DEFAULT_COUNT;
        for (int index = 3; index < arguments.count(); index += 2) {
            switch (index + 1 < arguments.count() ? arguments.keyword(index) : "") {
                case "MATCH" -> filter = matching(new Glob(arguments.at(index + 1)), budget);
                case "COUNT" -> count = arguments.integer(index + 1);
                default -> throw Errors.syntax();
            }
            if (count < 1) {
                throw Errors.syntax();
            }
        }
        Dictionary.Scanned all = dictionary.scan(cursor, Math.min(count, MAX_COUNT));
        return new Dictionary.Scanned(
                all.cursor(), all.items().stream().filter(filter).toList());
    }

    private static Predicate<Item> matching(Glob glob, Budget budget) {
        return item -> glob.matches(item.key(), budget);
    }
}
