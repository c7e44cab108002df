package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.Polling;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.platform.threads.Pause;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.LongUnaryOperator;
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

    /** Returns the number of servers that accept every request. */
    default int servers() {
        return 1;
    }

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

    /** Sums a counter of {@link ProcessStats} over the current processes. */
    default long total(LongUnaryOperator counter) {
        return ProcessStats.total(processes(), counter);
    }

    /** Returns the proportional set size (PSS) of all processes. */
    default long memoryBytes() {
        return total(ProcessStats::memoryBytes);
    }

    /** Waits up to five seconds for the servers to finish their background work. */
    default void awaitIdle() {
        awaitIdle(Duration.ofSeconds(5));
    }

    default void awaitIdle(Duration limit) {
        Polling.value(limit, Duration.ZERO, () -> isIdleFor(Duration.ofMillis(200)), isIdle -> isIdle);
    }

    /** Waits for this long, and returns whether the servers have used at most a tenth of a core meanwhile. */
    default boolean isIdleFor(Duration window) {
        return coresDuring(window) <= 0.1;
    }

    /** Waits for this long, and returns how many cores the servers have used meanwhile. */
    default double coresDuring(Duration window) {
        long beforeMicros = total(ProcessStats::cpuMicros);
        Pause.millis(window.toMillis());
        return (total(ProcessStats::cpuMicros) - beforeMicros) / (window.toMillis() * 1e3);
    }

    String version();

    /** Stops all servers and keeps their data. */
    @Override
    void close();
}
