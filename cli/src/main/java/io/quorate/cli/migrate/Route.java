package io.quorate.cli.migrate;

import io.quorate.cli.CommandFailedException;
import io.quorate.core.redis.Databases;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What is migrated where.
 *
 * @param databases for each database of the source, the stored number of its target
 * @param isComplete whether no database was left out on purpose
 */
public record Route(Servers source, Servers target, SortedMap<Integer, Integer> databases, boolean isComplete) {
    /** @param chosen the values of {@code --db}. Without any, clients find each database under its old number. */
    public static Route of(Servers source, Servers target, Map<Integer, Integer> chosen)
            throws IOException, CommandFailedException {
        boolean isCluster = source.topology().isCluster();
        SortedMap<Integer, Integer> databases = new TreeMap<>(chosen);
        try (RespClient worker = target.connect()) {
            if (worker.info("quorate_partitions").isEmpty()
                    || !worker.info("redis_mode").equals("standalone")) {
                throw CommandFailedException.usage(
                        worker.address() + " is not the Redis port of a Quorate worker of release 0.4.0 or later.");
            }
            boolean hasProfile = worker.info("quorate_redis_profile").equals("1");
            databases.replaceAll((_, number) -> hasProfile ? worker.swapped(number) : number);
            for (int database = 0; chosen.isEmpty() && database < Databases.COUNT; database++) {
                databases.put(database, isCluster ? database : worker.swapped(database));
            }
        }
        return new Route(source, target, databases, chosen.isEmpty());
    }

    /** Returns the target of a database; empty if it is left out. */
    Optional<Integer> targetOf(int database) throws CommandFailedException {
        if (isComplete && !databases.containsKey(database)) {
            throw CommandFailedException.usage("The source uses database " + database
                    + ", which Quorate does not have. Map the databases with --db.");
        }
        return Optional.ofNullable(databases.get(database));
    }

    Optional<Integer> sourceOf(int database) {
        return databases.entrySet().stream()
                .filter(pair -> pair.getValue() == database)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    String describe(int database) throws CommandFailedException {
        return "Database " + database
                + targetOf(database)
                        .map(stored -> stored == 0
                                ? " goes to the sharded keyspace."
                                : " goes to " + Databases.prefix(stored) + ", in one partition.")
                        .orElse(" has keys, but --db leaves it out.");
    }

    /** Returns a warning if the source has keys that are not migrated, because a cutover would stop their writes too. */
    Optional<String> sharedSourceWarning() throws IOException, CommandFailedException {
        List<String> omitted = isComplete
                ? List.of()
                : source.databases().stream()
                        .filter(database -> !databases.containsKey(database))
                        .map(String::valueOf)
                        .toList();
        return omitted.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "The cutover stops the writes to the whole source, including "
                                + (omitted.size() == 1 ? "database " : "databases ") + String.join(", ", omitted)
                                + ", which --db leaves out. To avoid that, stop the writers of the migrated databases yourself, and cut over with --writes-stopped.");
    }

    /** Describes the source and the mapping. The target's addresses may change between runs. */
    String origin() {
        return source + (isComplete ? ", all databases, 0 to " + databases.get(0) : ", databases " + databases);
    }

    String identity() {
        return origin() + ", into " + target;
    }
}
