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
 * @param targets the destination of each source database; {@link Item#UNNUMBERED} for the sharded one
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

    /** Returns the mapping for keys of Redis that get a prefix or become JSON. By default, the sharded database receives one database. */
    public DatabaseMapping converted() {
        return isDefault ? new DatabaseMapping(Map.of(firstSource(), Item.UNNUMBERED), false, false, unnumbered) : this;
    }

    public int firstSource() {
        return targets.keySet().iterator().next();
    }

    /** Returns the destination of a database, unless it is omitted. */
    public Optional<Integer> target(int source) {
        return Optional.ofNullable(
                targets.getOrDefault(source, includesOthers && Numbering.isValid(source) ? source : null));
    }

    /** Returns the destination of each database to read, given those that have keys. */
    public SortedMap<Integer, Integer> resolve(List<Integer> used) {
        SortedMap<Integer, Integer> all = new TreeMap<>();
        Stream.concat(targets.keySet().stream(), used.stream())
                .forEach(source -> target(source).ifPresent(target -> all.put(source, target)));
        return all;
    }

    /** Names the databases that an import has omitted. That is a loss unless the user has asked for it. */
    public void reportOmitted(List<Integer> used, Warnings warnings) {
        for (int database : used.stream().filter(each -> target(each).isEmpty()).toList()) {
            String text = "Database %d also has keys. To import them, use --db %1$d:%s."
                    .formatted(database, database < Database.COUNT ? database : "N");
            if (includesOthers) {
                warnings.lose("Warning: the cluster has only the databases 0 to " + (Database.COUNT - 1) + ". " + text);
            } else {
                warnings.note(text);
            }
        }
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
