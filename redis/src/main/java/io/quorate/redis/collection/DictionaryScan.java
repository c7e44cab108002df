package io.quorate.redis.collection;

import io.quorate.api.Bytes;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Dictionary;
import io.quorate.core.collection.PackedStrings;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.PackedReplies;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.StoredSortedSet.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** HSCAN, SSCAN and ZSCAN. */
final class DictionaryScan {
    private static final int DEFAULT_COUNT = 10;

    /** COUNT is a hint, so a larger one is reduced instead of exceeding the budget. */
    private static final int MAX_COUNT = 10_000;

    /** The defaults of Redis for a hash or a set of integers, and for other sets and sorted sets. */
    private static final int COMPACT_FIELDS = 512;

    private static final int COMPACT_MEMBERS = 128;
    private static final int COMPACT_ELEMENT_BYTES = 64;

    /**
     * A cursor is the upper 21 bits of a hash, at the top of the positive 32-bit integers. Any other
     * number comes from Redis or from an earlier release, and starts the iteration again.
     */
    private static final long FIRST_CURSOR = (1L << 31) - (1L << 21);

    private static final long HASHES_PER_CURSOR = 1L << 11;

    private record Options(Predicate<Bytes> filter, long count, boolean omitsValues) {}

    private DictionaryScan() {}

    static LeaderCommand command(CollectionType type) {
        return (arguments, keyspace) -> {
            long cursor = cursor(arguments.keyword(2));
            StoredHash hash = type == CollectionType.HASH
                    ? StoredHash.open(keyspace, arguments.at(1))
                    : StoredHash.timeless(keyspace.collectionOrEmpty(arguments.at(1), type));
            Dictionary dictionary = hash.stored().dictionary();
            Options options = dictionary.size() == 0
                    ? new Options(_ -> true, DEFAULT_COUNT, false)
                    : options(type, arguments, keyspace.budget());
            // A dictionary that is not hashed, or that fits into the count, is returned whole anyway.
            boolean mayBeSplit = dictionary.isHashed() && dictionary.size() > options.count();
            long count = cursor == 0 && mayBeSplit && isCompact(type, dictionary) ? MAX_COUNT : options.count();
            boolean isOwn = cursor >= FIRST_CURSOR && cursor <= Integer.MAX_VALUE;
            long start = isOwn ? (cursor - FIRST_CURSOR) * HASHES_PER_CURSOR : 0;
            Dictionary.Scanned found = dictionary.scan(start, count, HASHES_PER_CURSOR);
            long next = found.cursor() == 0 ? 0 : FIRST_CURSOR + found.cursor() / HASHES_PER_CURSOR;
            return Reply.array(Reply.bulk(Long.toString(next)), new Reply.Array(read(hash, found, options)));
        };
    }

    /** @param source may be a set or sorted set too */
    private static List<Reply> read(StoredHash source, Dictionary.Scanned found, Options options) {
        CollectionType type = source.stored().type();
        PackedStrings strings = new PackedStrings();
        List<Entry> entries = new ArrayList<>();
        source.read(found.from(), found.to(), (field, value) -> {
            if (!options.filter().test(field)) {
                return;
            }
            if (type == CollectionType.ZSET) {
                entries.add(new Entry(field, StoredSortedSet.decode(value)));
                return;
            }
            strings.add(field);
            if (type == CollectionType.HASH && !options.omitsValues()) {
                strings.add(value);
            }
        });
        for (Entry entry : Entry.ranked(entries)) {
            strings.add(entry.member());
            if (!options.omitsValues()) {
                strings.add(Bytes.utf8(Scores.format(entry.score())));
            }
        }
        return type == CollectionType.SET ? SetCommands.ordered(strings) : PackedReplies.bulks(strings);
    }

    /** Whether Redis would have a listpack or intset, which it returns in one page. Applications rely on that. */
    private static boolean isCompact(CollectionType type, Dictionary dictionary) {
        long size = dictionary.size();
        boolean needsIntegers = type == CollectionType.SET && size > COMPACT_MEMBERS;
        boolean isCompact = size <= (type == CollectionType.ZSET ? COMPACT_MEMBERS : COMPACT_FIELDS);
        // The batches double, so that few large elements are read, and missing pages are found in few rounds.
        for (long from = 0; isCompact && from < size; from = 2 * from + 1) {
            isCompact = dictionary.range(from, Math.min(size, 2 * from + 1)).stream()
                    .allMatch(item -> needsIntegers
                            ? Arguments.number(item.key()).isPresent()
                            : Math.max(item.key().length(), item.value().length()) <= COMPACT_ELEMENT_BYTES);
        }
        return isCompact;
    }

    private static long cursor(String text) throws CommandException {
        try {
            return text.startsWith("-") ? Long.parseLong(text) : Long.parseUnsignedLong(text);
        } catch (NumberFormatException notANumber) {
            throw new CommandException("ERR invalid cursor");
        }
    }

    private static Options options(CollectionType type, Arguments arguments, Budget budget) throws CommandException {
        Predicate<Bytes> filter = _ -> true;
        long count = DEFAULT_COUNT;
        boolean omitsValues = false;
        for (int index = 3; index < arguments.count(); index++) {
            String option = arguments.keyword(index);
            if (option.equals("NOVALUES") || option.equals("NOSCORES")) {
                boolean isForHash = option.equals("NOVALUES");
                if (type != (isForHash ? CollectionType.HASH : CollectionType.ZSET)) {
                    throw new CommandException(
                            "ERR " + option + " option can only be used in " + (isForHash ? "HSCAN" : "ZSCAN"));
                }
                omitsValues = true;
                continue;
            }
            switch (++index < arguments.count() ? option : "") {
                case "MATCH" -> filter = matching(new Glob(arguments.at(index)), budget);
                case "COUNT" -> count = arguments.integer(index);
                default -> throw Errors.syntax();
            }
            if (count < 1) {
                throw Errors.syntax();
            }
        }
        return new Options(filter, Math.min(count, MAX_COUNT), omitsValues);
    }

    private static Predicate<Bytes> matching(Glob glob, Budget budget) {
        return field -> glob.matches(field, budget);
    }
}
