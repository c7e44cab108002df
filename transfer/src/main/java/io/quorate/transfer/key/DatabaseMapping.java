package io.quorate.transfer.key;

import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Which databases a transfer reads, and which receives each. All numbers are those that clients use.
 *
 * @param targets the destination of each source database
 * @param includesOthers whether all other databases are read too, and keep their numbers
 * @param isDefault whether no option has chosen where the keys go
 * @param unnumbered the database of the keys for which the input names none, if that is not the sharded one
 */
public record DatabaseMapping(
        Map<Integer, Integer> targets, boolean includesOthers, boolean isDefault, OptionalInt unnumbered) {
    public static final DatabaseMapping ALL = new DatabaseMapping(Map.of(0, 0), true, true, OptionalInt.empty());

    /** The default of the setting {@code databases} of Redis. */
    public static final int REDIS_DATABASES = 16;

    private static final Pattern PAIR = Pattern.compile("(?:(\\d{1,9}):)?(\\d{1,9})");

    /**
     * Parses the values of {@code --db}, if there are any. {@code N} stands for {@code N:N}.
     *
     * @param selected the database of the source's URL
     */
    public static DatabaseMapping parse(Optional<Integer> selected, List<String> pairs) throws CommandFailedException {
        Map<Integer, Integer> targets = new TreeMap<>();
        OptionalInt unnumbered = OptionalInt.empty();
        for (String pair : pairs) {
            Matcher numbers = PAIR.matcher(pair);
            if (!numbers.matches() || !Numbering.isValid(Integer.parseInt(numbers.group(2)))) {
                throw CommandFailedException.usage("--db must be N or FROM:TO, such as 0:1, where N and TO are at most "
                        + (Database.COUNT - 1) + ", not '" + Printable.of(pair) + "'.");
            }
            int to = Integer.parseInt(numbers.group(2));
            int from = numbers.group(1) == null ? selected.orElse(to) : Integer.parseInt(numbers.group(1));
            if (numbers.group(1) == null && pairs.size() == 1) {
                unnumbered = OptionalInt.of(to);
            }
            if (targets.containsKey(from) || targets.containsValue(to)) {
                throw CommandFailedException.usage(
                        "--db " + pair + " repeats a database. Each can be the source once, and the destination once.");
            }
            if (selected.orElse(from) != from) {
                throw CommandFailedException.usage("The address selects database "
                        + selected.orElseThrow() + ", but --db reads database " + from
                        + ". Remove the database from the address.");
            }
            targets.put(from, to);
        }
        return pairs.isEmpty()
                ? selected.map(from -> new DatabaseMapping(Map.of(from, 0), false, true, OptionalInt.empty()))
                        .orElse(ALL)
                : new DatabaseMapping(targets, false, false, unnumbered);
    }

    /** Returns the mapping for keys that get a prefix or become JSON. By default, the sharded database receives one database. */
    public DatabaseMapping converted(Numbering destination) {
        return isDefault
                ? new DatabaseMapping(Map.of(firstSource(), destination.sharded()), false, false, unnumbered)
                : this;
    }

    public int firstSource() {
        return targets.keySet().iterator().next();
    }

    /** Returns the destination of a database, unless it is omitted. */
    public OptionalInt target(int source) {
        return targets.containsKey(source) || (includesOthers && Numbering.isValid(source))
                ? OptionalInt.of(targets.getOrDefault(source, source))
                : OptionalInt.empty();
    }

    /** Returns the destination of each database to read, given those that have keys. */
    public SortedMap<Integer, Integer> resolve(List<Integer> used) {
        SortedMap<Integer, Integer> all = new TreeMap<>();
        Stream.concat(targets.keySet().stream(), used.stream())
                .forEach(source -> target(source).ifPresent(target -> all.put(source, target)));
        return all;
    }

    /** Warns of each database that an import of all databases has omitted. */
    public Stream<String> warnings(List<Integer> used) {
        return allOmitted(used)
                .filter(_ -> includesOthers)
                .map(text -> "Warning: the cluster has only the databases 0 to " + (Database.COUNT - 1) + ". " + text);
    }

    /** Names the databases that an import has omitted on request. */
    public Stream<String> advice(List<Integer> used) {
        return allOmitted(used).filter(_ -> !includesOthers);
    }

    private Stream<String> allOmitted(List<Integer> used) {
        return used.stream()
                .filter(database -> target(database).isEmpty())
                .map(database -> "Database %d also has keys. To import them, use --db %1$d:%s."
                        .formatted(database, database < Database.COUNT ? database : "N"));
    }

    /** Returns the advice for a cluster whose database 0 is sharded, unless the user has chosen where the keys go. */
    public Optional<String> suggestion(List<Integer> used) {
        int source = firstSource();
        if (!isDefault || !used.contains(source)) {
            return Optional.empty();
        }
        SortedMap<Integer, Integer> better = resolve(used);
        int target = IntStream.concat(IntStream.of(source), IntStream.range(1, Database.COUNT))
                .filter(database -> database > 0 && database < Database.COUNT && !better.containsValue(database))
                .findFirst()
                .orElse(1);
        better.put(source, target);
        String pairs = better.entrySet().stream()
                .map(each -> each.getKey() + ":" + each.getValue())
                .collect(Collectors.joining(","));
        return Optional.of("The keys of database " + source
                + " go to database 0, which is sharded in this cluster. For an application"
                + " whose URL ends in /" + target + ", as job queues and most scripts require, import with --db "
                + pairs + ".");
    }
}
