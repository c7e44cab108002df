package io.quorate.transfer.key;

import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.redis.Databases;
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
 * Which databases of a Redis server an import or migration reads, and which database of the cluster receives each. For an export,
 * the cluster is the source. Its databases have the numbers under which they are stored.
 *
 * @param targets the destination of each source database
 * @param includesOthers whether all other databases are imported too, each under its own number
 * @param isDefault whether no option has chosen where the keys go
 * @param swapped the destination that changes places with 0
 */
public record DatabaseMapping(Map<Integer, Integer> targets, boolean includesOthers, boolean isDefault, int swapped) {
    /** The default of the setting {@code databases} of Redis. */
    public static final int REDIS_DATABASES = 16;

    private static final Pattern PAIR = Pattern.compile("(\\d{1,9}):(\\d{1,9})");

    /**
     * Returns the mapping without {@code --db}.
     *
     * @param selected the database of the source's URL
     * @param isConverted whether the keys get a prefix or become JSON, which applies to one database
     */
    public static DatabaseMapping of(Optional<Integer> selected, boolean isConverted) {
        return new DatabaseMapping(Map.of(selected.orElse(0), 0), selected.isEmpty() && !isConverted, !isConverted, 0);
    }

    /** Parses the values of {@code --db}, if there are any. */
    public static DatabaseMapping parse(Optional<Integer> selected, List<String> pairs) throws CommandFailedException {
        Map<Integer, Integer> targets = new TreeMap<>();
        for (String pair : pairs) {
            Matcher numbers = PAIR.matcher(pair);
            if (!numbers.matches() || Integer.parseInt(numbers.group(2)) >= Databases.COUNT) {
                throw CommandFailedException.usage("--db must be FROM:TO, such as 0:1, where TO is at most "
                        + (Databases.COUNT - 1) + ", not '" + Printable.of(pair) + "'.");
            }
            int from = Integer.parseInt(numbers.group(1));
            int to = Integer.parseInt(numbers.group(2));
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
        return pairs.isEmpty() ? of(selected, false) : new DatabaseMapping(targets, false, false, 0);
    }

    /** Reads the cluster's side as its clients' numbers. That applies to a default mapping, and with the profile to all. */
    public DatabaseMapping in(int redisDatabase, boolean isExport) {
        if (isDefault) {
            return new DatabaseMapping(targets, includesOthers, true, redisDatabase);
        }
        Map<Integer, Integer> stored = new TreeMap<>();
        targets.forEach((from, to) -> stored.put(
                isExport ? RedisConfig.swapped(from, redisDatabase) : from,
                isExport ? to : RedisConfig.swapped(to, redisDatabase)));
        return new DatabaseMapping(stored, false, false, 0);
    }

    /** Returns the destination of a database, unless it is omitted. */
    public OptionalInt target(int source) {
        if (!targets.containsKey(source) && !(includesOthers && source < Databases.COUNT)) {
            return OptionalInt.empty();
        }
        int target = targets.getOrDefault(source, source);
        return OptionalInt.of(RedisConfig.swapped(target, swapped));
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
                .map(text -> "Warning: the cluster has only the databases 0 to " + (Databases.COUNT - 1) + ". " + text);
    }

    /** Names the databases that an import has omitted on request, and suggests a better mapping. */
    public List<String> advice(List<Integer> used, boolean hasKeysForDatabase0) {
        return Stream.concat(
                        allOmitted(used).filter(_ -> !includesOthers),
                        suggestion(used).filter(_ -> hasKeysForDatabase0).stream())
                .toList();
    }

    private Stream<String> allOmitted(List<Integer> used) {
        return used.stream()
                .filter(database -> target(database).isEmpty())
                .map(database -> "Database %d also has keys. To import them, use --db %1$d:%s."
                        .formatted(database, database < Databases.COUNT ? database : "N"));
    }

    /** Returns the advice for an import that has put keys into database 0, unless the user has chosen that. */
    public Optional<String> suggestion(List<Integer> used) {
        if (!isDefault || swapped != 0) {
            return Optional.empty();
        }
        int source = targets.keySet().iterator().next();
        SortedMap<Integer, Integer> better = resolve(used);
        int target = IntStream.concat(IntStream.of(source), IntStream.range(1, Databases.COUNT))
                .filter(database -> database > 0 && database < Databases.COUNT && !better.containsValue(database))
                .findFirst()
                .orElse(1);
        better.put(source, target);
        String pairs = better.entrySet().stream()
                .map(each -> each.getKey() + ":" + each.getValue())
                .collect(Collectors.joining(","));
        return Optional.of("Without REDIS_DATABASE on the workers, the keys of database " + source
                + " go to database 0, which is sharded. For an application"
                + " whose URL ends in /" + target + ", as job queues and most scripts require, import with --db "
                + pairs + ".");
    }
}
