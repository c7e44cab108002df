package io.quorate.node.wiring.worker;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.ProcessId;
import io.quorate.http.worker.LoopServers;
import io.quorate.node.access.Authenticator;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.MemoryBudget;
import io.quorate.node.config.Network;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.RedisBehavior;
import io.quorate.node.config.RedisPorts;
import io.quorate.node.config.WorkerConfig;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.wiring.NodeContext;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.net.BindAddresses;
import io.quorate.platform.net.HostPort;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.execution.ServerParameters;
import io.quorate.resp.execution.SnapshotLink;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All that one event loop of a worker starts from. To the protocol, each loop is a worker. */
public record WorkerOptions(
        NodeContext node, LoopId id, DataDirectory directory, Network network, MemoryBudget memory, Shared process) {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerOptions.class);

    /**
     * What the loops of one worker share.
     *
     * @param redisClients by client ID
     */
    public record Shared(
            LoopServers servers,
            ConcurrentMap<Long, ClientState> redisClients,
            ServerParameters redisParameters,
            SnapshotLink snapshots) {
        public int loops() {
            return servers.loops();
        }
    }

    /**
     * Returns the options of each loop. There are more than LOOPS if further ones still store replicas.
     *
     * @param processWorkers how many workers share the memory of the process
     */
    public static List<WorkerOptions> ofLoops(NodeContext node, int processWorkers)
            throws InvalidSettingsException, StartupException {
        Optional<String> givenId = node.identity().map(NodeIdentity::id).or(node.config()::id);
        ProcessId id = givenId.isPresent() ? new ProcessId(givenId.get()) : WorkerDisk.storedOrNewId(node.directory());
        int wanted = node.config().worker().loops();
        for (int count = LoopId.MAX_LOOPS; count > wanted; count--) {
            if (Files.exists(node.directory().loop(count).root())) {
                List<WorkerOptions> loops = ofLoops(node, id, processWorkers, count);
                if (WorkerDisk.holdsReplicas(loops.getLast())) {
                    LOG.warn(
                            "LOOPS is {}, but {} loops will run, because further ones still store replicas. To remove them, run 'quorate drain {}' and restart the worker.",
                            wanted,
                            count,
                            loops.stream()
                                    .skip(wanted)
                                    .map(loop -> loop.id().toString())
                                    .collect(Collectors.joining(" ")));
                    return loops;
                }
            }
        }
        return ofLoops(node, id, processWorkers, wanted);
    }

    private static List<WorkerOptions> ofLoops(NodeContext node, ProcessId id, int processWorkers, int count)
            throws InvalidSettingsException {
        NodeConfig config = node.config();
        MemoryBudget memory = MemoryBudget.inThisProcess(
                processWorkers, count, config.worker().memoryBytes());
        Shared process = new Shared(
                new LoopServers(count),
                new ConcurrentHashMap<>(),
                new ServerParameters(
                        RedisBehavior.DEFAULTS, config.worker().redis().parameters()),
                new SnapshotLink());
        List<WorkerOptions> loops = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            loops.add(new WorkerOptions(
                    node,
                    new LoopId(id, number),
                    node.directory().loop(number),
                    config.workerNetwork().ofLoop(number),
                    memory,
                    process));
        }
        return List.copyOf(loops);
    }

    public WorkerConfig config() {
        return node.config().worker();
    }

    /** Returns a bound address that other machines can reach, if there is one. */
    String mostExposedHost() {
        RedisPorts redis = config().redisPorts();
        Stream<String> ofRedis =
                redis.bind().stream().filter(_ -> redis.first().isPresent()).map(BindAddresses::host);
        return Stream.concat(Stream.of(network.host()), ofRedis)
                .filter(Authenticator::isExposed)
                .findFirst()
                .orElse(network.host());
    }

    /** Returns the peer address of each worker. The bound one, unlike an advertised one, connects the loops of a process in memory. */
    Map<String, HostPort> peers(ClusterMap map) {
        Map<String, HostPort> peers = new TreeMap<>();
        map.workers()
                .forEach(
                        (worker, address) -> HostPort.parse(address.peer()).ifPresent(peer -> peers.put(worker, peer)));
        String host = network.host().equals("0.0.0.0") ? "127.0.0.1" : network.host();
        for (int number = 1; number <= process.loops(); number++) {
            peers.replace(
                    new LoopId(id.process(), number).toString(),
                    new HostPort(host, network.peerPort() + number - id.number()));
        }
        return peers;
    }

    NodeConfig.Common common() {
        return node.config().common();
    }
}
