package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import io.quorate.client.http.CaCertificates;
import io.quorate.platform.tls.CertificateAuthority;
import io.quorate.platform.tls.PemDirectory;
import io.quorate.platform.tls.Subject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

class SecretIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String FIRST = "9f".repeat(64);
    private static final String SECOND = FIRST.substring(1) + "0";

    @TempDir
    Path directory;

    @Test
    void aPasswordProtectsEveryPortAndOnlyTheSecretLetsANodeJoin() throws IOException {
        Path password = Files.writeString(directory.resolve("password"), FIRST + "\n");
        try (ServedNode first = ServedNode.serve("--password-file=" + password, "--partitions=4")) {
            assertNeverServes(first, "");
            assertThat(redis(first.redisPort(), "AUTH " + SECOND)).startsWith("-WRONGPASS");
            assertThat(redis(first.redisPort(), "AUTH " + FIRST, "SET k v")).isEqualTo("+OK +OK");
            assertOtherPorts(first);

            String join = "--join=" + first.address();
            assertRefused(ServedNode.serve(join), "is secured, but this node has no secret");
            assertRefused(ServedNode.serve(join, "--secret=" + run("secret")), "has a different secret");
            String secret = run("secret", "--data-dir=" + first.directory());
            try (ServedNode second = ServedNode.serve(join, "--secret=" + secret)) {
                assertNeverServes(second, "");
                assertThat(redis(second.redisPort(), "AUTH " + FIRST, "GET k")).isEqualTo("+OK $1 v");

                Files.writeString(password, SECOND);
                assertNeverServes(first.restart(), FIRST);
                await().atMost(LIMIT)
                        .until(() -> redis(second.redisPort(), "AUTH " + SECOND, "GET k")
                                .equals("+OK $1 v"));
                assertThat(first.output() + second.output()).doesNotContain(FIRST, SECOND, secret);
            }
        }
    }

    @Test
    void aNodeWithACertificateOfItsOwnGrowsAndCanRequireTls() throws Exception {
        CertificateAuthority ca = CertificateAuthority.create("Test", Duration.ofDays(90));
        for (String id : List.of("n1", "n2")) {
            Subject node = new Subject(Subject.Kind.NODE, id);
            new PemDirectory(directory.resolve(id))
                    .write(ca, ca.issue(node, List.of("127.0.0.1"), Duration.ofDays(90)));
        }
        String tls = "--tls-dir=" + directory;
        int port = PortBlock.free();
        Path data = directory.resolve("data");
        List<String> founder = List.of(
                "serve",
                "--port=" + port,
                "--data-dir=" + data,
                tls,
                "--id=n1",
                "--password=pw",
                "--require-tls=yes",
                "--partitions=4");
        // The second node is already asking to join while the new cluster has no password yet.
        try (ServedNode second = awaitSearching(ServedNode.serve(tls, "--id=n2", "--join=http://127.0.0.1:" + port));
                ServedNode first = new ServedNode(port, data, founder)) {
            assertNeverServes(second, "");
            first.awaitReady();
            assertThat(redis(second.redisPort(), "GET k", "AUTH pw", "SET k v"))
                    .isEqualTo("-NOAUTH Authentication required. +OK +OK");
            assertThat(redis(first.redisPort(), "AUTH pw")).contains("TLS");
            Socket secure = CaCertificates.trusted(directory.resolve("n1/ca.crt"))
                    .getSocketFactory()
                    .createSocket("127.0.0.1", first.redisPort());
            assertThat(exchange(secure, "AUTH pw\r\nGET k\r\nQUIT\r\n")).contains("$1\r\nv");
            assertThat(first.directory().resolve("secret")).doesNotExist();
        }
    }

    private static ServedNode awaitSearching(ServedNode node) {
        node.process().await(LIMIT, () -> node.output().contains("no controller is active"));
        return node;
    }

    /** Asks from the start of the process until it is ready, with a password that is not valid or with none. */
    private static void assertNeverServes(ServedNode node, String password) {
        Set<String> replies = new TreeSet<>();
        node.process().await(LIMIT, () -> {
            boolean wasReady = node.output().lines().anyMatch("ready"::equals);
            replies.add(http(node.port(), "GET /metrics", password, ""));
            replies.add(http(node.port() + 1, "GET /metrics", password, ""));
            String reply = redis(node.redisPort(), password.isEmpty() ? "DBSIZE" : "AUTH " + password);
            replies.add(reply.split(" ", 2)[0]);
            return wasReady;
        });
        String refusal = password.isEmpty() ? "-NOAUTH" : "-WRONGPASS";
        assertThat(replies).contains("401", refusal).isSubsetOf("", "401", "503", "-LOADING", refusal);
    }

    private static void assertOtherPorts(ServedNode node) {
        assertThat(http(node.port() + 1, "GET /metrics", FIRST, "")).isEqualTo("200");
        assertThat(http(node.port(), "POST /heartbeat", "", "{}")).isEqualTo("401");
        assertThat(http(node.port(), "POST /heartbeat", FIRST, "{}")).isEqualTo("403");
        String login = "{\"name\":\"default\",\"password\":\"" + FIRST + "\"}";
        assertThat(http(node.port(), "POST /ui/api/sign-in", "", login)).isEqualTo("200");
        int sentinel = node.redisPort() + (node.redisPort() < 45_000 ? 20_000 : -20_000);
        try (Jedis client = new Jedis("127.0.0.1", sentinel, (int) LIMIT.toMillis())) {
            assertThatThrownBy(client::sentinelMasters).hasMessageStartingWith("NOAUTH");
            client.auth(FIRST);
            assertThat(client.sentinelGetMasterAddrByName("mymaster")).contains(Integer.toString(node.redisPort()));
        }
        for (int peerPort : List.of(node.port() + 1_000, node.port() + 1_001)) {
            assertThat(redis(peerPort, "a plaintext greeting")).isEmpty();
        }
        List<String> status = List.of("status", "--controller=" + node.address());
        assertThat(Quorate.run(Map.of(), status).output()).contains("-a or PASSWORD");
        assertThat(Quorate.run(Map.of("PASSWORD", FIRST), status).output())
                .contains("every client must authenticate")
                .doesNotContain("and use TLS");
    }

    private static void assertRefused(ServedNode node, String reason) {
        try (node) {
            assertThat(node.process().awaitExit(LIMIT)).as(node.output()).isTrue();
            assertThat(node.process().process().exitValue()).isNotZero();
            assertThat(node.output()).contains(reason, "quorate secret --data-dir");
        }
    }

    private static String run(String... arguments) {
        return Quorate.run(Map.of(), List.of(arguments)).lines().getLast();
    }

    /** Returns the replies, separated by spaces. */
    private static String redis(int port, String... commands) {
        return exchange(port, String.join("\r\n", commands) + "\r\nQUIT\r\n")
                .replaceFirst("\\+OK\r\n\\z", "")
                .replace("\r\n", " ")
                .strip();
    }

    /** Returns the status. */
    private static String http(int port, String request, String password, String json) {
        String credentials =
                Base64.getEncoder().encodeToString(("default:" + password).getBytes(StandardCharsets.UTF_8));
        String response = exchange(
                port,
                request + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Type: application/json\r\n"
                        + (password.isEmpty() ? "" : "Authorization: Basic " + credentials + "\r\n")
                        + "Content-Length: " + json.length() + "\r\n\r\n" + json);
        return response.isEmpty() ? "" : response.split(" ", 3)[1];
    }

    /** Returns an empty string if the port is closed or drops the connection. */
    private static String exchange(int port, String request) {
        try {
            return exchange(new Socket(InetAddress.getLoopbackAddress(), port), request);
        } catch (SocketException closed) {
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String exchange(Socket socket, String request) throws IOException {
        try (socket) {
            socket.setSoTimeout((int) LIMIT.toMillis());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
