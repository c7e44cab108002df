package io.quorate.node.cluster;

import io.quorate.node.config.Setting;
import io.quorate.platform.failure.CommandFailedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;

/** Checks that all ports of a cluster are free before any node starts. */
final class PortCheck {
    private PortCheck() {}

    static void check(ClusterPlan plan, List<NodePlan> nodes) throws CommandFailedException {
        for (NodePlan node : nodes) {
            for (Map.Entry<Integer, String> port : node.ports().entrySet()) {
                check(
                        plan.host(),
                        port.getKey(),
                        port.getValue()
                                + (plan.hasProfile() && node.redisPort().orElse(0) == port.getKey()
                                        ? "; a Redis server may be running"
                                        : ""),
                        Setting.PORT);
            }
            for (Map.Entry<Setting, Integer> port : plan.discoveryPorts(node).entrySet()) {
                check(plan.host(), port.getValue(), port.getKey() + " of " + node.id(), port.getKey());
            }
        }
    }

    private static void check(String host, int port, String use, Setting setting) throws CommandFailedException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(host, port));
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Cannot bind port " + port + " on " + host + " (" + use + "): " + e.getMessage()
                            + ". Stop the process that uses it, or choose other ports with " + setting.flag() + ".");
        }
    }
}
