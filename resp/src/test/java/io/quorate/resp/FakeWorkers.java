package io.quorate.resp;

import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.key.Numbering;
import io.quorate.core.port.AccessService;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.resp.client.ClientRegistry;
import io.quorate.resp.command.ClientCommands;
import io.quorate.resp.discovery.Discovery;
import io.quorate.resp.discovery.DiscoverySettings;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.RedisSettings;
import io.quorate.resp.execution.SharedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/** The workers w1 to w3, on the hosts h1 to h3, with all Redis ports and a partition map that tests change. */
final class FakeWorkers {
    static final List<String> IDS = List.of("w1", "w2", "w3");

    final FakeKeyspace keyspace = new FakeKeyspace();
    final FakePeers peers = new FakePeers();
    final List<Boolean> cutOffs = new ArrayList<>();
    final Map<String, Discovery.Fitness> fitness = new TreeMap<>();
    final AtomicInteger demotions = new AtomicInteger();
    private final Map<String, WorkerAddress> addresses = new TreeMap<>();
    private final Map<String, Worker> workers = new TreeMap<>();
    private final AccessService access;
    private final DiscoverySettings offered;
    private long version;

    /** The port that the next worker binds. */
    int replicaPort = 4;

    private record Worker(
            RedisSettings settings, ClientRegistry clients, List<Boolean> cutOffs, AtomicInteger demotions)
            implements Discovery.Listener {
        @Override
        public void announce(String channel, String message) {
            clients.announce(channel, message);
        }

        @Override
        public void cutOff(boolean isCutOff) {
            cutOffs.add(isCutOff);
        }

        @Override
        public void demoted() {
            demotions.incrementAndGet();
        }
    }

    FakeWorkers(Partitioner partitioner) {
        this(partitioner, AccessService.OPEN, true);
    }

    FakeWorkers(Partitioner partitioner, AccessService access, boolean sentinelAuth) {
        keyspace.partitioning = new Partitioning(FakeKeyspace.PARTITIONS, partitioner);
        this.access = access;
        offered = new DiscoverySettings(
                Map.of(ServerMode.SENTINEL, 2, ServerMode.CLUSTER, 3, ServerMode.REPLICA, 0),
                Map.of("mymaster", 0),
                () -> new Numbering(16),
                sentinelAuth,
                "ann");
        for (String id : IDS) {
            String host = id.replace('w', 'h');
            addresses.put(
                    id,
                    new WorkerAddress(
                            id,
                            id,
                            new RedisEndpoints(
                                    Optional.of(host + ":1"), Optional.of(host + ":2"), Optional.of(host + ":3"), 16)));
            add(id);
        }
        lead(partition -> IDS.get(partition / 6));
    }

    /** Starts a worker or a further loop. Unless it is one of {@link #IDS}, it advertises no ports. */
    void add(String id) {
        SharedState shared = peers.add(id, FakeConnection.SCRIPTS);
        RedisSettings settings = FakeConnection.settings(
                1,
                false,
                true,
                access,
                shared,
                new ClientMemory(1 << 28, (_, _) -> {}),
                new Discovery(
                        offered,
                        keyspace::map,
                        shared.peers(),
                        process -> fitness.getOrDefault(process.id(), Discovery.Fitness.FIT)),
                List.of(9));
        if (IDS.contains(id)) {
            settings.discovery().replicaPort(replicaPort);
        }
        settings.discovery().offsets.serve(Map::of);
        var clients = FakeConnection.newRegistry();
        ClientCommands.serve(shared.peers(), clients);
        workers.put(id, new Worker(settings, clients, cutOffs, demotions));
    }

    private Worker worker(String id) {
        return Objects.requireNonNull(workers.get(id));
    }

    /** @param leaders by partition; an empty string for none */
    void lead(IntFunction<String> leaders) {
        UUID disk = new UUID(1, 1);
        var configuration =
                new Configuration(IDS.stream().map(id -> new Member(id, disk)).toList(), 2);
        Map<Integer, PartitionRoute> routes = new TreeMap<>();
        for (int partition = 0; partition < keyspace.partitioning.partitions(); partition++) {
            Optional<Member> leader = Optional.of(leaders.apply(partition))
                    .filter(id -> !id.isEmpty())
                    .map(id -> new Member(id, disk));
            routes.put(partition, new PartitionRoute(partition, 1, leader, 1, configuration, List.of()));
        }
        keyspace.map = Optional.of(new ClusterMap(++version, Optional.empty(), routes.size(), 3, 2, routes, addresses)
                .withPartitioner(keyspace.partitioning.partitioner()));
    }

    RedisSettings settings(String id) {
        return worker(id).settings();
    }

    FakeConnection connect(String id, ServerMode mode) {
        return new FakeConnection(
                keyspace, settings(id).forPort(mode, 0), worker(id).clients());
    }

    /** Lets time pass for the workers that are not frozen. */
    void run(int seconds) {
        for (long millis = 0; millis < seconds * 1_000L; millis += Discovery.TICK_MILLIS) {
            IDS.stream()
                    .filter(id -> !peers.frozen.contains(id))
                    .forEach(id -> settings(id).discovery().tick(worker(id)));
            peers.run(Discovery.TICK_MILLIS);
        }
    }

    /** Runs a command to its end, and returns the output without the lengths of strings and arrays. */
    String call(FakeConnection connection, String line) {
        connection.send(line);
        return output(connection);
    }

    String output(FakeConnection connection) {
        peers.run(10);
        connection.runTimers();
        return connection.replies().replaceAll("[$*]\\d+( |$)", "").strip();
    }
}
