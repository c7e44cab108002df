package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.number;

import io.quorate.api.Bytes;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.migrate.translate.CommandTranslator;
import io.quorate.transfer.migrate.translate.DatabaseKey;
import io.quorate.transfer.migrate.translate.KeyHistory;
import io.quorate.transfer.redis.RedisAddress;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.Servers;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The connections to the primaries of Redis. After an exception, it must be replaced. Not thread-safe. */
final class Primaries implements AutoCloseable {
    /** All servers encode the RDB types up to this one alike. */
    private static final int LAST_COMMON_TYPE = 5;

    /** The parameters that limit a command. Redis closes the connection at a larger one. */
    private static final List<String> SIZE_LIMITS = List.of("proto-max-bulk-len", "client-query-buffer-limit");

    /** The lowest value that these can have. */
    private static final int MIN_SIZE_LIMIT = 1 << 20;

    /** @param signs changes whenever Redis may have lost keys by a restart, a failover or a flush */
    record Losses(String signs, long evictions) {}

    private final Route route;

    /** The sizes of the unconfirmed writes that may exceed a limit. */
    private final Map<DatabaseKey, Long> large = new LinkedHashMap<>();

    private final List<RespClient> primaries = new ArrayList<>();
    final Servers.Topology topology;

    Primaries(Route route) throws IOException, CommandFailedException {
        this.route = route;

        this.topology = route.redis().settledTopology();
    }

    /** Returns the connections, with the database of Redis for a stored one selected. */
    List<RespClient> select(int stored) throws IOException, CommandFailedException {
        for (int shard = 0; shard < topology.primaries().size(); shard++) {
            if (shard == primaries.size()) {
                primaries.add(route.redis().connect(topology.primaries().get(shard)));
            }
            primaries.get(shard).select(route.redisOf(stored).orElseThrow());
        }
        return primaries;
    }

    void scan(int stored, RespClient.Sink<List<Bytes>> pages) throws IOException, CommandFailedException {
        for (RespClient primary : select(stored)) {
            primary.scan(route.redisOf(stored).orElseThrow(), pages);
        }
    }

    RespClient primaryOf(Bytes key) {
        return primaries.get(topology.shardOf(key));
    }

    Losses losses() throws IOException, CommandFailedException {
        long evictions = 0;
        List<String> signs = new ArrayList<>(List.of(topology.layout()));
        for (RespClient primary : select(route.databases().firstEntry().getValue())) {
            Map<String, String> info = primary.section("all");
            if (!"master".equals(info.get("role"))) {
                throw new UnavailableException(primary.address() + " is no longer a primary");
            }
            Stream.of("run_id", "master_replid", "cmdstat_flushall", "cmdstat_flushdb", "cmdstat_swapdb")
                    .forEach(name -> signs.add(info.getOrDefault(name, "").split(",", 2)[0]));
            evictions += Long.parseLong(info.getOrDefault("evicted_keys", "0"));
        }
        return new Losses(String.join(" ", signs), evictions);
    }

    /** Returns those of the keys that exist, or those that do not. */
    List<Bytes> filter(int stored, List<Bytes> names, boolean exists) throws IOException, CommandFailedException {
        select(stored);
        for (Bytes name : names) {
            primaryOf(name).send("EXISTS", name);
        }
        List<Bytes> found = new ArrayList<>();
        for (Bytes name : names) {
            if ((number(primaryOf(name).reply()) > 0) == exists) {
                found.add(name);
            }
        }
        return found;
    }

    /** Sends the write of a key. Its reply is for {@link #confirm}. */
    void send(DatabaseKey key, KeyDump dump) throws IOException, CommandFailedException {
        RespClient primary = primaryOf(key.name());
        List<Bytes> command = command(primary, key, dump);
        long bytes = command.stream().mapToLong(Bytes::length).max().orElseThrow();
        if (bytes > MIN_SIZE_LIMIT) {
            requireFit(primary.address(), key, bytes);
            large.put(key, bytes);
        }
        try {
            primary.send(command);
        } catch (UnavailableException e) {
            throw withCause(e);
        }
    }

