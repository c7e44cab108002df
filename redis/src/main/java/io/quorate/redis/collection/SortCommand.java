package io.quorate.redis.collection;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Value;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.PackedStrings;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.collection.TreeBuilder;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.command.StoredString;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One call of SORT or SORT_RO. Text is compared by its bytes, as in the C locale. */
public final class SortCommand {
    private static final Bytes ITSELF = Bytes.utf8("#");
    private static final String NOT_A_NUMBER = "ERR One or more scores can't be converted into double";
    private static final int ELEMENT_WORK = 4;
    private static final int LOOKUP_WORK = 40;

    /** @param text null for a weight that does not exist */
    private record Weighted(
            Bytes element, double number, @Nullable Bytes text) {}

    private final List<Bytes> gets = new ArrayList<>();
    private final List<Bytes> destination = new ArrayList<>(1);
    private Bytes by = ITSELF;
    private boolean sorts = true;
    private boolean isAlphabetic;
    private boolean isDescending;
    private long offset;
    private long limit = -1;

    private SortCommand(Arguments arguments) throws CommandException {
        for (int index = 2; index < arguments.count(); index++) {
            String option = arguments.keyword(index);
            int left = arguments.count() - index - 1;
            if (option.equals("ASC") || option.equals("DESC")) {
                isDescending = option.equals("DESC");
            } else if (option.equals("ALPHA")) {
                isAlphabetic = true;
            } else if (option.equals("LIMIT") && left > 1) {
                offset = Math.max(0, arguments.integer(++index));
                limit = arguments.integer(++index);
            } else if (option.equals("STORE")
                    && left > 0
                    && arguments.keyword(0).equals("SORT")) {
                destination.clear();
                destination.add(arguments.at(++index));
            } else if (option.equals("BY") && left > 0) {
                by = arguments.at(++index);
                sorts &= text(by).contains("*");
            } else if (option.equals("GET") && left > 0) {
                gets.add(arguments.at(++index));
            } else {
                throw Errors.syntax();
            }
        }
    }

    public static List<CommandSpec<LeaderCommand>> all() {
        LeaderCommand sort = (arguments, keyspace) -> new SortCommand(arguments).run(arguments.at(1), keyspace);
        return List.of(
                CommandFamily.LIST
                        .writes("SORT", -2, "Sorts a list, set or sorted set, and can store the result.", sort)
                        .withMovableKeys(SortCommand::destinationOf),
                CommandFamily.LIST.reads("SORT_RO", -2, "Sorts a list, set or sorted set.", sort));
    }

    private static List<Bytes> destinationOf(Arguments arguments) {
        try {
            return new SortCommand(arguments).destination;
        } catch (CommandException malformed) {
            return List.of();
        }
    }

    private Reply run(Bytes key, Keyspace keyspace) throws CommandException {
        CollectionType type = keyspace.stored(key)
                .flatMap(CollectionType::of)
                .filter(found -> found == CollectionType.SET || found == CollectionType.ZSET)
                .orElse(CollectionType.LIST);
        List<Bytes> elements = select(keyspace.collectionOrEmpty(key, type), keyspace);
        List<Optional<Bytes>> values = lookUp(elements, gets.isEmpty() ? List.of(ITSELF) : gets, keyspace);
        if (destination.isEmpty()) {
            return new Reply.Array(Elements.map(values, value -> Elements.bulkOrNull(value.map(Bytes::compact))));
        }
        StoredCollection list = keyspace.newCollection(CollectionType.LIST);
        TreeBuilder builder = new TreeBuilder(list.primary());
        for (Optional<Bytes> value : values) {
            keyspace.checkLength(value.orElse(Bytes.EMPTY).length());
            builder.add(Bytes.EMPTY, value.orElse(Bytes.EMPTY));
        }
        builder.finish();
        return Elements.store(keyspace, destination.getFirst(), list, "sortstore");
    }

    private List<Bytes> select(StoredCollection source, Keyspace keyspace) throws CommandException {
        long size = source.length();
        long from = Math.min(offset, size);
        long to = limit < 0 ? size : from + Math.min(limit, size - from);
        if (!sorts && source.type() != CollectionType.SET) {
            return isDescending ? range(source, size - to, size - from).reversed() : range(source, from, to);
        }
        // A set has no order of its own, so it is then sorted by its members.
        List<Bytes> elements = range(source, 0, size);
        List<Optional<Bytes>> weights = lookUp(elements, List.of(sorts ? by : ITSELF), keyspace);
        List<Weighted> weighted = new ArrayList<>();
        for (Optional<Bytes> weight : weights) {
            Bytes element = elements.get(weighted.size());
            weighted.add(
                    isAlphabetic || !sorts
                            ? new Weighted(element, 0, weight.orElse(null))
                            : new Weighted(
                                    element,
                                    Scores.parseLoosely(weight.orElse(Bytes.EMPTY), true, NOT_A_NUMBER) + 0.0,
                                    element));
        }
        Comparator<Weighted> ascending = SortCommand::compare;
        Comparator<Weighted> order = isDescending ? ascending.reversed() : ascending;
        return Elements.map(least(weighted, (int) to, order).subList((int) from, (int) to), Weighted::element);
    }

