package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import io.quorate.acceptance.harness.ChildProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** What a node offers in place of the directives of {@code redis.conf}. */
@Tag("extended")
class RedisFeaturesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    private static ChildProcess start(String command) {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "exec " + command);
        return new ChildProcess("sh", builder, Quorate.freshDirectory("shell").resolve("output.txt"));
    }

    private static String shell(String command) {
        try (ChildProcess child = start(command)) {
            assertThat(child.awaitExit(TIMEOUT)).as(command).isTrue();
            return child.output().strip();
        }
    }

    private static String quorate(String arguments) {
        Quorate.Ended ended = Quorate.run(Map.of(), List.of(arguments.split(" ")));
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }

    private static Socket send(int port, String command) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    @Test
    void aNodeHasTheSocketLogLimitsAndShutdownOfRedis() throws IOException {
        Path socket = directory.resolve("redis.sock");
        Path log = directory.resolve("redis.log");
        String cli = "redis-cli -s " + socket + " ";
        try (ServedNode node = ServedNode.serve(
                        "--redis-socket=" + socket,
                        "--redis-socket-mode=660",
                        "--redis-bind=127.0.0.1,-192.0.2.77,-::1",
                        "--log-file=" + log,
                        "--maxmemory=2MiB",
                        "--maxmemory-policy=allkeys-lru",
                        "--notify-keyspace-events=Ee")
                .awaitReady()) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)))
                    .isEqualTo("rw-rw----");
            assertThat(shell(cli + "client info")).contains(" addr=" + socket + ":0 ", " flags=U ");
            assertThat(log).content().contains("optional address 192.0.2.77");
            checkEviction(node);
            checkIdleTimeout(node);
            assertThat(shell(cli + "config set maxmemory 8mb")).isEqualTo("OK");

            node.kill();
            assertThat(socket).exists();
            node.restart().awaitReady();
            assertThat(shell(cli + "config get maxmemory timeout").lines())
                    .containsExactly("maxmemory", "8388608", "timeout", "0");
            assertThat(log).content().contains("MAXMEMORY is '2097152' on this node but '8388608' in the cluster");

            Files.move(log, directory.resolve("redis.log.1"));
            assertThat(shell(cli + "shutdown nosave")).isEmpty();
            node.process().awaitSuccess(TIMEOUT);
            assertThat(socket).doesNotExist();
            assertThat(log).content().contains("has sent SHUTDOWN", "has shut down");
        }
    }

    private static void checkEviction(ServedNode node) {
        try (Jedis redis = node.redis()) {
            assertThat(redis.configGet("notify-keyspace-events")).containsValue("eE");
            redis.select(15);
            assertThat(redis.info("memory")).contains("maxmemory:2097152", "maxmemory_policy:allkeys-lru");
            for (int key = 0; key < 60; key++) {
                redis.set("k" + key, "x".repeat(100_000));
            }
            await().atMost(TIMEOUT).until(() -> redis.dbSize() <= 21);
            assertThat(redis.dbSize()).isPositive();
        }
        assertThat(quorate("database list --controller " + node.address()))
                .containsPattern("(?m)^15 .* 2.0 MiB +allkeys-lru")
                .containsPattern("(?m)^default .* 2.0 MiB +allkeys-lru");
    }

    private static void checkIdleTimeout(ServedNode node) throws IOException {
        int port = node.redisPort();
        try (Socket _ = send(port, "SUBSCRIBE news");
                Socket _ = send(port, "BLPOP jobs 0");
                Socket _ = send(port, "MONITOR");
                Socket idle = send(port, "CONFIG SET timeout 1")) {
            assertThat(idle.getInputStream().readAllBytes()).asString().isEqualTo("+OK\r\n");
            // The others are older than this one.
            try (Socket later = send(port, "PING")) {
                assertThat(later.getInputStream().readAllBytes()).asString().isEqualTo("+PONG\r\n");
            }
            try (Socket operator = send(port, "CONFIG SET timeout 300\r\nCLIENT LIST\r\nQUIT")) {
                assertThat(operator.getInputStream().readAllBytes())
                        .asString()
                        .contains("cmd=subscribe", "cmd=blpop", "cmd=monitor");
            }
        }
    }

    @Test
    void aSecuredClusterHasATlsPortAndChangesMaxmemoryAtAnyNode() {
        String secret = "--secret=" + quorate("secret").strip();
        Path tls = directory.resolve("tls");
        quorate("cert authority " + directory.resolve("ca"));
        quorate("cert node n1 " + tls + " --name 127.0.0.1 --authority " + directory.resolve("ca"));
        int tlsPort = PortBlock.free();
        Path socket = directory.resolve("redis.sock");
        String cli = "redis-cli --no-auth-warning -a sesame ";
        String overTls = cli + "--tls --cacert " + tls.resolve("ca.crt") + " -p ";
        try (ServedNode first = ServedNode.serve(
                                "--password=sesame",
                                secret,
                                "--tls-cert-file=" + tls.resolve("tls.crt"),
                                "--tls-key-file=" + tls.resolve("tls.key"),
                                "--redis-tls-port=" + tlsPort)
                        .awaitReady();
                ServedNode second = ServedNode.serve(
                                "--password=sesame",
                                secret,
                                "--join=" + first.address(),
                                "--redis-port=off",
                                "--redis-socket=" + socket,
                                "--maxmemory=1MiB")
                        .awaitReady()) {
            assertThat(shell(cli + "-p " + tlsPort + " ping")).contains("takes TLS alone");
            assertThat(shell(cli + "-p " + first.redisPort() + " ping")).isEqualTo("PONG");
            assertThat(shell("redis-cli -s " + socket + " shutdown")).contains("NOAUTH");
            String atSecond = cli + "-s " + socket + " ";
            assertThat(shell(atSecond + "config get maxmemory port").lines())
                    .containsExactly("maxmemory", "0", "port", "0");
            assertThat(second.output()).contains("unix://" + socket, "MAXMEMORY is '1048576' on this node");

            assertThat(shell(atSecond + "config set maxmemory 5mb maxmemory-policy volatile-ttl"))
                    .isEqualTo("OK");
            assertThat(shell(atSecond + "info memory")).contains("maxmemory:5242880", "maxmemory_policy:volatile-ttl");
            await().atMost(TIMEOUT)
                    .until(() ->
                            shell(overTls + tlsPort + " config get maxmemory").endsWith("5242880"));
        }
    }

    /**
     * The node has a network namespace of its own, in which connections to 192.0.2.3 come from another address. It starts
     * because a cluster with a secret may have a password.
     */
    @Test
    void protectedModeRefusesOtherMachinesOnEveryPort() {
        Prerequisites.require(
                shell("unshare -rn ip link set lo up").isEmpty(), "Protected mode is tested in a network namespace.");
        String network = "ip link set lo up && ip address add 192.0.2.1 dev lo && ip address add 192.0.2.2 dev lo"
                + " && ip route add local 192.0.2.3 dev lo src 192.0.2.2";
        String serve = System.getProperty("quorate.dist") + "/bin/quorate serve --address http://192.0.2.1:8000"
                + " --redis-bind 0.0.0.0 --secret "
                + Quorate.run(Map.of(), List.of("secret")).lines().getFirst() + " --data-dir "
                + directory.resolve("node");
        try (ChildProcess node = start("unshare -rn sh -c '" + network + " && exec " + serve + "'")) {
            node.await(TIMEOUT, () -> node.output().lines().anyMatch("ready"::equals));
            String inside =
                    "nsenter --preserve-credentials -U -n -t " + node.process().pid() + " ";
            BinaryOperator<String> exchange = (address, text) ->
                    shell(inside + "bash -c 'exec 3<>/dev/tcp/" + address + "; printf \"" + text + "\" >&3; cat <&3'");

            assertThat(shell(inside + "redis-cli ping")).isEqualTo("PONG");
            // A connection that arrives before the node knows its cluster's rules is closed without a reply.
            node.await(TIMEOUT, () -> exchange.apply("192.0.2.3/6379", "").startsWith("-DENIED "));
            assertThat(exchange.apply("192.0.2.3/26379", "")).startsWith("-DENIED ");
            String get = "GET /map HTTP/1.1\\r\\nHost: localhost\\r\\nConnection: close\\r\\n\\r\\n";
            for (String port : List.of("/8000", "/8001")) {
                assertThat(exchange.apply("192.0.2.1" + port, get)).startsWith("HTTP/1.1 200");
                assertThat(exchange.apply("192.0.2.3" + port, get)).contains(" 403 ", "protected mode");
            }
            // The Raft port would otherwise wait for the rest of this message.
            assertThat(exchange.apply("192.0.2.3/9000", "zz")).isEmpty();
            for (String port : List.of("6379", "26379", "8000", "8001", "9000", "9001")) {
                assertThat(exchange.apply("::1/" + port, "zz")).as(port).contains("Connection refused");
            }
            assertThat(node.output()).doesNotContain("without authentication");
        }
    }
}
