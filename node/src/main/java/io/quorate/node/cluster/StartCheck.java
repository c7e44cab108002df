package io.quorate.node.cluster;

import io.quorate.node.config.Network;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.ProtectedMode;
import io.quorate.node.config.Setting;
import io.quorate.platform.failure.CommandFailedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that the nodes of a local cluster can start, before any of them does. */
final class StartCheck {
    /** One port of a node, and the setting that chooses it. */
    private record Port(NodeConfig node, Setting setting, int number) {
        String use() {
            String name = switch (setting) {
                case PORT -> "HTTP port";
                case PEER_PORT -> "peer port";
                case REDIS_PORT -> "Redis port";
                default -> setting.variable();
            };
            return name + " of " + node.id().orElseThrow();
        }
    }

    private StartCheck() {}

    /**
     * @param processes whether each node gets its own process, so that one that is running can be adopted
     * @param changes whether the ports or the security differ from the last start
     */
    static void check(ClusterDirectory directory, List<NodeConfig> nodes, boolean processes, boolean changes)
            throws CommandFailedException {
        if (nodes.getFirst().security().tlsDirectory().isEmpty()) {
            ProtectedMode.check(nodes.getFirst(), "Add --secure.");
        }
        checkOverlap(nodes);
        List<NodeConfig> stopped = new ArrayList<>();
        for (NodeConfig node : nodes) {
            String id = node.id().orElseThrow();
            Optional<NodeProcess> live = directory.node(id).liveProcess();
            if (live.isEmpty()) {
                stopped.add(node);
            } else if (!processes || changes) {
                throw new CommandFailedException(
                        id + " is already running as process " + live.get().pid()
                                + ". Stop it with 'quorate down'"
                                + (changes ? " before changing ports or enabling --secure." : ", or add --processes."));
            }
        }
        checkFree(stopped);
    }

    private static List<Port> ports(List<NodeConfig> nodes) {
        List<Port> ports = new ArrayList<>();
        for (NodeConfig node : nodes) {
            ports.add(new Port(node, Setting.PORT, node.network().port()));
            ports.add(new Port(node, Setting.PEER_PORT, node.network().peerPort()));
            if (node.role().hasWorker()) {
                node.worker()
                        .redisPorts()
                        .numbers()
                        .forEach((setting, number) -> ports.add(new Port(node, setting, number)));
            }
        }
        return ports;
    }

    static void checkOverlap(List<NodeConfig> nodes) throws CommandFailedException {
        Map<Integer, Port> used = new HashMap<>();
        for (Port port : ports(nodes).stream()
                .sorted(Comparator.comparing(Port::setting))
                .toList()) {
            Port other = used.put(port.number(), port);
            if (other != null) {
                throw CommandFailedException.usage(port.use() + " would be " + port.number() + ", which is also the "
                        + other.use() + ": the workers use consecutive ports. Choose another "
                        + port.setting().flag() + ".");
            }
        }
    }

    static void checkFree(List<NodeConfig> nodes) throws CommandFailedException {
        for (Port port : ports(nodes)) {
            String host = port.node().network().host();
            Optional<String> problem = Network.bindProblem(host, port.number());
            if (problem.isPresent()) {
                boolean isRedis = port.setting() == Setting.REDIS_PORT;
                boolean isLikeRedis = isRedis && port.node().worker().redis().wantsProfile();
                Setting chosenBy = isRedis || port.setting() == Setting.PEER_PORT ? Setting.PORT : port.setting();
                throw new CommandFailedException("Cannot bind port " + port.number() + " on " + host + " (" + port.use()
                        + (isLikeRedis ? "; a Redis server may be running" : "") + "): " + problem.get()
                        + ". Stop the process that uses it, or choose other ports with " + chosenBy.flag() + ".");
            }
        }
    }
}
