package io.quorate.acceptance.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.api.Limits;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The gate of a node that loads Redis's files. Other tests compare the result with that of real servers. */
class LoadingIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final String WRITES = RedisConnection.encode("INCR", "count").repeat(1_000)
            + RedisConnection.encode("RPUSH", "jobs", "done", "waiting")
            + RedisConnection.encode("LPOP", "jobs");

    /** No server logs this command. It holds the load for as long as the test needs. */
    private static final String HOLD = RedisConnection.encode("BLPOP", "nothing", "0");

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void aNodeServesNobodyUntilOneLoadIsComplete() throws Exception {
        Path directory = Quorate.freshDirectory("loading");
        Path file = Files.writeString(directory.resolve("appendonly.aof"), WRITES + HOLD);
        int port = PortBlock.free();
        try (ServedNode node =
                new ServedNode(port, directory, List.of("serve", "--port=" + port, "--data-dir=" + directory))) {
            node.process().await(TIMEOUT, () -> node.output().contains("Loading " + file));
            await().atMost(TIMEOUT).until(() -> request(port + 1, "GET /counts").contains("\"keys\":2,"));
            assertClosed(node);
            node.kill();

            Files.writeString(file, WRITES + RedisConnection.encode("SET", "k".repeat(Limits.MAX_KEY_BYTES + 1), "v"));
            assertThat(node.restart().process().awaitExit(TIMEOUT)).isTrue();
            assertThat(node.process().process().exitValue()).isEqualTo(1);
            assertThat(node.process().lastLine()).contains("SET of the key 'kkk", "longer than", "rename or delete");

            Files.writeString(file, WRITES);
            assertThat(call(node.restart().awaitReady(), "INCR count")).isEqualTo(":1001\r\n");
            assertThat(call(node, "INFO commandstats")).contains("cmdstat_incr:calls=1,");

            node.restart();
            String first = await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(2))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> call(node, "GET count"), _ -> true);
            assertThat(first).as("the first client waits").contains("1001");
            assertThat(call(node, "LRANGE jobs 0 -1")).isEqualTo("*1\r\n$7\r\nwaiting\r\n");
        }
    }

    @Test
    void aSnapshotIsLoadedAgainAfterAKillAndReachesTheNodesThatJoinLater() throws Exception {
        Path directory = Quorate.freshDirectory("bulk");
        Path file = Files.writeString(directory.resolve("appendonly.aof"), snapshot("first") + HOLD, ISO_8859_1);
        int port = PortBlock.free();
        try (ServedNode node =
                new ServedNode(port, directory, List.of("serve", "--port=" + port, "--data-dir=" + directory))) {
            node.process().await(TIMEOUT, () -> node.output().contains("Loading " + file));
            await().atMost(TIMEOUT).until(() -> request(port + 1, "GET /counts").contains("\"keys\":2,"));
            node.kill();

            Files.writeString(file, snapshot("second"), ISO_8859_1);
            assertThat(call(node.restart().awaitReady(), "EXISTS first second")).isEqualTo(":1\r\n");
            assertThat(call(node, "INCR count")).isEqualTo(":8\r\n");
            // The log still has its first entries, but never had the keys.
            node.kill();
            node.restart().awaitReady();
            try (ServedNode joiner =
                    ServedNode.serve("--join=" + node.address()).awaitReady()) {
                await().atMost(TIMEOUT)
                        .until(() -> request(joiner.port() + 1, "GET /kv/second?db=0&consistency=local")
                                .contains("loaded"));
                assertThat(call(joiner, "INCR count")).isEqualTo(":9\r\n");
            }
        }
    }

    /** A snapshot without a checksum that has this key, and a counter. */
    private static String snapshot(String key) {
        return "REDIS0009\0" + (char) key.length() + key + "\6loaded\0\5count\0017\u00ff" + "\0".repeat(8);
    }

    private void assertClosed(ServedNode node) throws Exception {
        for (String command :
                List.of("PING", "GET count", "SET k v", "DBSIZE", "KEYS *", "FLUSHALL", "EVAL return 0")) {
            assertThat(call(node, command)).as(command).startsWith("-LOADING");
        }
        assertThat(call(node, "INFO")).contains("\nloading:1");
        assertThat(call(node, "HELLO 3")).contains("proto");
        for (String route : List.of("GET /kv/key", "GET /keys", "GET /readyz", "GET /rolloutz", "GET /trafficz")) {
            assertThat(request(node.port() + 1, route)).as(route).contains("not-ready", "Redis's files");
        }
        for (String route : List.of("GET /readyz", "POST /admin/backup", "POST /admin/restore")) {
            assertThat(request(node.port(), route)).as(route).contains("not-ready", "Redis's files");
        }
        assertThat(request(node.port() + 1, "GET /livez")).contains("live");
        try (ServedNode joiner = ServedNode.serve("--join=" + node.address())) {
            joiner.process().await(TIMEOUT, () -> joiner.output().contains("is loading Redis's files"));
            assertThat(call(joiner, "GET count")).startsWith("-LOADING");
        }
    }

    private static String call(ServedNode node, String command) throws IOException {
        try (RedisConnection connection = new RedisConnection(node.redisPort())) {
            return connection.callRaw(command);
        }
    }

    private String request(int port, String route) throws IOException, InterruptedException {
        String[] parts = route.split(" ", 2);
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + parts[1]))
                .method(parts[0], HttpRequest.BodyPublishers.noBody())
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
}
