package io.quorate.cli.cluster;

import io.quorate.cli.CommandFailedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;

/** Looks whether the ports of a cluster are free before anything of it is started. */
final class PortCheck {
    private PortCheck() {}

    /** Refused with one line that names the first port that is taken. */
    static void check(String host, List<NodePlan> nodes) throws CommandFailedException {
        for (NodePlan node : nodes) {
            check(host, node.httpPort(), "for clients of " + node.id());
            check(host, node.peerPort(), "for the peers of " + node.id());
            if (node.redisPort().isPresent()) {
                check(host, node.redisPort().getAsInt(), "for Redis clients of " + node.id());
            }
        }
    }

    private static void check(String host, int port, String use) throws CommandFailedException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(host, port));
        } catch (IOException e) {
            throw new CommandFailedException("Port " + port + " of " + host + " (" + use + ") cannot be bound ("
                    + e.getMessage() + "): stop the process that has it, or choose other ports with --port.");
        }
    }
}
