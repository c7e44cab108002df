package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.acceptance.harness.ControllerView;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.Routing;
import io.quorate.benchmarks.wire.HttpCodec;
import io.quorate.benchmarks.wire.Wait;
import io.quorate.core.key.Numbering;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Nodes of {@code quorate serve}, each in its own process. Clients connect to the first, which the others join. */
public final class ServeStore implements Store {
    /** The offset from a node's first port to its Redis port. */
    static final int REDIS_OFFSET = 6_379 - 8_000;

    static final int SHARDED_DATABASE = 16;

    private static final int PEER_OFFSET = 1_000;
    private static final int SENTINEL_OFFSET = 26_379 - 8_000;
    private static final int MAX_REPLICAS = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    /** Beside a load, more frequent polls would take more CPU than a restart does. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final Workspace workspace;
    private final Path launcher;
    private final List<Integer> ports;
    private final List<String> flags;
    private final List<ChildProcess> nodes = new CopyOnWriteArrayList<>();
    private final LoadGenerator generator;
    private final String version;

    /** Returns once every partition has as many replicas as it will get. */
    ServeStore(Workspace workspace, int count, Path launcher, String... flags) {
        this.workspace = workspace;
        this.launcher = launcher;
        this.ports = Stream.generate(() -> takePorts(workspace)).limit(count).toList();
        this.flags = List.of(flags);
        this.generator = ExternalStore.redisGenerator(workspace, ports.getFirst() + REDIS_OFFSET, Wait.NOTHING);
        IntStream.rangeClosed(1, count).forEach(node -> nodes.add(startNode(node)));
        awaitReplicated();
        this.version = "%s, %d nodes of 'serve'; clients at n1, and databases 0 and 1 led by n%d and n%d"
                .formatted(
                        launcher.equals(QuorateStore.script()) ? QuorateStore.commit() : launcher,
                        count,
                        leader(0),
                        leader(1));
    }

    public static ServeStore start(Workspace workspace, int count, String... flags) {
        return new ServeStore(workspace, count, QuorateStore.script(), flags);
    }

    /** Reserves the ports of one node, and returns the first. */
    static int takePorts(Workspace workspace) {
        return workspace.ports().take(2, REDIS_OFFSET, PEER_OFFSET, SENTINEL_OFFSET);
    }

    private ChildProcess startNode(int node) {
        int port = ports.get(node - 1);
        List<String> command = new ArrayList<>(
                List.of(launcher.toString(), "serve", "--id=n" + node, "--data-dir=../data-" + port, "--port=" + port));
        command.addAll(flags);
        if (node > 1) {
            command.add("--join=" + controller());
        }
        ChildProcess process = workspace.start("quorate", command);
        process.await(TIMEOUT, () -> process.output().lines().anyMatch("ready"::equals));
        return process;
    }

    private void awaitReplicated() {
        int replicas = Math.min(servers(), MAX_REPLICAS);
        try (ControllerView view = new ControllerView(controller())) {
            nodes.getFirst().await(TIMEOUT, POLL_INTERVAL, () -> {
                ClusterStatus status = view.status();
                return status.isHealthy(servers())
                        && status.count("replicas") == replicas
                        && status.count("writeQuorum") == replicas / 2 + 1
                        && status.count("behind") <= 0;
            });
        }
    }

    /** Shuts a node down gracefully, starts it again, and waits until the cluster is healthy. */
    public void restart(int node) {
        process(node).close();
        nodes.set(node - 1, startNode(node));
        awaitReplicated();
    }

    /** Runs a {@code quorate} command against the cluster, and waits for it to succeed. */
    public void run(String... arguments) {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(arguments));
        command.add("--controller=" + controller());
        workspace.start(arguments[0], command).awaitSuccess(TIMEOUT);
    }

    /** Returns the number of the node that leads a database. */
    public int leader(int database) {
        try (ControllerView view = new ControllerView(controller())) {
            JsonNode map = view.get("/map").orElseThrow(() -> new IllegalStateException("No controller responds."));
            var partitioning = new Partitioning(
                    map.path("partitions").asInt(),
                    Partitioner.parse(map.path("partitioner").asString("sha256"))
                            .orElseThrow());
            int partition = new Numbering(SHARDED_DATABASE).database(database).partition(partitioning);
            return Integer.parseInt(
                    Objects.requireNonNull(view.status().leaders().get(partition))
                            .substring(1));
        }
    }

    public ChildProcess process(int node) {
        return nodes.get(node - 1);
    }

    String controller() {
        return "http://127.0.0.1:" + ports.getFirst();
    }

    /** Returns the cluster for clients that connect to another node. */
    public Store through(int node) {
        return ExternalStore.ofRedis(workspace, version, nodes, address(node).getPort(), Wait.NOTHING);
    }

    Store overHttp() {
        Routing routing = Routing.local(IntStream.of(ports.getFirst() + 1));
        return new ExternalStore(
                version, nodes, generator.withRouting(routing, _ -> new HttpCodec(workspace.content())));
    }

    @Override
    public int servers() {
        return ports.size();
    }

    @Override
    public InetSocketAddress address(int node) {
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(), ports.get((node - 1) % servers()) + REDIS_OFFSET);
    }

    @Override
    public LoadGenerator generator() {
        return generator;
    }

    @Override
    public List<ProcessHandle> processes() {
        return nodes.stream().flatMap(node -> node.processes().stream()).toList();
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public void close() {
        nodes.forEach(ChildProcess::close);
    }
}
