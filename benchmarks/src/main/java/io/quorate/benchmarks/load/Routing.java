package io.quorate.benchmarks.load;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.IntStream;

/** The servers of a load, which its connections use in turn. */
public record Routing(List<InetSocketAddress> addresses) {
    /** Returns these ports of the loopback address. */
    public static Routing local(IntStream ports) {
        return new Routing(ports.mapToObj(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .toList());
    }

    public InetSocketAddress address(int connection) {
        return addresses.get(connection % addresses.size());
    }
}
