package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.benchmarks.load.LeaderMap;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.Routing;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.Wait;
import io.quorate.core.redis.Databases;
import io.quorate.transfer.admin.Http;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Starts nodes of {@code quorate serve}, each in its own process. Clients connect to the first, which the others join. */
public final class ServeStore {
    /** The offset from a node's first port to its Redis port. */
    static final int REDIS_OFFSET = 6_379 - 8_000;

    private static final int PEER_OFFSET = 1_000;
    private static final int SENTINEL_OFFSET = 26_379 - 8_000;
    private static final int MAX_REPLICAS = 3;
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    private ServeStore() {}

    /** @param port the HTTP port */
    public record Node(String id, int port, ChildProcess process) {
        /** Returns the cluster for clients that connect to this node. */
        public Store store(Workspace workspace, List<Node> cluster) {
            Routing routing =
                    Routing.any(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port + REDIS_OFFSET)));
            return new ExternalStore(
                    "%s, %d nodes of 'serve'; clients at %s, and database 1 led by %s"
                            .formatted(
                                    QuorateStore.commit(),
                                    cluster.size(),
                                    id,
                                    leader(cluster).id()),
                    cluster.stream().map(Node::process).toList(),
                    LoadGenerator.over(
                            routing, _ -> new RedisCodec(workspace.content(), Wait.NOTHING), workspace.keys()));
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
        try (Http http = new Http()) {
            first.process().await(READY_TIMEOUT, () -> isReplicated(http, first.url(), Math.min(count, MAX_REPLICAS)));
        }
        return nodes;
    }

    /** Returns the leader of database 1. */
    public static Node leader(List<Node> nodes) {
        String id = LeaderMap.leader(nodes.getFirst().url(), Databases.prefix(1));
        return nodes.stream()
                .filter(node -> node.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Database 1 has no leader."));
    }

    /** Reserves the ports of one node, and returns the first. */
    static int takePorts(Workspace workspace) {
        return workspace.ports().take(2, REDIS_OFFSET, PEER_OFFSET, SENTINEL_OFFSET);
    }

    private static boolean isReplicated(Http http, String controller, int replicas) {
        Http.Reply reply = http.get(controller, "/partitions", REQUEST_TIMEOUT);
        if (!reply.isSuccess()) {
            return false;
        }
        JsonNode summary = reply.json().path("summary");
        return summary.path("replicas").asInt(0) == replicas
                && summary.path("writeQuorum").asInt(0) == replicas / 2 + 1
                && List.of("underReplicated", "leaderless", "moving", "behind").stream()
                        .allMatch(count -> summary.path(count).asInt(0) == 0);
    }
}