    private static int compare(Weighted one, Weighted other) {
        if (one.number() != other.number()) {
            return Double.compare(one.number(), other.number());
        }
        return one.text() == null || other.text() == null
                ? Boolean.compare(one.text() != null, other.text() != null)
                : one.text().compareTo(other.text());
    }

    /** Returns at least the first {@code count} elements of a stable sort. Most others are compared only once. */
    private static List<Weighted> least(List<Weighted> all, int count, Comparator<Weighted> order) {
        List<Weighted> kept = new ArrayList<>();
        Weighted bound = null;
        for (Weighted each : all) {
            if (bound == null || order.compare(each, bound) < 0) {
                kept.add(each);
            }
            if (kept.size() > 2L * count + 1) {
                kept.sort(order);
                bound = kept.get(count);
                kept.subList(count + 1, kept.size()).clear();
            }
        }
        kept.sort(order);
        return kept;
    }

    private static List<Bytes> range(StoredCollection source, long from, long to) {
        if (source.type() == CollectionType.ZSET) {
            return new StoredSortedSet(source).members(from, to);
        }
        PackedStrings elements = new PackedStrings();
        if (source.type() == CollectionType.SET) {
            source.dictionary().read(from, to, (member, _) -> elements.add(member));
        } else {
            source.primary().read(from, to, (_, value) -> elements.add(value));
        }
        return elements;
    }

    /** Returns the value of each pattern for each element. It goes on after a missing page, to find the others too. */
    private static List<Optional<Bytes>> lookUp(List<Bytes> elements, List<Bytes> patterns, Keyspace keyspace)
            throws CommandException {
        List<Optional<Bytes>> values = new ArrayList<>();
        PageUnavailable unavailable = null;
        for (Bytes element : elements) {
            for (Bytes pattern : patterns) {
                boolean isItself = pattern.equals(ITSELF);
                if (!keyspace.budget().charge(isItself ? ELEMENT_WORK : LOOKUP_WORK + pattern.length() / 8)) {
                    throw new CommandException(keyspace.budget().failure().text());
                }
                keyspace.hold(Elements.POSITION_BYTES);
                try {
                    values.add(isItself ? Optional.of(element) : lookUp(element, pattern, keyspace));
                } catch (PageUnavailable missed) {
                    unavailable = missed;
                }
            }
        }
        if (unavailable != null) {
            throw unavailable;
        }
        return values;
    }

    /** The element replaces the first asterisk. An arrow after that introduces the field of a hash. */
    private static Optional<Bytes> lookUp(Bytes element, Bytes pattern, Keyspace keyspace) throws CommandException {
        String text = text(pattern);
        int star = text.indexOf('*');
        if (star < 0 || element.length() > Limits.MAX_KEY_BYTES) {
            return Optional.empty();
        }
        int arrow = text.indexOf("->", star);
        int end = arrow >= 0 && arrow + 2 < text.length() ? arrow : text.length();
        Bytes key = new BytePacker(end - 1 + element.length())
                .raw(pattern.view(0, star))
                .raw(element)
                .raw(pattern.view(star + 1, end))
                .toBytes();
        if (!keyspace.context().database().canHold(key)) {
            return Optional.empty();
        }
        keyspace.guard().admit(keyspace.storedKey(key), false);
        Optional<Value> value = keyspace.stored(key);
        if (end == text.length()) {
            return value.filter(Keyspace::isString).isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            StoredString.load(keyspace, value.orElseThrow()).bytes());
        }
        Optional<Bytes> field = value.flatMap(CollectionType::of).equals(Optional.of(CollectionType.HASH))
                ? StoredHash.open(keyspace, key).get(pattern.view(end + 2, pattern.length()))
                : Optional.empty();
        keyspace.hold(field.orElse(Bytes.EMPTY).length());
        return field;
    }

    private static String text(Bytes bytes) {
        return new String(bytes.toArray(), StandardCharsets.ISO_8859_1);
    }
}
