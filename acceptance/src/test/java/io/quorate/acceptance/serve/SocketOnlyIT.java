package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import io.quorate.acceptance.harness.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** {@code port 0} with a {@code unixsocket}, in a directory whose path is too long for a socket. */
@Tag("extended")
class SocketOnlyIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path directory = Quorate.freshDirectory("socket").resolve("d".repeat(110));
    private final int httpPort = PortBlock.free();

    @Test
    void aNodeWithoutTcpLoadsRestartsAndGetsAPortLater() throws Exception {
        Files.createDirectories(directory);
        shell("""
            "$0" --port 0 --unixsocket redis.sock &
            until redis-cli -s redis.sock ping | grep PONG; do sleep 0.05; done
            printf 'set old 1\\nshutdown save\\n' | redis-cli -s redis.sock
            wait
            """);
        try (ServedNode node = start(
                "--port",
                "0",
                "--rename-command",
                "FLUSHALL",
                "",
                "--rename-command",
                "STRLEN",
                "size",
                "--search-default-dialect",
                "2")) {
            assertThat(cli("flushall")).startsWith("ERR unknown command");
            assertThat(cli("eval \"return redis.call('strlen', 'old')\" 0")).contains("Unknown Redis command");
            assertThat(cli("eval \"return redis.call('size', 'old')\" 0")).isEqualTo("1");
            assertThat(cli("size old")).isEqualTo("1");
            assertThat(cli("ft.create i prefix 1 d: schema n numeric")).isEqualTo("OK");
            assertThat(cli("ft.search i '@n==1'")).isEqualTo("0");
            assertThat(cli("ft.aggregate i '@n==1' groupby 0 reduce count 0"))
                    .doesNotContainIgnoringCase("error")
                    .doesNotContain("ERR");
            assertThat(cli("ft.search i '@n==1' dialect 1")).containsIgnoringCase("syntax error");
            assertThat(cli("save")).isEqualTo("OK");
            assertThat(cli("incr old")).isEqualTo("2");
            assertThat(tcpSockets(node)).isEmpty();
            assertThat(Files.getPosixFilePermissions(directory.resolve("quorate/sockets")))
                    .isEqualTo(PosixFilePermissions.fromString("rwx------"));
            node.kill();
        }
        try (ServedNode node = start("--port", "0", "--requirepass", "pw", "--maxmemory", "50mb")) {
            assertThat(cli("get old")).startsWith("NOAUTH");
            assertThat(cli("--no-auth-warning -a pw incr old")).isEqualTo("3");
            assertThat(cli("--no-auth-warning -a pw config get maxmemory")).endsWith("52428800");
            assertThat(tcpSockets(node)).isEmpty();
            assertThat(node.output())
                    .contains("web console    off", "Ready to accept connections unix")
                    .doesNotContain("ERROR");
        }
        String port = Integer.toString(httpPort - 1_000);
        try (ServedNode node = start("--port", port, "--http-port", "" + httpPort);
                Jedis redis = new Jedis("127.0.0.1", httpPort - 1_000, (int) TIMEOUT.toMillis())) {
            redis.auth("pw");
            assertThat(redis.incr("old")).isEqualTo(4);
            assertThat(tcpSockets(node)).isNotEmpty();
        }
    }

    private ServedNode start(String... directives) {
        List<String> arguments = new ArrayList<>(List.of("redis-server", "--dir", directory.toString()));
        arguments.addAll(List.of("--unixsocket", "redis.sock", "--sentinel-port", "off"));
        arguments.addAll(List.of(directives));
        return new ServedNode(httpPort, directory, arguments).awaitReady();
    }

    private String cli(String arguments) {
        return shell("redis-cli -s redis.sock " + arguments);
    }

    private String shell(String script) {
        ProcessBuilder builder = new ProcessBuilder(
                        "sh", "-ec", script, Prerequisites.program("VALKEY_HOME", "Valkey 9.1", "valkey-server"))
                .directory(directory.toFile());
        try (ChildProcess shell =
                new ChildProcess("sh", builder, Quorate.freshDirectory("output").resolve("sh.txt"))) {
            shell.awaitSuccess(TIMEOUT);
            return shell.output().strip();
        }
    }

    /** Returns the lines of the kernel's TCP tables that belong to the process, whether they listen or are connected. */
    private static List<String> tcpSockets(ServedNode node) throws IOException {
        Path process = Path.of("/proc", Long.toString(node.process().process().pid()));
        List<String> open = new ArrayList<>();
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            for (Path descriptor : descriptors.toList()) {
                try {
                    open.add(Files.readSymbolicLink(descriptor).toString());
                } catch (NoSuchFileException _) {
                    // It was closed meanwhile.
                }
            }
        }
        List<String> sockets = new ArrayList<>();
        for (Path table : List.of(process.resolve("net/tcp"), process.resolve("net/tcp6"))) {
            sockets.addAll(Files.exists(table) ? Files.readAllLines(table) : List.of());
        }
        sockets.removeIf(line -> !open.contains("socket:[" + line.strip().split(" +", -1)[9] + "]"));
        return sockets;
    }
}
