package io.quorate.transfer.redis;

import static io.quorate.transfer.redis.Resp.list;
import static io.quorate.transfer.redis.Resp.number;
import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The servers on one side of a migration, and how to find their primaries. Thread-safe. */
public final class Servers {

    /**
     * The primaries, in the order of their slots.
     *
     * @param slots those of each primary; empty unless the servers are a Redis Cluster
     */
    public record Topology(List<RedisAddress> primaries, List<BitSet> slots) {
        public boolean isCluster() {
            return !slots.isEmpty();
        }

        public int shardOf(Bytes key) {
            int slot = Partitioning.slot(key);
            return IntStream.range(0, slots.size())
                    .filter(shard -> slots.get(shard).get(slot))
                    .findFirst()
                    .orElse(0);
        }

        /** Changes when slots move, but not in a failover. */
        public String layout() {
            return slots.stream()
                    .map(each -> Long.toHexString(Bytes.wrap(each.toByteArray()).hash(0)))
                    .toList()
                    .toString();
        }
    }

    /** The master that the given servers monitor, and the credentials of those Sentinels. */
    public record Sentinel(String master, String user, String password) {}

    private final List<RedisAddress> given;
    private final RedisSockets sockets;
    private final Optional<Sentinel> sentinel;
    private final ServerKind kind;

    /** The servers to ask. One that fails moves to the end. */
    private final CopyOnWriteArrayList<RedisAddress> seeds;

    /** @param sockets has the TLS settings and the credentials for all servers */
    public Servers(List<RedisAddress> given, RedisSockets sockets, Optional<Sentinel> sentinel, ServerKind kind) {
        this.given = given;
        this.sockets = sockets;
        this.sentinel = sentinel;
        this.kind = kind;
        this.seeds = new CopyOnWriteArrayList<>(
                given.stream().map(each -> at(each.host(), each.port())).toList());
    }

    /** Returns the address of a server on this side, with its credentials. */
    public RedisAddress at(String host, long port) {
        RedisAddress first = sockets.address();
        return new RedisAddress(first.tls(), host, (int) port, Optional.empty(), first.user(), first.password());
    }

    public RespClient connect(RedisAddress address) throws IOException, CommandFailedException {
        return RespClient.open(sockets.to(address), kind);
    }

    /** Connects to the first server that responds, and is not a standalone replica. */
    public RespClient connect() throws IOException, CommandFailedException {
        List<String> failures = new ArrayList<>();
        for (RedisAddress seed : seeds) {
            try {
                return sentinel.isEmpty()
                        ? unlessReplica(connect(seed))
                        : RespClient.open(
                                sockets.to(seed.as(
                                        sentinel.get().user(), sentinel.get().password())),
                                ServerKind.SENTINEL);
            } catch (UnavailableException e) {
                failures.add(String.valueOf(e.getMessage()));
                avoid(seed);
            }
        }
        throw new UnavailableException(String.join("; ", failures));
    }

    private static RespClient unlessReplica(RespClient client) throws IOException, CommandFailedException {
        try {
            if (client.info("quorate_version").isEmpty()
                    && mode(client).matches("(standalone)?")
                    && "slave".equals(client.section("replication").get("role"))) {
                throw new UnavailableException(client.address() + " is a replica; specify its primary");
            }
            return client;
        } catch (IOException | CommandFailedException e) {
            client.close();
            throw e;
        }
    }

    /** Redis and Valkey name the field differently. */
    private static String mode(RespClient server) {
        return server.info("redis_mode") + server.info("server_mode");
    }

    /** Makes a server the last choice. */
    public void avoid(RedisAddress server) {
        seeds.sort(Comparator.comparing(server::equals));
    }

    public Topology topology() throws IOException, CommandFailedException {
        try (RespClient seed = connect()) {
            String mode = mode(seed);
            if (!seed.info("quorate_version").isEmpty()) {
                throw CommandFailedException.usage(
                        seed.address()
                                + " is Quorate. Specify Redis or Valkey first, and Quorate second. For the way back, add --reverse.");
            }
            if (mode.contains("sentinel") != sentinel.isPresent()) {
                throw CommandFailedException.usage(seed.address()
                        + (sentinel.isPresent()
                                ? " is not a Sentinel. Omit --sentinel, or specify the addresses of the Sentinels."
                                : " is a Sentinel. Name its master with --sentinel."));
            }
            if (sentinel.isPresent()) {
                List<Reply> master = list(seed.call(
                        "SENTINEL", "get-master-addr-by-name", sentinel.get().master()));
                if (master.isEmpty()) {
                    throw CommandFailedException.usage(seed.address() + " monitors no master named '"
                            + Printable.of(sentinel.get().master()) + "'.");
                }
                return new Topology(List.of(at(text(master.getFirst()), number(master.getLast()))), List.of());
            }
            if (mode.contains("cluster")) {
                return cluster(seed);
            }

            return new Topology(List.of(seed.address()), List.of());
        }
    }

    private Topology cluster(RespClient seed) throws IOException, CommandFailedException {
        List<Reply> ranges = new ArrayList<>(list(seed.call("CLUSTER", "SLOTS")));
        ranges.sort(Comparator.comparingLong(range -> number(list(range).getFirst())));
        Map<RedisAddress, BitSet> slots = new LinkedHashMap<>();
        for (Reply each : ranges) {
            List<Reply> range = list(each);
            List<Reply> node = list(range.get(2));
            String host = text(node.getFirst()).isEmpty() ? seed.address().host() : text(node.getFirst());
            slots.computeIfAbsent(at(host, number(node.get(1))), _ -> new BitSet())
                    .set((int) number(range.get(0)), (int) number(range.get(1)) + 1);
        }
        if (slots.values().stream().mapToInt(BitSet::cardinality).sum() != Partitioning.SLOTS) {
            throw new UnavailableException("some slots of the source have no primary");
        }
        seeds.addAllAbsent(slots.keySet());
        return new Topology(List.copyOf(slots.keySet()), List.copyOf(slots.values()));
    }

    /** Returns the topology, unless the keys of a slot are divided between two shards. */
    public Topology settledTopology() throws IOException, CommandFailedException {
        Topology topology = topology();
        if (topology.isCluster()) {
            forEach(topology, primary -> {
                if (text(primary.call("CLUSTER", "NODES")).contains(" [")) {
                    throw new UnavailableException("a slot of " + primary.address() + " is being migrated");
                }
            });
        }
        return topology;
    }

    /** Connects to one primary after another. */
    public void forEach(Topology topology, RespClient.Sink<RespClient> visitor)
            throws IOException, CommandFailedException {
        for (RedisAddress primary : topology.primaries()) {
            try (RespClient client = connect(primary)) {
                visitor.accept(client);
            }
        }
    }

    /** Returns the databases that have keys. */
    public Set<Integer> databases() throws IOException, CommandFailedException {
        Set<Integer> used = new TreeSet<>();
        forEach(topology(), primary -> used.addAll(primary.databases()));
        return used;
    }

    @Override
    public String toString() {
        return sentinel.map(each -> each.master() + " at ").orElse("")
                + given.stream().map(RedisAddress::toString).sorted().collect(Collectors.joining(","));
    }
}
