package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.load.LoadGenerator;
import java.net.InetSocketAddress;
import java.util.List;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** A store that the benchmark runs on this machine. */
public interface Store extends AutoCloseable {
    /** Longer than a worker retries a command. */
    int TIMEOUT_MILLIS = 60_000;

    /** Returns a generator that connects to every server that accepts requests. All generators of a store share the acknowledged writes. */
    LoadGenerator generator();

    /** Returns the address of a server, counted from 1, that accepts every request. A primary is the only such server. */
    InetSocketAddress address(int server);

    /** Connects to the first Redis server and selects database 1. */
    default Jedis connect() {
        return connect(1);
    }

    default Jedis connect(int server) {
        InetSocketAddress address = address(server);
        return new Jedis(
                new HostAndPort(address.getAddress().getHostAddress(), address.getPort()),
                DefaultJedisClientConfig.builder()
                        .autoNegotiateProtocol(false)
                        .database(1)
                        .timeoutMillis(TIMEOUT_MILLIS)
                        .build());
    }

    List<ProcessHandle> processes();

    String version();

    /** Stops all servers and keeps their data. */
    @Override
    void close();
}
