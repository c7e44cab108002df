package io.quorate.benchmarks.load;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Assigns servers and keys to connections.
 *
 * @param groups assigned to connections round-robin
 */
public record Routing(List<Group> groups) {
    /**
     * A server and the keys to request from it.
     *
     * @param keys the key numbers; empty means all keys
     */
    public record Group(InetSocketAddress address, List<Integer> keys) {}

    public Routing {
        groups = List.copyOf(groups);
    }

    /** Sends any key to any of these ports of the loopback address. */
    public static Routing local(IntStream ports) {
        return new Routing(ports.mapToObj(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .map(address -> new Group(address, List.of()))
                .toList());
    }

    Group group(int connection) {
        return groups.get(connection % groups.size());
    }
}
