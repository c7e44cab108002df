package io.quorate.cli.migrate;

import static io.quorate.cli.redis.RespClient.number;

import io.quorate.api.Bytes;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.collection.WholeKey;
import io.quorate.cli.redis.RespClient;
import io.quorate.cli.redis.Servers;
import io.quorate.cli.redis.UnavailableException;
import io.quorate.core.redis.rdb.RdbFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The connections to the primaries of Redis. After an exception, it must be replaced. Not thread-safe. */
final class Primaries implements AutoCloseable {
    /** All servers encode the RDB types up to this one alike. */
    private static final int LAST_COMMON_TYPE = 5;

    private final Route route;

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

    /** Returns a text that changes whenever Redis may have lost keys: by a restart, a failover, a flush or an eviction. */
    String losses() throws IOException, CommandFailedException {
        List<String> signs = new ArrayList<>(List.of(topology.layout()));
        for (RespClient primary : select(route.databases().firstEntry().getValue())) {
            Map<String, String> info = primary.section("all");
            if (!"master".equals(info.get("role"))) {
                throw new UnavailableException(primary.address() + " is no longer a primary");
            }
            Stream.of(
                            "run_id",
                            "master_replid",
                            "evicted_keys",
                            "cmdstat_flushall",
                            "cmdstat_flushdb",
                            "cmdstat_swapdb")
                    .forEach(name -> signs.add(info.getOrDefault(name, "").split(",", 2)[0]));
        }
        return String.join(" ", signs);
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
        if (!dump.payload().isEmpty() && dump.payload().at(0) <= LAST_COMMON_TYPE) {
            primary.send(WholeKey.restore(key.name(), dump.payload(), dump.expiresMillis(), true));
            return;
        }
        try (WholeKey whole = dump.decode(key).orElse(null)) {
            primary.send(whole == null ? List.of("UNLINK", key.name()) : whole.restore(format(primary, whole), true));
        }
    }

    void confirm(DatabaseKey key) throws IOException, CommandFailedException {
        try {
            primaryOf(key.name()).reply();
        } catch (CommandFailedException rejected) {
            throw CommandTranslator.cannotApply("the key " + key, String.valueOf(rejected.getMessage()));
        }
    }

    private static RdbFormat format(RespClient server, WholeKey whole) {
        String valkey = server.info("valkey_version");
        boolean isStream = whole.elements().orElseThrow().summary().type().equals("stream");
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
