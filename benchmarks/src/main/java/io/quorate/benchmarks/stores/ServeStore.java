package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.acceptance.harness.ControllerView;
import io.quorate.benchmarks.load.LeaderMap;
import io.quorate.benchmarks.wire.Wait;
import io.quorate.core.key.Database;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Starts nodes of {@code quorate serve}, each in its own process. Clients connect to the first, which the others join. */
public final class ServeStore {
    /** The offset from a node's first port to its Redis port. */
    static final int REDIS_OFFSET = 6_379 - 8_000;

    private static final int PEER_OFFSET = 1_000;
    private static final int SENTINEL_OFFSET = 26_379 - 8_000;
    private static final int MAX_REPLICAS = 3;
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private ServeStore() {}

    /** @param port the HTTP port */
    public record Node(String id, int port, ChildProcess process) {
        /** Returns the cluster for clients that connect to this node. */
        public Store store(Workspace workspace, List<Node> cluster) {
            String version = "%s, %d nodes of 'serve'; clients at %s, and database 1 led by %s"
                    .formatted(
                            QuorateStore.commit(),
                            cluster.size(),
                            id,
                            leader(cluster).id());
            return ExternalStore.ofRedis(
                    workspace,
                    version,
                    cluster.stream().map(Node::process).toList(),
                    port + REDIS_OFFSET,
                    Wait.NOTHING);
        }

        private String url() {
            return "http://127.0.0.1:" + port;
        }
    }

    public static Store start(Workspace workspace, int count) {
        List<Node> nodes = startNodes(workspace, count);
        return nodes.getFirst().store(workspace, nodes);
    }

    /** Returns once every partition has as many replicas as it will get. */
    public static List<Node> startNodes(Workspace workspace, int count) {
        List<Node> nodes = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            String id = "n" + number;
            int port = takePorts(workspace);
            List<String> command = new ArrayList<>(List.of(
                    QuorateStore.script().toString(), "serve", "--id=" + id, "--data-dir=data", "--port=" + port));
            if (number > 1) {
                command.add("--join=" + nodes.getFirst().url());
            }
            ChildProcess process = workspace.start("quorate", command);
            process.await(READY_TIMEOUT, () -> process.output().lines().anyMatch("ready"::equals));
            nodes.add(new Node(id, port, process));
        }
        Node first = nodes.getFirst();
        try (ControllerView view = new ControllerView(first.url())) {
            first.process().await(READY_TIMEOUT, () -> isReplicated(view.status(), Math.min(count, MAX_REPLICAS)));
        }
        return nodes;
    }

    /** Returns the leader of database 1. */
    public static Node leader(List<Node> nodes) {
        String id = LeaderMap.leader(nodes.getFirst().url(), new Database(1).prefix());
        return nodes.stream()
                .filter(node -> node.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Database 1 has no leader."));
    }

    /** Reserves the ports of one node, and returns the first. */
    static int takePorts(Workspace workspace) {
        return workspace.ports().take(2, REDIS_OFFSET, PEER_OFFSET, SENTINEL_OFFSET);
    }

    private static boolean isReplicated(ClusterStatus status, int replicas) {
        return status.isHealthy(0)
                && status.count("replicas") == replicas
                && status.count("writeQuorum") == replicas / 2 + 1
                && status.count("behind") <= 0;
    }
}
