package io.quorate.transfer.cluster;

import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.http.controller.AdminApi;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.net.HostPort;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.key.DatabaseLimit;
import io.quorate.transfer.redis.RedisSockets;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.ServerKind;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The three ways to a running cluster: its keys over HTTP, its controllers, and the Redis port of a worker. Thread-safe. */
public record Cluster(ClusterKeys keys, AdminClient controllers, Sockets sockets) implements AutoCloseable {
    /** The workers whose Redis ports are tried. Behind a firewall, each takes a timeout. */
    private static final int MAX_REDIS_PORTS = 8;

    /** Adds the TLS settings and the credentials to the address of a Redis port. */
    public interface Sockets {
        RedisSockets at(HostPort address) throws CommandFailedException;
    }

    /** Like {@link #redis}. */
    public interface RedisPort {
        RedisPort NONE = () -> {
            throw new IOException("none is used here");
        };

        RespClient connect() throws IOException, CommandFailedException;
    }

    /** @param id the cluster's UUID, which a resumed transfer must match */
    public record Identity(String id, int partitions) {
        public static final Identity UNKNOWN = new Identity("", 0);
    }

    /** Returns {@link Identity#UNKNOWN} on failure; the first key request then retries and reports the error. */
    public Identity identity() {
        try {
            JsonNode map = controllers.json("/map");
            return new Identity(
                    map.path("cluster").asString(""), map.path("partitions").asInt(0));
        } catch (RequestFailedException unavailable) {
            return Identity.UNKNOWN;
        }
    }

    /** Asks a controller, so that a transfer can begin to wait while no worker is up. One of release 0.6.0 does not tell. */
    public Numbering numbering() throws RequestFailedException {
        JsonNode sharded = controllers.json("/map").path("shardedDatabase");
        return sharded.isInt() ? new Numbering(sharded.intValue()) : keys.numbering();
    }

    /** Returns the databases that have a size limit. It needs the permission {@code monitor}. */
    public Map<Database, DatabaseLimit> limits() throws RequestFailedException {
        AdminApi.DatabaseList list = controllers.get("/admin/databases", AdminApi.DatabaseList.class);
        Numbering numbering = keys.numbering();
        Map<Database, DatabaseLimit> found = new TreeMap<>();
        for (AdminApi.Database each : list.limited(numbering.sharded())) {
            Database database = numbering.database(each.database());
            SizeLimit.Policy.parse(each.policy())
                    .map(policy -> new SizeLimit(database, each.maxBytes(), policy))
                    .ifPresent(limit -> found.put(
                            database,
                            new DatabaseLimit(
                                    each.database(), limit, each.bytes().orElse(0L))));
        }
        return found;
    }

    /** Returns those that may evict what a transfer writes; none if no controller tells. */
    public Map<Database, DatabaseLimit> evicting() {
        try {
            Map<Database, DatabaseLimit> found = limits();
            found.values().removeIf(each -> !each.evicts());
            return found;
        } catch (RequestFailedException unknown) {
            // The transfer does not depend on the answer for the integrity of its keys.
            return Map.of();
        }
    }

    private static Stream<JsonNode> redisEndpoints(JsonNode map) {
        return map.path("workers")
                .valueStream()
                .map(worker -> worker.path("redis"))
                .filter(redis -> redis.hasNonNull("standalone"))
                .distinct();
    }

    /** Connects to the advertised Redis port of a worker. */
    public RespClient redis() throws IOException, CommandFailedException {
        List<RedisSockets> workers = new ArrayList<>();
        JsonNode map = controllers.json("/map");
        for (JsonNode redis : redisEndpoints(map).limit(MAX_REDIS_PORTS).toList()) {
            workers.add(sockets.at(
                    HostPort.parse(redis.path("standalone").asString("")).orElseThrow()));
        }
        return connect(workers, map.path("cluster").asString(""));
    }

    /** Connects to the first worker that belongs to the cluster. Behind NAT, an address may lead to another server. */
    static RespClient connect(List<RedisSockets> workers, String cluster) throws UnavailableException {
        String reason = "none is advertised";
        for (RedisSockets each : workers) {
            RespClient client = null;
            try {
                client = RespClient.open(each, ServerKind.QUORATE);
                if (client.clusterId().equals(cluster)) {
                    return client;
                }
                reason = each.address() + " is not a worker of this cluster";
            } catch (IOException | CommandFailedException unusable) {
                reason = String.valueOf(unusable.getMessage());
            }
            Optional.ofNullable(client).ifPresent(RespClient::close);
        }
        throw new UnavailableException(reason);
    }

    @Override
    public void close() {
        keys.client().close();
        controllers.close();
    }
}
