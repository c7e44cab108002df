package io.quorate.redis.collection;

import static io.quorate.redis.command.CommandFamily.ZSET;

import io.quorate.api.Bytes;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Dictionary;
import io.quorate.core.collection.DictionaryReader;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget.Usage;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.StoredSortedSet.Entry;
import io.quorate.redis.command.CommandSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;

/** One union, intersection or difference of sorted sets. A plain set is an input whose scores are 1. */
final class SortedSetOperations {

    private enum Operation {
        UNION,
        INTER,
        DIFF
    }

    private enum Output {
        MEMBERS,
        STORE,
        COUNT
    }

    /** The members that ZINTERCARD with a smaller LIMIT examines at a time. */
    private static final int MIN_BATCH = 1_024;

    /** @param isCounted whether its scores count as 1 */
    private record Input(StoredCollection collection, double weight, boolean isCounted) {

        /** Returns members with their weighted scores. */
        List<Entry> range(long from, long to) {
            List<Entry> entries = new MemberList();
            DictionaryReader.visit(
                    collection.dictionary(), from, to, (member, value) -> entries.add(entry(member, value)));
            return entries;
        }

        Entry entry(Bytes member, Bytes value) {
            return new Entry(member, zeroIfNaN(score(value)));
        }

        double score(Bytes value) {
            return isCounted || collection.type() == CollectionType.SET
                    ? weight
                    : weight * StoredSortedSet.decode(value);
        }
    }

    private final Operation operation;
    private final Output output;
    private final Keyspace keyspace;
    private final List<Input> inputs = new ArrayList<>();
    private DoubleBinaryOperator aggregate = SortedSetOperations::sum;
    private boolean withScores;
    private long limit;
    private long memberBytes;

    private SortedSetOperations(Operation operation, Output output, Keyspace keyspace) {
        this.operation = operation;
        this.output = output;
        this.keyspace = keyspace;
    }

