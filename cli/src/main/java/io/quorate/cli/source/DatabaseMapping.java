package io.quorate.cli.source;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.Printable;
import io.quorate.core.redis.Databases;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Which databases of a Redis server an import reads, and which database of the cluster receives each.
 *
 * @param targets the destination of each source database
 * @param includesOthers whether all other databases are imported too, each under its own number
 * @param isDefault whether no option has chosen where the keys go
 */
public record DatabaseMapping(Map<Integer, Integer> targets, boolean includesOthers, boolean isDefault) {
    private static final Pattern PAIR = Pattern.compile("(\\d{1,9}):(\\d{1,9})");

    /**
     * Returns the mapping of an import without {@code --db}.
     *
     * @param isConverted whether the keys get a prefix or become JSON, which applies to one database
     */
    public static DatabaseMapping of(RedisAddress address, boolean isConverted) {
        return new DatabaseMapping(
                Map.of(address.database().orElse(0), 0), address.database().isEmpty() && !isConverted, !isConverted);
    }

    /** Parses the values of {@code --db}. */
    public static DatabaseMapping parse(RedisAddress address, List<String> pairs) throws CommandFailedException {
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
            if (address.database().orElse(from) != from) {
                throw CommandFailedException.usage("The address selects database "
                        + address.database().orElseThrow() + ", but --db reads database " + from
                        + ". Remove the database from the address.");
            }
            targets.put(from, to);
        }
        return new DatabaseMapping(targets, false, false);
    }

    /** Returns the destination of each database to read, given those that have keys. */
    public SortedMap<Integer, Integer> resolve(List<Integer> used) {
        SortedMap<Integer, Integer> all = new TreeMap<>(targets);
        used.stream()
                .filter(database -> includesOthers && database < Databases.COUNT)
                .forEach(database -> all.putIfAbsent(database, database));
        return all;
    }

    /** Says how to import a database that this mapping omits. */
    public static String omitted(int database) {
        return "Database %d also has keys. To import them, use --db %1$d:%s."
                .formatted(database, database < Databases.COUNT ? database : "N");
    }

    /** Returns the advice for an import that has put keys into database 0, unless the user has chosen that. */
    public Optional<String> suggestion(List<Integer> used) {
        if (!isDefault) {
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
        return Optional.of("The keys of database " + source + " go to database 0, which is sharded. For an application"
                + " whose URL ends in /" + target + ", as job queues and most scripts require, import with --db "
                + pairs + ".");
    }
}
