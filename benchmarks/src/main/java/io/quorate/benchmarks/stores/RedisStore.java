package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.benchmarks.wire.Wait;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Redis or Valkey: a primary and its replicas. */
public final class RedisStore {
    private static final List<Program> PROGRAMS = List.of(
            new Program("Redis", "redis-server", "redis-server"),
            new Program("Valkey", "valkey-server", "valkey-server"));
    private static final Version FIRST_WITH_WAITAOF = Version.parse("7.2");
    static final int REPLICAS = 2;
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private RedisStore() {}

    /** Returns the reply of a local server, or an empty string if it does not respond. */
    static String probe(int port, String... command) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (RedisConnection connection = new RedisConnection(new Socket(), address, PROBE_TIMEOUT)) {
            return connection.call(command);
        } catch (IOException notYet) {
            return "";
        }
    }

    static Program program() {
        // Valkey is preferred because it also installs itself under the name redis-server.
        return PROGRAMS.reversed().stream()
                .filter(RedisStore::hasWaitAof)
                .findFirst()
                .orElse(PROGRAMS.getFirst());
    }

    /** Starts servers that sync every write, and waits until they are ready. */
    public static Store start(Workspace workspace, int replicas, Wait wait) {
        return start(workspace, replicas, wait, "appendfsync always");
    }

    /** @param persistence a line of {@code redis.conf} that follows {@code appendonly yes} */
    static Store start(Workspace workspace, int replicas, Wait wait, String persistence) {
        List<ChildProcess> processes = new ArrayList<>();
        Program program = program();
        if (wait == Wait.DISKS && !hasWaitAof(program)) {
            throw new IllegalStateException(
                    "WAITAOF needs Valkey, or Redis 7.2 or newer. Install one, or omit 'waitaof' from --with.");
        }
        int port = workspace.ports().take(1 + replicas);
        for (int server = 0; server <= replicas; server++) {
            processes.add(workspace.start("redis" + server, command(program.path(), port, server, persistence)));
        }
        processes.getFirst().await(READY_TIMEOUT, () -> replicasOnline(port) == replicas);
        String version = "%s with %d replicas, `%s`%s"
                .formatted(
                        program.text(),
                        replicas,
                        persistence,
                        wait == Wait.NOTHING ? "" : ", `" + wait.command() + "`");
        return ExternalStore.ofRedis(workspace, version, processes, port, wait);
    }

    private static boolean hasWaitAof(Program program) {
        return program.version()
                .filter(version -> version.compareTo(FIRST_WITH_WAITAOF) >= 0)
                .isPresent();
    }

    private static List<String> command(Path program, int primary, int server, String persistence) {
        List<String> command =
                new ArrayList<>(List.of(program.toString(), "--port", Integer.toString(primary + server)));
        command.addAll(
                List.of("--bind", "127.0.0.1", "--save", "", "--appendonly", "yes", "--repl-diskless-sync-delay", "0"));
        command.addAll(List.of(("--" + persistence).split(" ", -1)));
        if (server > 0) {
            command.addAll(List.of("--replicaof", "127.0.0.1", Integer.toString(primary)));
        }
        return command;
    }

    /** Returns the number of online replicas, or -1 if the primary does not respond yet. */
    static int replicasOnline(int port) {
        String replication = probe(port, "INFO", "replication");
        return replication.contains("role:master")
                ? (int) replication
                        .lines()
                        .filter(line -> line.contains("state=online"))
                        .count()
                : -1;
    }
}