    static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                spec("ZUNION", "Returns the union of sorted sets.", Operation.UNION, Output.MEMBERS),
                spec("ZUNIONSTORE", "Stores the union of sorted sets.", Operation.UNION, Output.STORE),
                spec("ZINTER", "Returns the intersection of sorted sets.", Operation.INTER, Output.MEMBERS),
                spec("ZINTERSTORE", "Stores the intersection of sorted sets.", Operation.INTER, Output.STORE),
                spec("ZINTERCARD", "Counts the intersection of sorted sets.", Operation.INTER, Output.COUNT),
                spec("ZDIFF", "Returns the difference of sorted sets.", Operation.DIFF, Output.MEMBERS),
                spec("ZDIFFSTORE", "Stores the difference of sorted sets.", Operation.DIFF, Output.STORE));
    }

    private static CommandSpec<LeaderCommand> spec(String name, String summary, Operation operation, Output output) {
        LeaderCommand command =
                (arguments, keyspace) -> new SortedSetOperations(operation, output, keyspace).run(arguments);
        return output == Output.STORE
                ? ZSET.writes(name, -4, summary, command)
                        .withDestination(1)
                        .withMovableKeys(new CommandSpec.CountedKeys(2, 1))
                : ZSET.reads(name, -3, summary, command).withCountedKeys(1);
    }

    private Reply run(Arguments arguments) throws CommandException {
        int firstKey = output == Output.STORE ? 3 : 2;
        long keys = arguments.integer(firstKey - 1);
        if (keys < 1) {
            throw new CommandException("ERR at least 1 input key is needed for '" + arguments.name() + "' command");
        }
        if (keys > arguments.count() - firstKey) {
            throw Errors.syntax();
        }
        Map<Bytes, StoredCollection> opened = new LinkedHashMap<>();
        for (Bytes key : arguments.from(firstKey).subList(0, (int) keys)) {
            if (!opened.containsKey(key)) {
                boolean isSet =
                        keyspace.stored(key).flatMap(CollectionType::of).equals(Optional.of(CollectionType.SET));
                opened.put(key, keyspace.collectionOrEmpty(key, isSet ? CollectionType.SET : CollectionType.ZSET));
            }
            inputs.add(new Input(opened.get(key), 1, false));
        }
        parseOptions(arguments, firstKey + inputs.size());
        if (operation != Operation.DIFF) {
            // Besides saving work, this adds the scores in the same order as Redis, so that they are rounded alike.
            inputs.sort(Comparator.comparingLong(input -> input.collection().length()));
        }
        List<Entry> result = operation == Operation.UNION ? union() : filter();
        keyspace.budget().borrow(output == Output.MEMBERS ? result.size() * Elements.POSITION_BYTES : 0);
        return switch (output) {
            case MEMBERS -> StoredSortedSet.reply(Entry.ranked(result), withScores);
            case STORE -> StoredSortedSet.store(keyspace, arguments.at(1), result, arguments.name());
            case COUNT -> new Reply.Int(limit == 0 ? result.size() : Math.min(limit, result.size()));
        };
    }

    private void parseOptions(Arguments arguments, int first) throws CommandException {
        boolean combinesScores = operation != Operation.DIFF && output != Output.COUNT;
        boolean counts = false;
        int index = first;
        while (index < arguments.count()) {
            String option = arguments.keyword(index++);
            int remaining = arguments.count() - index;
            if (option.equals("WEIGHTS") && combinesScores && remaining >= inputs.size()) {
                for (int input = 0; input < inputs.size(); input++) {
                    double weight = Scores.parse(arguments.at(index++), "ERR weight value is not a float");
                    inputs.set(input, new Input(inputs.get(input).collection(), weight, false));
                }
            } else if (option.equals("AGGREGATE") && combinesScores && remaining > 0) {
                counts = arguments.keyword(index).equals("COUNT");
                aggregate = switch (arguments.keyword(index++)) {
                    case "SUM", "COUNT" -> SortedSetOperations::sum;
                    case "MIN" -> (total, score) -> score < total ? score : total;
                    case "MAX" -> (total, score) -> score > total ? score : total;
                    default -> throw Errors.syntax();
                };
            } else if (option.equals("WITHSCORES") && output == Output.MEMBERS) {
                withScores = true;
            } else if (option.equals("LIMIT") && output == Output.COUNT && remaining > 0) {
                limit = Elements.atLeast(0, arguments.at(index++), "LIMIT can't be negative");
            } else {
                throw Errors.syntax();
            }
        }
        if (counts) {
            inputs.replaceAll(input -> new Input(input.collection(), input.weight(), true));
        }
    }

    private List<Entry> union() {
        List<Dictionary> sets =
                inputs.stream().map(input -> input.collection().dictionary()).toList();
        List<Entry> result = new MemberList();
        DictionaryReader.<Entry>union(
                sets,
                (total, input, member, value) -> {
                    Entry entry = inputs.get(input).entry(count(member), value);
                    return total == null ? entry : combine(total, entry.score());
                },
                result::add);
        return result;
    }

    /** Looks up the members of the first input in the others. */
    private List<Entry> filter() {
        long size = inputs.getFirst().collection().length();
        long batch = limit == 0 ? size : Math.min(size, Math.max(limit, MIN_BATCH));
        List<Entry> result = new MemberList();
        for (long from = 0; from < size && (limit == 0 || result.size() < limit); from += batch) {
            List<Entry> entries = inputs.getFirst().range(from, Math.min(size, from + batch));
            for (Input other : inputs.subList(1, inputs.size())) {
                entries = filter(entries, other);
            }
            if (batch == size) {
                return entries;
            }
            result.addAll(entries);
        }
        return result;
    }

    private List<Entry> filter(List<Entry> entries, Input other) {
        List<Entry> kept = new MemberList();
        if (keyspace.budget().admitElements(CollectionType.ZSET, entries.size())) {
            Function<Bytes, Optional<Bytes>> lookup =
                    DictionaryReader.lookup(other.collection().dictionary(), entries.size());
            PageUnavailable.forEach(entries, entry -> {
                Optional<Bytes> value = lookup.apply(count(entry.member()));
                if (value.isPresent() == (operation == Operation.INTER)) {
                    kept.add(value.map(found -> combine(entry, other.score(found)))
                            .orElse(entry));
                }
            });
        }
        return kept;
    }

    /** Limits the work on long members, whose pages count only once however often a key is repeated. */
    private Bytes count(Bytes member) {
        memberBytes += member.length();
        if (!keyspace.budget().admit(Usage.READ_BYTES, memberBytes)) {
            throw new PageUnavailable(true);
        }
        return member;
    }

    private Entry combine(Entry entry, double score) {
        return new Entry(entry.member(), aggregate.applyAsDouble(entry.score(), score));
    }

    private static double sum(double total, double score) {
        return zeroIfNaN(total + score);
    }

    private static double zeroIfNaN(double score) {
        return Double.isNaN(score) ? 0 : score;
    }
}
