package io.quorate.cli.cluster;

import io.quorate.cli.CommandFailedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;

/** Checks that all ports of a cluster are free before any node starts. */
final class PortCheck {
    private PortCheck() {}

    static void check(String host, List<NodePlan> nodes) throws CommandFailedException {
        for (NodePlan node : nodes) {
            check(host, node.httpPort(), "HTTP port of " + node.id());
            check(host, node.peerPort(), "peer port of " + node.id());
            if (node.redisPort().isPresent()) {
                check(host, node.redisPort().getAsInt(), "Redis port of " + node.id());
            }
        }
    }

    private static void check(String host, int port, String use) throws CommandFailedException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(host, port));
        } catch (IOException e) {
            throw new CommandFailedException("Cannot bind port " + port + " on " + host + " (" + use + "): "
                    + e.getMessage() + ". Stop the process that uses it, or choose other ports with --port.");
        }
    }
}
