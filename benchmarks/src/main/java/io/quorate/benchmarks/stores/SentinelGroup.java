package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.Unchecked;
import io.quorate.node.cluster.Signals.Signal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Redis or Valkey: a primary and two asynchronous replicas, with three sentinels. It is configured to lose as little as
 * it can without {@code WAIT}, which BullMQ does not send.
 */
public final class SentinelGroup implements FaultTarget {
    private static final int SERVERS = 1 + RedisStore.REPLICAS;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final List<String> SERVER_SETTINGS =
            List.of("appendonly yes", "appendfsync always", "min-replicas-to-write 1", "min-replicas-max-lag 2");
    private static final List<String> SENTINEL_SETTINGS =
            List.of("sentinel down-after-milliseconds jobs 1000", "sentinel failover-timeout jobs 5000");

    private final Workspace workspace;
    private final Program program = RedisStore.program();
    private final int firstPort;
    private final Map<Integer, ChildProcess> processes = new HashMap<>();

    /** Starts the servers and the sentinels. */
    public SentinelGroup(Workspace workspace) {
        this.workspace = workspace;
        this.firstPort = workspace.ports().take(2 * SERVERS);
        String primary = "127.0.0.1 " + firstPort;
        for (int port : servers()) {
            start(port, port == firstPort ? "" : "replicaof " + primary, SERVER_SETTINGS);
        }
        // A sentinel asks for the replicas at its startup, and then only every ten seconds.
        process(firstPort).await(TIMEOUT, () -> RedisStore.replicasOnline(firstPort) == RedisStore.REPLICAS);
        for (int port : sentinels()) {
            start(port, "sentinel monitor jobs " + primary + " 2", SENTINEL_SETTINGS);
        }
    }

    /** Uses a configuration file, in which a server records its role for a restart. */
    private void start(int port, String role, List<String> settings) {
        Path directory =
                Unchecked.io(() -> Files.createDirectory(configuration(port).resolveSibling("")));
        Unchecked.io(() -> Files.writeString(
                configuration(port),
                "bind 127.0.0.1%nport %d%ndir \"%s\"%nsave \"\"%n%s%n%s%n"
                        .formatted(port, directory, role, String.join("\n", settings))));
        restart(port);
    }

    private Path configuration(int port) {
        return workspace.directory().resolve("redis-" + port, "redis.conf");
    }

    private ChildProcess process(int port) {
        return Objects.requireNonNull(processes.get(port));
    }

    @Override
    public String description() {
        return "%s: a primary and two replicas with `%s`; three sentinels with `%s`"
                .formatted(
                        program.text(), String.join("`, `", SERVER_SETTINGS), String.join("`, `", SENTINEL_SETTINGS));
    }

    @Override
    public List<Integer> servers() {
        return IntStream.range(firstPort, firstPort + SERVERS).boxed().toList();
    }

    @Override
    public List<Integer> sentinels() {
        return servers().stream().map(port -> port + SERVERS).toList();
    }

    @Override
    public Optional<Integer> leader() {
        return servers().stream()
                .filter(port -> allSentinelsReport("status=ok,address=127.0.0.1:%d,slaves=%d,sentinels=%d"
                        .formatted(port, RedisStore.REPLICAS, SERVERS)))
                .findFirst();
    }

    private boolean allSentinelsReport(String state) {
        return sentinels().stream()
                .allMatch(port -> RedisStore.probe(port, "INFO", "sentinel").contains(state));
    }

    @Override
    public void signal(int server, Signal signal) {
        process(server).signal(signal);
    }

    @Override
    public void restart(int server) {
        List<String> command = new ArrayList<>(
                List.of(program.path().toString(), configuration(server).toString()));
        if (sentinels().contains(server)) {
            command.add("--sentinel");
        }
        processes.put(server, workspace.start("redis" + server, command));
    }

    @Override
    public void awaitHealthy() {
        process(sentinels().getFirst())
                .await(
                        TIMEOUT,
                        () -> leader().filter(port -> RedisStore.replicasOnline(port) == RedisStore.REPLICAS)
                                .isPresent());
    }

    @Override
    public void close() {
        processes.values().forEach(ChildProcess::close);
    }
}
