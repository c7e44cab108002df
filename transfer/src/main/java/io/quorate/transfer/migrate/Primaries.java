package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.number;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.Servers;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The connections to the primaries of Redis. After an exception, it must be replaced. Not thread-safe. */
final class Primaries implements AutoCloseable {
    /** @param signs changes whenever Redis may have lost keys by a restart, a failover or a flush */
    record Losses(String signs, long evictions) {}

    private final Route route;

    private final List<RespClient> primaries = new ArrayList<>();
    final Servers.Topology topology;

    Primaries(Route route) throws IOException, CommandFailedException {
        this.route = route;

        this.topology = route.redis().settledTopology();
    }

    /** Returns the connections, with the database of Redis for one of Quorate selected. */
    List<RespClient> select(Database database) throws IOException, CommandFailedException {
        for (int shard = 0; shard < topology.primaries().size(); shard++) {
            if (shard == primaries.size()) {
                primaries.add(route.redis().connect(topology.primaries().get(shard)));
            }
            primaries.get(shard).select(route.redisOf(database).orElseThrow());
        }
        return primaries;
    }

    void scan(Database database, RespClient.Sink<List<Bytes>> pages) throws IOException, CommandFailedException {
        for (RespClient primary : select(database)) {
            primary.scan(route.redisOf(database).orElseThrow(), pages);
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
    List<Bytes> filter(Database database, List<Bytes> names, boolean exists)
            throws IOException, CommandFailedException {
        select(database);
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

    @Override
    public void close() {
        primaries.forEach(RespClient::close);
    }
}