    private static List<Bytes> command(RespClient primary, DatabaseKey key, KeyDump dump)
            throws CommandFailedException {
        if (!dump.payload().isEmpty() && dump.payload().at(0) <= LAST_COMMON_TYPE) {
            return WholeKey.restore(key.name(), dump.payload(), dump.expiresMillis(), true);
        }
        try (WholeKey whole = dump.decode(key).orElse(null)) {
            return whole == null
                    ? Resp.command("UNLINK", key.name())
                    : whole.restore(format(primary, whole), true);
        }
    }

    /** Uses a connection of its own, because the other one has replies outstanding. */
    private void requireFit(RedisAddress primary, DatabaseKey key, long bytes)
            throws IOException, CommandFailedException {
        try (RespClient server = route.redis().connect(primary)) {
            for (String parameter : SIZE_LIMITS) {
                long limit = server.config(parameter).map(Long::valueOf).orElse(Long.MAX_VALUE);
                if (bytes > limit) {
                    throw CommandTranslator.cannotApply(
                            "the key " + key,
                            "it takes %,d bytes, but the %s of %s is %,d".formatted(bytes, parameter, primary, limit));
                }
            }
        }
    }

    void confirm(DatabaseKey key) throws IOException, CommandFailedException {
        try {
            primaryOf(key.name()).reply();
            large.remove(key);
        } catch (UnavailableException e) {
            throw withCause(e);
        } catch (CommandFailedException rejected) {
            String reason = String.valueOf(rejected.getMessage());
            throw CommandTranslator.cannotApply(
                    "the key " + key,
                    reason
                            + (reason.contains("bulk length") ? " It exceeds the proto-max-bulk-len of Redis." : "")
                            + (reason.contains("Bad data format") ? " A JSON document needs the JSON module." : ""));
        }
    }

    /** Adds the cause to the failure of a write that no retry ends by itself. */
    private UnavailableException withCause(UnavailableException failure) {
        String message = String.valueOf(failure.getMessage());
        String at = large.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(each -> ", at the key %s of %,d bytes".formatted(each.getKey(), each.getValue()))
                .orElse("");
        if (message.contains(": OOM ")) {
            return new UnavailableException(
                    message + at + ". Raise its maxmemory, or choose a maxmemory-policy that evicts");
        }
        if (message.contains(": NOREPLICAS ")) {
            return new UnavailableException(message + ". Reset its min-replicas-to-write, which a cutover raises");
        }
        return at.isEmpty()
                ? failure
                : new UnavailableException(
                        message + at + ". If that repeats, raise its " + String.join(" and ", SIZE_LIMITS));
    }

    private static RdbFormat format(RespClient server, WholeKey whole) {
        String valkey = server.info("valkey_version");
        boolean isStream = whole.elements()
                .filter(all -> all.summary().type().equals("stream"))
                .isPresent();
        boolean isLikeValkey =
                isStream ? !valkey.matches("|([78]|9\\.0)\\..*") || server.isAtLeast(8, 8, 0) : !valkey.isEmpty();
        return isLikeValkey ? RdbFormat.VALKEY_9 : server.isAtLeast(7, 0, 0) ? RdbFormat.REDIS_7_4 : RdbFormat.REDIS_5;
    }

    void copyFunctions(RespClient worker, KeyHistory history, boolean overwrites)
            throws IOException, CommandFailedException {
        for (RespClient primary : primaries) {
            Map<Bytes, Bytes> wanted = Applier.libraries(worker);
            if (primary.isAtLeast(7, 0, 0) || !wanted.isEmpty()) {
                Applier.writeLibraries(wanted, primary, history, overwrites);
            }
        }
    }

    @Override
    public void close() {
        primaries.forEach(RespClient::close);
    }
}
