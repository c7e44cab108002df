package io.quorate.transfer.migrate;

import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.key.DatabaseLimit;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.Servers;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What is migrated where.
 *
 * @param databases for each database of Redis, that of Quorate
 * @param numbering that of Quorate
 * @param isComplete whether no database was left out on purpose
 * @param isReverse whether Redis is the target
 */
public record Route(
        Servers redis,
        Servers quorate,
        SortedMap<Integer, Database> databases,
        Numbering numbering,
        boolean isComplete,
        boolean isReverse) {
    public static Route of(Servers redis, Servers quorate, DatabaseMapping given, boolean isReverse)
            throws IOException, CommandFailedException {
        Servers.Topology topology = redis.topology();
        try (RespClient worker = quorate.connect();
                RespClient primary = redis.connect(topology.primaries().getFirst())) {
            if (worker.info("quorate_partitions").isEmpty()
                    || !worker.info("redis_mode").equals("standalone")) {
                throw CommandFailedException.usage(worker.address() + " is not the Redis port of a Quorate worker.");
            }
            if (!(worker.attempt("QUORATE.LEVEL") instanceof Reply.Int(long level)) || level < FeatureLevel.V0_6) {
                throw new UnavailableException(
                        worker.address() + " is not ready, or its cluster has not been upgraded to release 0.6.0");
            }
            // Clients of a Redis Cluster use the cluster port, where database 0 is the sharded one.
            Numbering numbers = given.isDefault() && topology.isCluster() ? Numbering.DEFAULT : worker.numbering();
            int count = !isReverse
                    ? Database.COUNT
                    : topology.isCluster()
                            ? 1
                            : primary.config("databases").map(Integer::valueOf).orElse(DatabaseMapping.REDIS_DATABASES);
            SortedMap<Integer, Database> databases = new TreeMap<>();
            given.resolve(IntStream.range(0, count).boxed().toList())
                    .forEach((from, to) -> databases.put(from, numbers.database(to)));
            Route route = new Route(redis, quorate, databases, worker.numbering(), given.isDefault(), isReverse);
            route.requireNoOmission(worker);
            return route;
        }
    }

    /** Names a database of Quorate that the way back leaves out, although no option has chosen that. */
    Optional<String> omission(RespClient worker) throws IOException, CommandFailedException {
        return (isReverse && isComplete ? worker.databases() : List.<Integer>of())
                .stream()
                        .filter(number -> !databases.containsValue(numbering.database(number)))
                        .findFirst()
                        .map(
                                number -> "Quorate has keys in database " + number
                                        + ", for which Redis has no database. Move or delete them, or choose the databases with --db.");
    }

    void requireNoOmission(RespClient worker) throws IOException, CommandFailedException {
        Optional<String> omission = omission(worker);
        if (omission.isPresent()) {
            throw CommandFailedException.usage(omission.get());
        }
    }

    /** Returns the database of Quorate for one of Redis; empty if it is left out. */
    Optional<Database> quorateOf(int database) throws CommandFailedException {
        if (isComplete && !databases.containsKey(database)) {
            throw CommandFailedException.usage("The source uses database " + database
                    + ", which Quorate does not have. Map the databases with --db.");
        }
        return Optional.ofNullable(databases.get(database));
    }

    Optional<Integer> redisOf(Database database) {
        return databases.entrySet().stream()
                .filter(pair -> pair.getValue().equals(database))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    String describe(int database) throws CommandFailedException {
        return "Database " + database
                + quorateOf(database)
                        .map(target -> " goes to database " + numbering.number(target)
                                + (target.isSharded() ? ", which is sharded." : ", in one partition."))
                        .orElse(" has keys, but --db leaves it out.");
    }

    /** Returns a warning if the source has keys that are not migrated, because a cutover would stop their writes too. */
    Optional<String> sharedSourceWarning() throws IOException, CommandFailedException {
        List<String> omitted = isComplete || isReverse
                ? List.of()
                : redis.databases().stream()
                        .filter(database -> !databases.containsKey(database))
                        .map(String::valueOf)
                        .toList();
        String named = (omitted.size() == 1 ? "database " : "databases ") + String.join(", ", omitted);
        return Optional.of(
                        "The cutover stops the writes to the whole source, including " + named
                                + ", which --db leaves out. To avoid that, stop the writers of the migrated databases yourself, and cut over with --writes-stopped.")
                .filter(_ -> !omitted.isEmpty());
    }

    /** Returns the size limits of Quorate for databases of Redis. */
    Map<Integer, DatabaseLimit> limits(Set<Integer> ofRedis) throws IOException, CommandFailedException {
        Map<Integer, DatabaseLimit> limits = new TreeMap<>();
        try (RespClient worker = quorate.connect()) {
            for (int database : ofRedis) {
                Database target = quorateOf(database).orElseThrow();
                worker.select(target);
                long maxBytes = worker.config("maxmemory").map(Long::valueOf).orElse(0L);
                if (maxBytes > 0) {
                    SizeLimit.Policy policy = worker.config("maxmemory-policy")
                            .flatMap(SizeLimit.Policy::parse)
                            .orElse(SizeLimit.Policy.NOEVICTION);
                    limits.put(
                            database,
                            new DatabaseLimit(numbering.number(target), new SizeLimit(target, maxBytes, policy), 0));
                }
            }
        }
        return limits;
    }

    /** Identifies Redis and the mapping in the state. The addresses of Quorate may change between runs. */
    String origin() {
        SortedMap<Integer, Integer> codes = new TreeMap<>();
        databases.forEach((from, to) -> codes.put(from, to.code()));
        return (isReverse ? "Quorate back to " : "")
                + redis
                + (isComplete ? ", all databases, 0 to " + codes.get(0) : ", databases " + codes);
    }

    /** Returns an {@link #origin} for a message. */
    String describeOrigin(String origin) {
        return Pattern.compile("(?<=, 0 to |\\d=)\\d+")
                .matcher(origin)
                .replaceAll(code -> Integer.toString(numbering.number(new Database(Integer.parseInt(code.group())))));
    }

    String identity() {
        return origin() + ", into " + quorate;
    }

    /** Names a database of Quorate at the beginning of a sentence. */
    static String nameOf(RespClient worker, Database database) {
        return "The database " + worker.address() + "/" + worker.numbering().number(database);
    }

    static Partitioning partitioning(RespClient worker) throws UnavailableException {
        int partitions = Integer.parseInt("0" + worker.info("quorate_partitions"));
        if (partitions == 0) {
            throw new UnavailableException(worker.address() + " is not ready");
        }
        return new Partitioning(
                partitions,
                Partitioner.parse(worker.info("quorate_partitioner")).orElseThrow());
    }

    /** Returns a hash tag for each partition of a database, in their order. */
    static List<Integer> tags(Partitioning partitioning, Database database) {
        SortedMap<Integer, Integer> found = new TreeMap<>();
        for (int tag = 0; found.size() < (database.isSharded() ? partitioning.partitions() : 1); tag++) {
            found.putIfAbsent(partitioning.of(Resp.bytes(tag)), tag);
        }
        return List.copyOf(found.values());
    }

    /** Returns a key for each partition of each of the databases. */
    static List<Key> parts(RespClient worker, Collection<Database> databases) throws UnavailableException {
        Partitioning partitioning = partitioning(worker);
        return databases.stream()
                .flatMap(database ->
                        tags(partitioning, database).stream().map(tag -> new Key(database, Resp.bytes(tag))))
                .toList();
    }
}
